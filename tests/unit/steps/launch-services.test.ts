/** A role's service gets its definition; what ECS has already is not registered again, and what it has lost is. */
import {
  CreateServiceCommand,
  DescribeServicesCommand,
  ECSClient,
  RegisterTaskDefinitionCommand,
  UpdateServiceCommand,
} from '@aws-sdk/client-ecs';
import { PutCommand } from '@aws-sdk/lib-dynamodb';
import { mockClient } from 'aws-sdk-client-mock';
import type { Phase } from '../../../functions/common/cluster/phases.ts';
import { RECORD_KEY } from '../../../functions/common/registry/conditional.ts';
import { launchServices } from '../../../functions/launch-services/launch.ts';
import { aRecord, NOW } from '../../fixtures/clusters.ts';
import { memoryRegistry } from '../../fixtures/registry.ts';

const ROLES = 7;
const client = new ECSClient({ region: 'eu-central-1' });
const ecs = mockClient(client);
const placement = {
  ...{ stage: 'dev', ecsCluster: 'redkite-dev', network: {}, executionRoleArn: 'arn:execution' },
  ...{ region: 'eu-central-1', cpuArchitecture: 'X86_64' as const },
};
const milvus = {
  ...{ image: 'milvus', namespaceName: 'n', bucket: 'b', messagesSecretArn: 'arn:s', taskRoleArn: 'arn:t' },
  objects: { address: 's3', port: '443', tls: true },
};
const named = (name: string, message = name) => Object.assign(new Error(message), { name });

/** ECS as far as it matters here: which services and definitions there are. */
function anEcs() {
  const services = new Set<string>();
  const gone = new Set<string>();
  /** Of which the emulator of local mode still knows. */
  const deleted = new Set<string>();
  /** Deleted too, and refused so many times more, because their tasks still stop. */
  const draining = new Map<string, number>();
  let revision = 0;
  const check = (arn = '') => {
    if (gone.has(arn)) throw named('ClientException');
  };
  ecs.reset();
  ecs.on(DescribeServicesCommand).resolves({});
  ecs.on(RegisterTaskDefinitionCommand).callsFake(({ family }: { family: string }) => {
    revision += 1;
    return { taskDefinition: { taskDefinitionArn: `${family}:${revision}` } };
  });
  ecs.on(CreateServiceCommand).callsFake((input: { serviceName: string; taskDefinition: string }) => {
    check(input.taskDefinition);
    if ((draining.get(input.serviceName) ?? 0) > 0) {
      throw named('InvalidParameterException', 'Unable to Start a service that is still Draining.');
    }
    if (services.has(input.serviceName) && !deleted.delete(input.serviceName)) throw named('InvalidParameterException');
    services.add(input.serviceName);
    return {};
  });
  ecs.on(UpdateServiceCommand).callsFake((input: { service: string; taskDefinition: string }) => {
    const looks = draining.get(input.service) ?? 0;
    draining.set(input.service, looks - 1);
    if (looks > 0) throw named('ServiceNotActiveException');
    if (!services.has(input.service)) throw named('ServiceNotFoundException');
    check(input.taskDefinition);
    return { service: { status: deleted.has(input.service) ? 'INACTIVE' : 'ACTIVE' } };
  });
  return { services, gone, deleted, draining };
}

/** `phase`: what it is once something was waited for. */
async function aCluster(phase: Phase = 'waking') {
  const registry = memoryRegistry();
  const become = async (next: Phase) => {
    const Item = { pk: 'demo', sk: RECORD_KEY, value: aRecord({ phase: next }) };
    await registry.client.send(new PutCommand({ TableName: registry.table, Item }));
  };
  await become('waking');
  let now = 0;
  const sleep = (milliseconds: number) => {
    now += milliseconds;
    return become(phase);
  };
  const clock = { now: () => now, sleep };
  return {
    registry,
    waited: () => now,
    launch: (changes: Partial<typeof milvus> = {}) =>
      launchServices(
        { registry, ecs: client, placement, spotRoles: [], milvus: { ...milvus, ...changes }, now: () => NOW, clock },
        { cluster: 'demo', generation: 1 },
        ['b:9096'],
      ),
  };
}

const registered = () => ecs.commandCalls(RegisterTaskDefinitionCommand).length;
const given = () => ecs.commandCalls(UpdateServiceCommand).map(({ args: [{ input }] }) => input.taskDefinition);

test('the first time definitions are registered and services made; the next time services get what they had', async () => {
  const { services } = anEcs();
  const { launch } = await aCluster();
  expect((await launch()).services).toHaveLength(ROLES);
  expect([registered(), services.size]).toEqual([ROLES, ROLES]);
  await launch();
  expect(registered()).toBe(ROLES);
  expect(ecs.commandCalls(CreateServiceCommand)).toHaveLength(ROLES);
  expect(new Set(given()).size).toBe(ROLES);
});

interface Told {
  readonly service: string;
  readonly desiredCount: number;
  readonly taskDefinition: string;
}

test('one that is throttled goes on from there: many clusters may wake together', async () => {
  anEcs();
  const { launch } = await aCluster();
  await launch();
  const told = new Map<string, Told>();
  let left = ROLES - 1;
  ecs.on(DescribeServicesCommand).callsFake(() => ({
    services: [...told].map(([serviceName, { desiredCount, taskDefinition }]) => {
      return { serviceName, status: 'ACTIVE', desiredCount, taskDefinition };
    }),
  }));
  ecs.on(UpdateServiceCommand).callsFake((input: Told) => {
    if (left === 0) throw named('ThrottlingException');
    left -= 1;
    told.set(input.service, input);
    return { service: { status: 'ACTIVE' } };
  });
  await expect(launch()).rejects.toThrow('ThrottlingException');
  left = 1;
  expect((await launch()).services).toHaveLength(ROLES);
  expect(told.size).toBe(ROLES);
  // With another definition they are told once more.
  left = ROLES;
  await launch({ image: 'milvus:newer' });
  expect(registered()).toBe(2 * ROLES);
});

test('what has changed is registered', async () => {
  anEcs();
  const { launch } = await aCluster();
  await launch();
  await launch({ image: 'milvus:newer' });
  expect(registered()).toBe(2 * ROLES);
  expect(given().every((arn) => Number(arn?.split(':').at(-1)) > ROLES)).toBe(true);
});

test('a definition that somebody has deregistered, and a service that somebody has deleted, come again', async () => {
  const { services, gone } = anEcs();
  const { launch } = await aCluster();
  await launch();
  gone.add(String(ecs.commandCalls(CreateServiceCommand)[0]?.args[0].input.taskDefinition));
  const [deleted = ''] = [...services].slice(-1);
  services.delete(deleted);
  await launch();
  expect(registered()).toBe(ROLES + 2);
  expect(services.size).toBe(ROLES);
  await launch();
  expect(registered()).toBe(ROLES + 2);
});

test('a service that was deleted is made again, also where it can still be updated', async () => {
  const { services, deleted } = anEcs();
  const { launch } = await aCluster();
  await launch();
  for (const service of services) deleted.add(service);
  await launch();
  expect(ecs.commandCalls(CreateServiceCommand)).toHaveLength(2 * ROLES);
  expect(deleted.size).toBe(0);
});

test('a deleted service whose tasks still stop is waited for, and then made anew', async () => {
  const { services, draining } = anEcs();
  const { launch, waited } = await aCluster();
  draining.set('demo_proxy', 3);
  await launch();
  expect(services.size).toBe(ROLES);
  expect(waited()).toBe(15_000);
});

test('none is made for an operation that is over by the time at which ECS would make it', async () => {
  const { services, draining } = anEcs();
  const { launch } = await aCluster('falling-asleep');
  draining.set('demo_proxy', 1);
  await expect(launch()).rejects.toMatchObject({ name: 'OwnershipLost' });
  expect(services).not.toContain('demo_proxy');
});

test('one that takes longer than the function may is an error that machines retry, with what ECS says', async () => {
  const { draining } = anEcs();
  const { launch, waited } = await aCluster();
  draining.set('demo_proxy', Infinity);
  await expect(launch()).rejects.toMatchObject({
    name: 'AwsUnavailable',
    message: 'ECS makes no service demo_proxy yet: Unable to Start a service that is still Draining.',
  });
  // Less than the function's timeout.
  expect(waited()).toBeLessThan(45_000);
});

test('ECS neither moves tasks between zones nor gives up a deployment, whether a service is made or changed', async () => {
  anEcs();
  const { launch } = await aCluster();
  await launch();
  await launch();
  const inputs = [...ecs.commandCalls(CreateServiceCommand), ...ecs.commandCalls(UpdateServiceCommand)].map(
    ({ args: [{ input }] }) => input,
  );
  expect(inputs).toHaveLength(2 * ROLES);
  for (const input of inputs) {
    expect(input.availabilityZoneRebalancing).toBe('DISABLED');
    expect(input.deploymentConfiguration?.deploymentCircuitBreaker).toEqual({ enable: false, rollback: false });
  }
});

test('where notes cannot be read it is registered once more', async () => {
  anEcs();
  const { launch, registry } = await aCluster();
  await launch();
  for (const role of ['proxy', 'querynode']) {
    const item = { pk: 'definitions#demo', sk: role, value: { arn: 5 } };
    await registry.client.send(new PutCommand({ TableName: registry.table, Item: item }));
  }
  await launch();
  expect(registered()).toBe(ROLES + 2);
});
