/**
 * What is done under the roles of tasks, by programs whose code is not here to be walked: looked up in their sources, and written down.
 * Containers with etcd call nothing of AWS, and have no role.
 */
import { LOGGED_PARTS } from '../../functions/common/cluster/names.ts';
import type { Needs } from './compare.ts';

interface TaskCall {
  readonly why: string;
  /** All that it is to be allowed on: logical ids, or what lies below one, as template.ts writes it. */
  readonly on: readonly string[];
}

const BUCKET = ['Objects'];
/** What the clusters' MINIO_ROOTPATH have in common (functions/common/catalog/layout.ts). */
const OBJECTS = ['{Objects.Arn}/clusters/*'];
const LOG = LOGGED_PARTS.map((part) => `${part.charAt(0).toUpperCase()}${part.slice(1)}LogGroup`);

/** By the role's logical id, then by the action. */
const TASK_ROLES: Readonly<Record<string, Readonly<Record<string, TaskCall>>>> = {
  /**
   * Milvus 2.3: internal/storage/minio_object_storage.go, and internal/core/src/storage/MinioChunkManager.cpp of the nodes. Neither makes
   * a bucket that is there, nor asks where it is: they are told (MINIO_REGION; bucket-cache.go of minio-go).
   */
  MilvusTaskRole: {
    's3:ListBucket': { on: BUCKET, why: 'BucketExists when a role starts, ListObjects to clean up' },
    's3:GetObject': { on: OBJECTS, why: 'GetObject, StatObject' },
    's3:PutObject': { on: OBJECTS, why: 'PutObject, which sends what is large in parts' },
    's3:AbortMultipartUpload': { on: OBJECTS, why: 'PutObject, when one of the parts fails' },
    's3:DeleteObject': { on: OBJECTS, why: 'RemoveObject' },
  },
  /** Without a database for metadata, as the template is compared. With one: tests/unit/resources/metadata.test.ts. */
  MetastoreTaskRole: {},
  /** The agent of ECS (its guide, "Task execution IAM role"). Images of public registries need nothing. */
  TaskExecutionRole: {
    'logs:CreateLogStream': { on: LOG, why: 'the log driver awslogs' },
    'logs:PutLogEvents': { on: LOG, why: 'the log driver awslogs' },
    'secretsmanager:GetSecretValue': { on: ['MessagesSecret', 'SecondMessagesSecret'], why: 'secrets of containers' },
    'kms:Decrypt': { on: ['MessagesKey'], why: 'secrets that are under a key of their own' },
  },
};

export const TASK_NEEDS: ReadonlyMap<string, Needs> = new Map(
  Object.entries(TASK_ROLES).map(([role, calls]) => {
    const each = Object.entries(calls);
    const actions = new Map(each.map(([action, { why }]) => [action, why]));
    return [role, { actions, targets: new Map(each.map(([action, { on }]) => [action, new Set(on)])) }];
  }),
);
