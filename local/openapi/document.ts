/** The API as an OpenAPI 3.1 document, made from the very schemas that check requests. */
import { z } from 'zod';
import { createDocument } from 'zod-openapi';
import { ACTIONS } from '../../functions/act-on-cluster/decide.ts';
import { pauseRequestSchema } from '../../functions/act-on-cluster/pause.ts';
import { cloneRequestSchema } from '../../functions/clone-cluster/plan.ts';
import { clusterNameSchema } from '../../functions/common/cluster/name-schema.ts';
import { clusterSpecSchema } from '../../functions/common/cluster/spec.ts';
import { archiveListSchema, archiveViewSchema } from '../../functions/common/http/archive-view.ts';
import { executionViewSchema } from '../../functions/common/http/execution.ts';
import { deleteRequestSchema } from '../../functions/delete-cluster/request.ts';
import { deletionViewSchema } from '../../functions/delete-cluster/view.ts';
import { recoverRequestSchema } from '../../functions/recover-cluster/recover.ts';
import { restoreRequestSchema } from '../../functions/restore-cluster/request.ts';
import { MONTH } from '../../functions/common/cost/hours.ts';
import { clusterListSchema, clusterViewSchema } from '../../functions/common/http/cluster-view.ts';
import { operationListSchema } from '../../functions/common/http/operation-view.ts';
import { costViewSchema } from '../../functions/common/http/cost-view.ts';
import { idlePolicySchema } from '../../functions/common/idle/policy.ts';
import { json, namePath, problems } from './answers.ts';
import { CHANGES } from './changes.ts';

const archivePath = namePath.extend({ archive: z.string() });
const idempotency = z.object({
  'Idempotency-Key': z.string().max(128).optional().meta({
    description:
      'A request sent again with the same key gets the answer of the first one; without it, within a minute.',
  }),
});

const NOT_CREATED = [
  'malformed_body',
  'invalid_request',
  'cluster_exists',
  'data_retained',
  'host_taken',
  'conflict',
  'body_too_large',
] as const;

/** An execution that was started and followed for as long as a request may take. */
const followed = {
  '200': { description: 'It has ended; look at its status.', content: json(executionViewSchema) },
  '202': { description: 'It still runs; read its result from `location`.', content: json(executionViewSchema) },
};

export function openapiDocument() {
  return createDocument({
    openapi: '3.1.0',
    info: {
      title: 'Redkite',
      version: '0.1.0',
      description: 'Milvus clusters on AWS without Kubernetes. Requests are signed with AWS Signature Version 4.',
      license: { name: 'Apache-2.0', identifier: 'Apache-2.0' },
    },
    security: [{ sigv4: [] }],
    components: {
      securitySchemes: {
        sigv4: {
          type: 'apiKey',
          name: 'Authorization',
          in: 'header',
          description: 'AWS Signature Version 4, service execute-api',
        },
      },
    },
    paths: {
      '/clusters': {
        post: {
          operationId: 'createCluster',
          summary: 'Create a Milvus cluster',
          requestParams: {
            header: z.object({
              'Idempotency-Key': z.string().max(128).optional().meta({
                description: 'A request sent again with the same key and body gets the answer of the first one.',
              }),
            }),
          },
          requestBody: { required: true, content: json(clusterSpecSchema) },
          responses: {
            '202': { description: 'The cluster is being created; follow its phase.', content: json(clusterViewSchema) },
            ...problems(...NOT_CREATED),
          },
        },
        get: {
          operationId: 'listClusters',
          summary: 'List clusters by name',
          requestParams: {
            query: z.object({
              limit: z.int().min(1).max(100).default(50),
              after: clusterNameSchema.optional(),
              deleted: z.boolean().default(false).meta({
                description:
                  'Those that were deleted and can come back, each as it would; `phaseSince` is when it was deleted.',
              }),
            }),
          },
          responses: {
            '200': { description: 'A page of clusters.', content: json(clusterListSchema) },
            ...problems('invalid_request'),
          },
        },
      },
      '/clusters/{name}/actions/{action}': {
        post: {
          operationId: 'actOnCluster',
          summary: 'Put a cluster to sleep, or wake it',
          description:
            'Asked again, the answer is the same operation. A wake that is asked for while the cluster falls asleep turns the ' +
            'sleep round where that is still possible; else the cluster wakes right after.',
          requestParams: { path: z.object({ name: clusterNameSchema, action: z.enum(ACTIONS) }) },
          responses: {
            '200': { description: 'It is asleep, or awake, already.', content: json(clusterViewSchema) },
            '202': {
              description: 'The execution `operation` is under way; follow the phase.',
              content: json(clusterViewSchema),
            },
            ...problems('invalid_request', 'cluster_not_found', 'conflict'),
          },
        },
      },
      '/clusters/{name}/actions/recover': {
        post: {
          operationId: 'recoverCluster',
          summary: 'Bring a cluster from any state to awake or asleep, as it was last wanted',
          description:
            'Looks at all there is of the cluster, runs the operation that is next, and looks again. A cluster that is well is left as it is. ' +
            'Where a person is needed the execution fails, and its cause says for what.',
          requestParams: { path: namePath, header: idempotency },
          requestBody: { required: false, content: json(recoverRequestSchema) },
          responses: {
            ...followed,
            ...problems('malformed_body', 'invalid_request', 'cluster_not_found', 'body_too_large'),
          },
        },
      },
      '/clusters/{name}/actions/pause': {
        post: {
          operationId: 'pauseCluster',
          summary: 'Keep everything from happening by itself while a person works on a cluster',
          description:
            'It neither falls asleep for want of use nor wakes on request, and nothing of it is repaired. What people ask for is done as always, ' +
            'and what has begun goes to its end. Asked again, the new pause takes the place of the old one.',
          requestParams: { path: namePath },
          requestBody: { required: true, content: json(pauseRequestSchema) },
          responses: {
            '200': { description: 'It is paused.', content: json(clusterViewSchema) },
            ...problems('malformed_body', 'invalid_request', 'cluster_not_found', 'conflict', 'body_too_large'),
          },
        },
      },
      '/clusters/{name}/actions/resume': {
        post: {
          operationId: 'resumeCluster',
          summary: 'End the pause of a cluster',
          requestParams: { path: namePath },
          responses: {
            '200': { description: 'It is not paused.', content: json(clusterViewSchema) },
            ...problems('invalid_request', 'cluster_not_found', 'conflict'),
          },
        },
      },
      '/clusters/{name}': {
        get: {
          operationId: 'showCluster',
          summary: 'Show a cluster with its phase and conditions',
          requestParams: {
            path: namePath,
            query: z.object({
              traffic: z.boolean().default(false).meta({ description: 'With `traffic`.' }),
              tasks: z.boolean().default(false).meta({ description: 'With `tasks`.' }),
            }),
          },
          responses: {
            '200': { description: 'The cluster.', content: json(clusterViewSchema) },
            ...problems('cluster_not_found', 'invalid_request'),
          },
        },
      },
      '/clusters/{name}/cost': {
        get: {
          operationId: 'showCost',
          summary: 'Show what a cluster costs: a month awake, a month asleep, and a month as it was',
          description:
            'Estimates by list prices (docs/cost.md), not a bill. Hours in each phase are kept for thirteen months.',
          requestParams: {
            path: namePath,
            query: z.object({
              month: z
                .string()
                .regex(MONTH)
                .optional()
                .meta({ description: 'Such as 2026-11 (UTC); the present one by default.' }),
            }),
          },
          responses: {
            '200': { description: 'The cost.', content: json(costViewSchema) },
            ...problems('cluster_not_found', 'invalid_request', 'prices_unusable'),
          },
        },
      },
      '/clusters/{name}/archives': {
        get: {
          operationId: 'listArchives',
          summary: 'List the archives of the metadata of a cluster, newest first',
          requestParams: {
            path: namePath,
            query: z.object({ limit: z.int().min(1).max(100).default(50), before: z.string().optional() }),
          },
          responses: {
            '200': { description: 'A page of archives.', content: json(archiveListSchema) },
            ...problems('cluster_not_found', 'invalid_request'),
          },
        },
        post: {
          operationId: 'takeArchive',
          summary: 'Take an archive now, after Milvus has flushed',
          requestParams: { path: namePath, header: idempotency },
          responses: {
            ...followed,
            ...problems('cluster_not_found', 'wrong_phase', 'invalid_request'),
          },
        },
      },
      '/clusters/{name}/archives/compare': {
        get: {
          operationId: 'compareArchives',
          summary: 'Count and name the keys that differ between two archives; values are never shown',
          requestParams: { path: namePath, query: z.object({ from: z.string(), to: z.string() }) },
          responses: {
            ...followed,
            ...problems('cluster_not_found', 'archive_not_found', 'invalid_request'),
          },
        },
      },
      '/clusters/{name}/archives/{archive}': {
        get: {
          operationId: 'showArchive',
          summary: 'Show an archive',
          requestParams: { path: archivePath },
          responses: {
            '200': { description: 'The archive.', content: json(archiveViewSchema) },
            ...problems('cluster_not_found', 'archive_not_found', 'archive_unusable'),
          },
        },
      },
      '/clusters/{name}/archives/{archive}/verify': {
        post: {
          operationId: 'verifyArchive',
          summary: 'Read an archive through and say whether it is whole',
          requestParams: { path: archivePath, header: idempotency },
          responses: {
            ...followed,
            ...problems('cluster_not_found', 'archive_not_found', 'invalid_request'),
          },
        },
      },
      '/clusters/{name}/actions/restore': {
        post: {
          operationId: 'restoreCluster',
          summary: 'Go back to an archive or to a moment; with dryRun only tell what would be lost',
          requestParams: { path: namePath, header: idempotency },
          requestBody: { required: true, content: json(restoreRequestSchema) },
          responses: {
            ...followed,
            ...problems('malformed_body', 'invalid_request', 'cluster_not_found', 'wrong_phase', 'body_too_large'),
          },
        },
      },
      '/clusters/{name}/actions/delete': {
        post: {
          operationId: 'deleteCluster',
          summary: 'Delete a cluster; its data stays unless the request says otherwise',
          description:
            'Asked again it tells how far it is, or what was deleted and what retained; with more to delete than before it takes away what was ' +
            'retained. A cluster that is created, woken or recovered is not deleted: ask when it has come to rest.',
          requestParams: { path: namePath, header: idempotency },
          requestBody: { required: false, content: json(deleteRequestSchema) },
          responses: {
            '200': {
              description: 'With `dryRun` what would go; else it was deleted before.',
              content: json(deletionViewSchema),
            },
            '202': {
              description: 'It is being deleted; follow its phase until there is no such cluster.',
              content: json(deletionViewSchema),
            },
            ...problems('malformed_body', 'invalid_request', 'cluster_not_found', 'wrong_phase', 'body_too_large'),
          },
        },
      },
      ...CHANGES,
      '/clusters/{name}/actions/clone': {
        post: {
          operationId: 'cloneCluster',
          summary: 'Create a cluster with a copy of what this one has, or had at one of its archives',
          description:
            'This one goes on serving, or sleeping, and may be deleted as long as its data is retained. The new one has its sizes and settings, and ' +
            'shares nothing with it afterwards.',
          requestParams: { path: namePath, header: idempotency },
          requestBody: { required: true, content: json(cloneRequestSchema) },
          responses: {
            '202': {
              description: 'The new cluster is being created; follow its phase.',
              content: json(clusterViewSchema),
            },
            ...problems(
              ...NOT_CREATED,
              'cluster_not_found',
              'archive_not_found',
              'archive_unusable',
              'wrong_phase',
              'not_retained',
            ),
          },
        },
      },
      '/clusters/{name}/actions/undelete': {
        post: {
          operationId: 'undeleteCluster',
          summary: 'Take a delete back, for as long as its data is retained',
          description:
            'The cluster is asleep then, and wakes from the last archive of its metadata on the next request. One that had failed before it was ' +
            'deleted is failed again, and can be restored.',
          requestParams: { path: namePath },
          responses: {
            '200': { description: 'It is there, as it was before it was deleted.', content: json(clusterViewSchema) },
            ...problems('cluster_not_found', 'wrong_phase', 'not_retained', 'host_taken', 'conflict'),
          },
        },
      },
      '/clusters/{name}/operations': {
        get: {
          operationId: 'listOperations',
          summary: 'List what was done with a cluster and is under way, newest first',
          description:
            'Whoever began it, for the 90 days that Step Functions keeps an execution; of a cluster that was deleted, too.',
          requestParams: {
            path: namePath,
            query: z.object({
              limit: z.int().min(1).max(100).default(50),
              before: z
                .string()
                .optional()
                .meta({ description: '`next` of the page before, or a moment such as 2026-01-31T12:00:00Z.' }),
            }),
          },
          responses: {
            '200': { description: 'A page of operations.', content: json(operationListSchema) },
            ...problems('cluster_not_found', 'invalid_request'),
          },
        },
      },
      '/clusters/{name}/executions/{execution}': {
        get: {
          operationId: 'showExecution',
          summary: 'Show an execution: what came of it, and its steps for who asks for them',
          description:
            'Steps of executions that it waits for are among them, one level deep. Of a long one the newest are told; where they cannot be read, ' +
            '`stepsMissing` says why.',
          requestParams: {
            path: namePath.extend({ execution: z.string() }),
            query: z.object({
              steps: z.boolean().default(false).meta({
                description: 'Tell its steps, too. That takes longer, and who only waits for its end does without.',
              }),
            }),
          },
          responses: {
            '200': {
              description: 'The execution, with its result once there is one.',
              content: json(executionViewSchema),
            },
            ...problems('cluster_not_found', 'execution_not_found', 'invalid_request'),
          },
        },
      },
      '/clusters/{name}/idle': {
        put: {
          operationId: 'setIdlePolicy',
          summary: 'Say when a cluster may fall asleep',
          description: 'Replaces the whole policy: what is left out takes its default.',
          requestParams: { path: namePath },
          requestBody: { required: true, content: json(idlePolicySchema) },
          responses: {
            '200': { description: 'The cluster with its new policy.', content: json(clusterViewSchema) },
            ...problems('malformed_body', 'invalid_request', 'cluster_not_found', 'conflict', 'body_too_large'),
          },
        },
      },
    },
  });
}
