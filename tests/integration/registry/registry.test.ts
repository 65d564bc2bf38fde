/** Conditions of the registry's writes, as a table itself judges them: the emulator's DynamoDB. */
import { rmSync } from 'node:fs';
import { DynamoDBClient } from '@aws-sdk/client-dynamodb';
import { DynamoDBDocumentClient } from '@aws-sdk/lib-dynamodb';
import type { ClusterRecord, NapPoint, NapRecord } from '../../../functions/common/cluster/record.ts';
import { idlePolicySchema } from '../../../functions/common/idle/policy.ts';
import { ALL_RETAINED, type DataChoices } from '../../../functions/common/deletion/choices.ts';
import type { OperationRecord } from '../../../functions/common/operations/record.ts';
import { forgetDeletion, noteDeletion } from '../../../functions/common/registry/record/deletion.ts';
import { addStay, getMonthSums } from '../../../functions/common/registry/hours.ts';
import { putIdlePolicy } from '../../../functions/common/registry/record/idle-policy.ts';
import { keepLeader } from '../../../functions/common/registry/record/leader.ts';
import { dropLock, readLock, releaseLock, setJoining, takeLock } from '../../../functions/common/registry/lock.ts';
import { putMetadata } from '../../../functions/common/registry/record/metadata.ts';
import { findOperation, listOperations, PLACE, putOperation } from '../../../functions/common/registry/operations.ts';
import { reachPoint } from '../../../functions/common/registry/record/nap.ts';
import { putShape } from '../../../functions/common/registry/record/shape.ts';
import { givePlaceBack, takePlace } from '../../../functions/common/registry/places.ts';
import {
  getCluster,
  listClusters,
  loadCluster,
  putCluster,
  putTask,
  takeCluster,
  updateCluster,
  type PageRequest,
  type RegistryTable,
} from '../../../functions/common/registry/registry.ts';
import { putRequestAgain, readRequest } from '../../../functions/common/registry/requests.ts';
import { listTombstones, putTombstone } from '../../../functions/common/registry/tombstone.ts';
import { shapeOf } from '../../../functions/common/reshape/shape.ts';
import { startEmulator, stopEmulator } from '../../../local/emulator/emulator.ts';
import type { LocalSettings } from '../../../local/settings.ts';
import { awsClient } from '../../../local/stack/aws.ts';
import { aRecord, aTask, NOW } from '../../fixtures/clusters.ts';
import { emulatorSettings } from '../../fixtures/emulator.ts';
import { createRegistryTable } from '../../fixtures/registry-table.ts';

let settings: LocalSettings;
let registry: RegistryTable;
let clusters = 0;
let cluster = '';

beforeAll(async () => {
  const python = process.env['REDKITE_PYTHON'];
  if (python === undefined) throw new Error('Run these tests with `npm run test:integration`.');
  settings = await emulatorSettings('registry');
  await startEmulator(settings, { python, extraEnv: { REDKITE_GATEWAY_ADDRESS: '' } });
  const dynamo = awsClient(settings, DynamoDBClient);
  await createRegistryTable(dynamo, 'registry');
  const marshallOptions = { removeUndefinedValues: true };
  registry = { client: DynamoDBDocumentClient.from(dynamo, { marshallOptions }), table: 'registry' };
});
afterAll(async () => {
  await stopEmulator(settings);
  rmSync(settings.stateDir, { recursive: true, force: true });
});
beforeEach(() => {
  clusters += 1;
  cluster = `demo${clusters}`;
});

describe('what was seen of a task', () => {
  const see = (version: number, lastStatus = 'RUNNING') =>
    putTask(registry, cluster, aTask({ version, lastStatus }), NOW);
  const known = async () => (await loadCluster(registry, cluster)).tasks.map(({ version }) => version);

  test('is kept when it is newer, or the same again', async () => {
    expect(await see(3)).toBe(true);
    expect(await see(3)).toBe(true);
    expect(await see(5, 'STOPPED')).toBe(true);
    expect(await known()).toEqual([5]);
  });

  test('is ignored when it comes late', async () => {
    await see(5, 'STOPPED');
    expect(await see(4)).toBe(false);
    expect(await known()).toEqual([5]);
  });
});

describe('a cluster', () => {
  const record = () => aRecord({ name: cluster, phase: 'awake', generation: 2, metadataOpen: true });

  test('is made once', async () => {
    expect(await putCluster(registry, record())).toBe(true);
    expect(await putCluster(registry, record())).toBe(false);
  });

  test('is taken by one of two who ask at the same moment', async () => {
    await putCluster(registry, record());
    const takes = ['a', 'b'].map((owner) =>
      putCluster(registry, { ...record(), phase: 'recovering', generation: 3, owner }, record()),
    );
    expect((await Promise.all(takes)).toSorted()).toEqual([false, true]);
    const taking = { changes: { phase: 'falling-asleep' as const, generation: 3, owner: 'c' }, remove: [] };
    expect(await takeCluster(registry, record(), taking)).toBe(false);
    expect(await getCluster(registry, cluster)).toMatchObject({ phase: 'recovering', generation: 3 });
  });

  test('is changed by its owner alone, and only in the phase that it knows', async () => {
    await putCluster(registry, { ...record(), phase: 'recovering' });
    const change = (generation: number, phase: 'recovering' | 'waking') =>
      updateCluster(registry, { cluster, generation }, [phase], { metadataOpen: false });
    await expect(change(1, 'recovering')).rejects.toMatchObject({ name: 'OwnershipLost' });
    await expect(change(2, 'waking')).rejects.toMatchObject({ name: 'OwnershipLost' });
    expect((await getCluster(registry, cluster))?.metadataOpen).toBe(true);
    await change(2, 'recovering');
    expect((await getCluster(registry, cluster))?.metadataOpen).toBe(false);
  });
});

describe('the wish that a cluster be gone', () => {
  const data = { objects: 'retain', archives: 'retain', topics: 'retain' } as const;
  const deletion = { data, execution: 'ours', at: NOW.toISOString() };
  const failure = { error: 'X', message: 'm', advice: 'a', execution: 'a-recovery', at: NOW.toISOString() };

  test('is noted, and forgotten by whoever wished it', async () => {
    const awake = aRecord({ name: cluster, phase: 'awake', generation: 2 });
    await putCluster(registry, awake);
    expect(await noteDeletion(registry, awake, deletion)).toBe(true);
    expect(await forgetDeletion(registry, cluster, 'theirs')).toBe(false);
    expect(await forgetDeletion(registry, cluster, 'ours')).toBe(true);
    expect(await getCluster(registry, cluster)).not.toHaveProperty('deletion');
  });

  test.each<[boolean, string, Partial<ClusterRecord>]>([
    [true, 'recovered', { phase: 'recovering' }],
    [true, 'failed, of something else', { phase: 'failed', failure }],
    [false, 'being deleted', { phase: 'deleting' }],
    [false, 'failed, of its delete', { phase: 'failed', failure: { ...failure, execution: 'ours' } }],
  ])('is forgotten: %s, where the cluster is %s', async (forgotten, _, changes) => {
    await putCluster(registry, aRecord({ name: cluster, deletion, ...changes }));
    expect(await forgetDeletion(registry, cluster, 'ours')).toBe(forgotten);
  });
});

test('the list of those that can come back has neither a cluster without its data nor one that is there', async () => {
  const bury = (name: string, data: Partial<DataChoices> = {}) => {
    const record = aRecord({ name, phase: 'deleting', hasServed: true });
    return putTombstone(registry, { record, data: { ...ALL_RETAINED, ...data }, deletedAt: NOW.toISOString() });
  };
  const listed = async (page: PageRequest) => {
    const { tombstones, next } = await listTombstones(registry, page);
    return [tombstones.map(({ record }) => record.name), next];
  };
  for (const name of ['buried-a', 'buried-b', 'buried-c']) await bury(name);
  expect(await listed({ limit: 2 })).toEqual([['buried-a', 'buried-b'], 'buried-b']);
  expect(await listed({ limit: 2, after: 'buried-b' })).toEqual([['buried-c'], undefined]);
  await bury('buried-a', { objects: 'delete', topics: 'delete' });
  await putCluster(registry, aRecord({ name: 'buried-b', phase: 'asleep' }));
  expect(await listed({ limit: 9 })).toEqual([['buried-c'], undefined]);
  expect((await listClusters(registry, { limit: 100 })).clusters.map(({ name }) => name)).not.toContain('buried-c');
});

test('which member leads is written, and taken away, until an operation begins', async () => {
  const awake = aRecord({ name: cluster, phase: 'awake', generation: 2 });
  const keep = async (seen: ClusterRecord, ordinal: number | undefined) => {
    await keepLeader(registry, seen, ordinal, NOW);
    return (await getCluster(registry, seen.name))?.metadataLeader?.ordinal;
  };
  await putCluster(registry, awake);
  expect(await keep(awake, 1)).toBe(1);
  const led = { ...awake, metadataLeader: { ordinal: 1, since: NOW.toISOString() } };
  const before = { ...led, generation: 1 };
  expect([await keep(before, 2), await keep(before, undefined)]).toEqual([1, 1]);
  expect(await keep(led, undefined)).toBeUndefined();
  // Deleted since it was looked at: it does not come back by this.
  expect(await keep({ ...awake, name: `${cluster}-gone` }, 1)).toBeUndefined();
});

describe('the points of a sleep', () => {
  const nap = { way: 'sleep', reason: 'idle', unarchived: true, takeovers: 0, failedWakes: 0 } as const;
  const asleepAt = (point: NapPoint) =>
    putCluster(registry, aRecord({ name: cluster, phase: 'falling-asleep', generation: 2, nap: { ...nap, point } }));
  const reach = (point: NapPoint) => reachPoint(registry, { cluster, generation: 2 }, { point }, true);
  const point = async () => (await getCluster(registry, cluster))?.nap?.point;

  test('are reached one after the other, each as often as it is told', async () => {
    await asleepAt('begun');
    for (const next of ['diverted', 'diverted', 'flushed', 'stopping', 'archived'] as const) {
      expect(await reach(next)).toBe('reached');
      expect(await point()).toBe(next);
    }
  });

  test('begin anew where a cluster that has failed is put to rest once more', async () => {
    await asleepAt('resting');
    expect(await reach('stopping')).toBe('reached');
  });

  test('are not gone back to by a step that comes late: who takes over would let clients in to roles that were stopped', async () => {
    await asleepAt('stopping');
    await expect(reach('flushed')).rejects.toMatchObject({ name: 'OwnershipLost' });
    expect(await point()).toBe('stopping');
  });
});

describe('where a cluster has its metadata', () => {
  const nap: NapRecord = {
    ...{ point: 'resting', way: 'sleep', reason: 'idle', unarchived: false, takeovers: 0, failedWakes: 0 },
    move: { state: 'done', from: { members: 3 } },
  };
  const moved = { metadata: { store: 'aurora', replicas: 2 }, nap } as const;
  const asleep = () => aRecord({ name: cluster, phase: 'asleep', generation: 2 });

  test('changes by itself: the rest of the spec may have changed since it was read', async () => {
    await putCluster(registry, asleep());
    const idle = idlePolicySchema.parse({ window: 7 });
    expect(await putIdlePolicy(registry, asleep(), idle)).toBe(true);
    const wakeWanted = { at: NOW.toISOString(), reason: 'its metadata has moved' };
    expect(await putMetadata(registry, asleep(), { ...moved, wakeWanted })).toBe(true);
    const { spec } = asleep();
    expect(await getCluster(registry, cluster)).toMatchObject({
      ...{ nap, wakeWanted, spec: { ...spec, idle, metadata: moved.metadata } },
    });
  });

  test('stays as it is once somebody has woken the cluster', async () => {
    await putCluster(registry, { ...asleep(), phase: 'waking', generation: 3 });
    expect(await putMetadata(registry, asleep(), moved)).toBe(false);
    expect((await getCluster(registry, cluster))?.spec.metadata).toEqual({ members: 3 });
  });
});

test('of two who change the shape of a cluster as both have read it, one has to read it again', async () => {
  const asleep = aRecord({ name: cluster, phase: 'asleep', generation: 2 });
  await putCluster(registry, asleep);
  const read = shapeOf(asleep.spec);
  const larger = { ...read, roles: { querynode: { replicas: 2 } } };
  const configured = { settings: { 'queryNode.a': 1 } };
  expect(await putShape(registry, asleep, larger, read)).toBe(true);
  expect(await putShape(registry, asleep, { ...read, ...configured }, read)).toBe(false);
  expect(await putShape(registry, asleep, { ...larger, ...configured }, larger)).toBe(true);
  expect((await getCluster(registry, cluster))?.spec).toEqual({ ...asleep.spec, ...larger, ...configured });
});

test('places of held requests are counted for each cluster, and given back', async () => {
  const bounds = { ofCluster: 2, ofAll: 4 };
  const take = (name: string) => takePlace(registry, name, bounds, NOW.getTime());
  expect([await take('one'), await take('one'), await take('one')]).toEqual([true, true, false]);
  expect([await take('two'), await take('two')]).toEqual([true, false]);
  for (const name of ['one', 'two']) await givePlaceBack(registry, name);
  expect([await take('one'), await take('one')]).toEqual([true, false]);
});

test('what many ask for at once is asked for once, and again after a while', async () => {
  const ask = (afterMs: number) => {
    const requestedAt = new Date(NOW.getTime() + afterMs).toISOString();
    return putRequestAgain(registry, { cluster, verb: 'rules', reason: 'closed', requestedAt, details: {} }, 60_000);
  };
  expect((await Promise.all([ask(0), ask(1), ask(2)])).filter(Boolean)).toHaveLength(1);
  expect([await ask(59_999), await ask(60_002), await ask(60_003)]).toEqual([false, true, false]);
  const { items } = await loadCluster(registry, cluster);
  expect(readRequest(items.get('request#rules'))).toMatchObject({ kind: 'known', request: { cluster, verb: 'rules' } });
});

describe('the metadata lock', () => {
  const later = (seconds: number) => new Date(NOW.getTime() + seconds * 1_000);

  test('has one owner of many who ask at the same moment', async () => {
    const turns = await Promise.all(['a', 'b', 'c'].map((owner) => takeLock(registry, cluster, owner, NOW)));
    expect(turns.filter((turn) => turn === 'ours')).toHaveLength(1);
  });

  test('is not let go before its owner has looked again for those who asked', async () => {
    await takeLock(registry, cluster, 'a', NOW);
    expect(await takeLock(registry, cluster, 'b', NOW)).toBe('theirs');
    expect(await releaseLock(registry, cluster, 'a')).toBe(false);
    expect(await releaseLock(registry, cluster, 'a')).toBe(true);
    expect(await readLock(registry, cluster)).toBeUndefined();
  });

  test('is taken over from an owner that died, who then changes nothing', async () => {
    await takeLock(registry, cluster, 'a', NOW);
    expect(await takeLock(registry, cluster, 'b', later(299))).toBe('theirs');
    expect(await takeLock(registry, cluster, 'b', later(301))).toBe('ours');
    await expect(setJoining(registry, cluster, 'a', [1])).rejects.toMatchObject({ name: 'OwnershipLost' });
    expect(await dropLock(registry, cluster, 'a')).toBe(false);
    expect(await readLock(registry, cluster)).toMatchObject({ owner: 'b' });
  });
});

describe('what was done with a cluster', () => {
  const operation = (execution: string, minute: number, status: OperationRecord['status'] = 'RUNNING') => ({
    ...({ cluster, operation: 'wake', execution, machine: 'wake-cluster', status } as const),
    startedAt: new Date(NOW.getTime() + minute * 60_000).toISOString(),
  });
  const names = async (page: { limit: number; before?: string | undefined }) => {
    const { operations, next } = await listOperations(registry, cluster, page);
    return { names: operations.map(({ execution }) => execution), next };
  };

  test('is known by its end, whichever of its events comes first, and however often', async () => {
    expect(await putOperation(registry, operation('a', 0))).toBe(true);
    expect(await putOperation(registry, operation('a', 0, 'SUCCEEDED'))).toBe(true);
    expect(await putOperation(registry, operation('a', 0))).toBe(false);
    expect(await putOperation(registry, operation('a', 0, 'SUCCEEDED'))).toBe(true);
    expect(await findOperation(registry, cluster, 'a')).toMatchObject({ status: 'SUCCEEDED' });
  });

  test('is listed by the page, newest first, or before a moment', async () => {
    for (const [minute, name] of ['a', 'b', 'c'].entries()) await putOperation(registry, operation(name, minute));
    const first = await names({ limit: 2 });
    expect(first.names).toEqual(['c', 'b']);
    expect(first.next).toMatch(PLACE);
    expect(await names({ limit: 2, before: first.next })).toEqual({ names: ['a'] });
    expect((await names({ limit: 5, before: operation('c', 2).startedAt })).names).toEqual(['b', 'a']);
  });
});

test('a stay in a phase is added once, however often it is told, and to each of its months', async () => {
  const stay = { phase: 'asleep', from: '2026-10-31T23:00:00.000Z', to: '2026-11-01T00:30:00.500Z' } as const;
  expect(await addStay(registry, cluster, stay)).toBe('added');
  expect(await addStay(registry, cluster, stay)).toBe('known');
  const waking = { phase: 'waking', from: stay.to, to: '2026-11-01T00:31:00.500Z' } as const;
  expect(await addStay(registry, cluster, waking)).toBe('added');
  expect(await getMonthSums(registry, cluster, '2026-10')).toEqual({ seconds: { asleep: 3_600 }, times: {}, days: {} });
  expect(await getMonthSums(registry, cluster, '2026-11')).toEqual({
    ...{ seconds: { asleep: 1_800.5, waking: 60 }, times: { asleep: 1, waking: 1 } },
    days: { '2026-11-01': 60 },
  });
  expect(await getMonthSums(registry, cluster, '2026-12')).toBeUndefined();
});
