/** Where tasks of a cluster run: the same for members and roles, given by the stack through the environment. */
import type { NetworkConfiguration } from '@aws-sdk/client-ecs';
import { taskFamily, taskLogGroup, type LoggedPart } from '../cluster/names.ts';
import { listEnv, requiredEnv } from '../lambda/environment.ts';
import { clusterTags } from './tags.ts';

export interface Placement {
  readonly stage: string;
  readonly ecsCluster: string;
  readonly network: NetworkConfiguration;
  readonly executionRoleArn: string;
  readonly region: string;
  /** Of the processors, as ECS names it. */
  readonly cpuArchitecture: 'X86_64' | 'ARM64';
}

export function placementFromEnv(): Placement {
  return {
    stage: requiredEnv('STAGE'),
    ecsCluster: requiredEnv('ECS_CLUSTER'),
    network: {
      awsvpcConfiguration: {
        subnets: listEnv('SUBNETS'),
        securityGroups: [requiredEnv('TASK_SECURITY_GROUP')],
        // Without a NAT gateway a public address is the way to the image registry; the security group lets nobody in.
        assignPublicIp: requiredEnv('ASSIGN_PUBLIC_IP') === 'ENABLED' ? 'ENABLED' : 'DISABLED',
      },
    },
    executionRoleArn: requiredEnv('TASK_EXECUTION_ROLE_ARN'),
    region: requiredEnv('AWS_REGION'),
    cpuArchitecture: requiredEnv('CPU_ARCHITECTURE') === 'ARM64' ? 'ARM64' : 'X86_64',
  };
}

export function logConfiguration({ stage, region }: Placement, part: LoggedPart, prefix: string) {
  return {
    logDriver: 'awslogs' as const,
    options: { 'awslogs-group': taskLogGroup(stage, part), 'awslogs-region': region, 'awslogs-stream-prefix': prefix },
  };
}

/** Without it Fargate takes X86_64, whatever the image has. */
export function runtimePlatform({ cpuArchitecture }: Placement) {
  return { cpuArchitecture, operatingSystemFamily: 'LINUX' as const };
}

/** What the definition of every task of a cluster begins with; `cpu` in Fargate's units, `memory` in MiB. */
export function fargateTask(
  placement: Placement,
  { cluster, part }: { readonly cluster: string; readonly part: string },
  { cpu, memory }: { readonly cpu: number; readonly memory: number },
) {
  return {
    family: taskFamily(placement.stage, cluster, part),
    networkMode: 'awsvpc' as const,
    requiresCompatibilities: ['FARGATE' as const],
    runtimePlatform: runtimePlatform(placement),
    cpu: String(cpu),
    memory: String(memory),
    executionRoleArn: placement.executionRoleArn,
  };
}

/** As ECS takes them. */
export const taskTags = ({ stage }: Placement, cluster: string) =>
  clusterTags(stage, cluster).map(({ Key: key, Value: value }) => ({ key, value }));
