/** What no client of etcd would send: a replica refuses it as etcd does, goes on serving, and keeps nothing of it. */
import { randomBytes } from 'node:crypto';
import { once } from 'node:events';
import { connect as connectHttp2, type ClientHttp2Session, type IncomingHttpHeaders } from 'node:http2';
import { createConnection } from 'node:net';
import { scanCatalog } from '../../functions/common/archive/scan.ts';
import { connectEtcd, prefixEnd } from '../../functions/common/etcd/client.ts';
import { methodDefinition } from '../../functions/common/etcd/descriptor.ts';
import { METASTORE } from '../../functions/common/releases/profiles.ts';
import { until } from '../chaos/stack.ts';
import { fieldKey, fill } from '../fixtures/archive.ts';
import { apiClient } from './differential/client.ts';
import { startEtcdWorld } from './world/etcd.ts';
import { openSockets, peakMemory } from './world/process.ts';
import { startService } from './world/service.ts';
import type { World } from './world/world.ts';

const MIB = 1024 * 1024;
const KEY = Buffer.from('key');
const PREFACE = Buffer.from('PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n');
let etcd: World;
let metastore: World;

beforeAll(async () => {
  // Connections to the database close soon, unless a watch that was left behind keeps asking.
  const flags = ['--idle-close-ms', '100', '--request-timeout-ms', '60000'];
  [etcd, metastore] = await Promise.all([startEtcdWorld(1), startService({ replicas: 1, flags })]);
});
afterAll(() => Promise.all([etcd.close(), metastore.close()]));

async function put({ endpoints: [endpoint = ''] }: World, value: Buffer) {
  const client = apiClient(endpoint);
  const outcome = await client.call('KV', 'Put', { key: KEY, value });
  client.close();
  return outcome;
}

afterEach(async () => {
  expect(await put(metastore, KEY)).toHaveProperty('answer');
  for (const replica of metastore.replicas) {
    expect(peakMemory(replica)).toBeLessThan(METASTORE.memory);
    await until('no socket but the one that listens', 60_000, () =>
      Promise.resolve(openSockets(replica) === 1 || undefined),
    );
  }
});

const sessionTo = ({ endpoints: [endpoint = ''] }: World) =>
  connectHttp2(`http://${endpoint}`).on('error', () => undefined);

const request = (session: ClientHttp2Session, path: string) =>
  session
    .request({ ':method': 'POST', ':path': path, 'content-type': 'application/grpc', te: 'trailers' })
    .on('error', () => undefined);

function framed(message: Buffer, length = message.length): Buffer {
  const header = Buffer.alloc(5);
  header.writeUInt32BE(length, 1);
  return Buffer.concat([header, message]);
}

async function statusOf(world: World, path: string, body: Buffer): Promise<unknown> {
  const session = sessionTo(world);
  const status = await new Promise((resolve) => {
    const look = (headers: IncomingHttpHeaders) => {
      if ('grpc-status' in headers) resolve(headers['grpc-status']);
    };
    request(session, path).on('response', look).on('trailers', look).on('close', resolve).resume().end(body);
  });
  session.destroy();
  return status;
}

test('a write above the limit', async () => {
  const value = Buffer.alloc(1.75 * MIB);
  const refusal = { status: 'INVALID_ARGUMENT', text: 'etcdserver: request is too large' };
  expect([await put(etcd, value), await put(metastore, value)]).toEqual([{ refusal }, { refusal }]);
});

test.each([
  ['a message that is said to have a gigabyte', '/etcdserverpb.KV/Put', framed(KEY, 1024 * MIB)],
  ['bytes that are no message', '/etcdserverpb.KV/Txn', framed(Buffer.alloc(64, 0xff))],
  ['a key that ends behind its message', '/etcdserverpb.KV/Range', framed(Buffer.from([0x0a, 0x7f, 0x61]))],
  ['the same in a stream', '/etcdserverpb.Watch/Watch', framed(Buffer.from([0x0a, 0x7f, 0x61]))],
  ['a method that does not exist', '/etcdserverpb.KV/Steal', framed(KEY)],
])('%s', async (_, path, body) => {
  const expected = await statusOf(etcd, path, body);
  expect(expected).toMatch(/^[1-9]/);
  expect(await statusOf(metastore, path, body)).toBe(expected);
});

test('transactions inside each other, a hundred thousand deep', async () => {
  const varint = (value: number): number[] => (value < 128 ? [value] : [(value % 128) + 128, ...varint(value >> 7)]);
  const heads: number[][] = [];
  // From the innermost: request_txn of an operation, which is among those of `success`.
  for (let level = 0, length = 0; level < 200_000; level += 1) {
    const head = [level % 2 === 0 ? 0x22 : 0x12, ...varint(length)];
    heads.push(head);
    length += head.length;
  }
  const message = Buffer.from(heads.toReversed().flat());
  expect(await statusOf(metastore, '/etcdserverpb.KV/Txn', framed(message))).toMatch(/^[1-9]/);
});

test('a transaction of as many empty operations as a message holds', async () => {
  const message = Buffer.alloc(2 * MIB, Buffer.from([0x12, 0x02, 0x22, 0x00]));
  const path = '/etcdserverpb.KV/Txn';
  expect(await statusOf(metastore, path, framed(message))).toBe(await statusOf(etcd, path, framed(message)));
});

test('garbage on the port', async () => {
  const { hostname: host, port } = new URL(`http://${metastore.endpoints[0] ?? ''}`);
  for (const beginning of [Buffer.alloc(0), Buffer.from('GET / HTTP/1.1\r\n\r\n'), PREFACE]) {
    for (let length = 0; length < 5_000; length += 100) {
      const socket = createConnection({ host, port: Number(port) }).on('error', () => undefined);
      socket.resume().end(Buffer.concat([beginning, randomBytes(length)]));
      await new Promise((resolve) => socket.on('close', resolve));
    }
  }
});

test('streams that are left half open keep nobody waiting, and go with their connection', async () => {
  const session = sessionTo(metastore);
  const { path, requestSerialize } = methodDefinition('Watch', 'Watch');
  try {
    for (let count = 0; count < 50; count += 1) {
      request(session, '/etcdserverpb.Lease/LeaseKeepAlive');
      request(session, '/etcdserverpb.KV/Put').write(framed(KEY, 1_000));
      // Has no more to say, and reads nothing.
      await once(request(session, path).end(framed(requestSerialize({ createRequest: { key: KEY } }))), 'response');
    }
    // Kept for each of the watches, these would be more than all the memory that the replica has.
    for (let count = 0; count < 100; count += 1)
      expect(await put(metastore, randomBytes(MIB / 8))).toHaveProperty('answer');
  } finally {
    session.destroy();
  }
});

test('more keys at once than a replica can hold are refused, and nobody who came with them is', async () => {
  const keys = 120_000;
  const prefix = fieldKey(0).slice(0, -10);
  const all = { key: prefix, rangeEnd: prefixEnd(prefix) };
  const client = connectEtcd(metastore.endpoints, { timeoutMs: 60_000 });
  const refused = (asked: Promise<unknown>) => expect(asked).rejects.toThrow('more keys than a replica can hold');
  try {
    await Promise.all([0, 1, 2, 3].map((part) => fill(client, keys / 4, 200, (part * keys) / 4)));
    await Promise.all([
      refused(client.range(all)),
      client.get(fieldKey(0)),
      refused(client.range({ ...all, keysOnly: true })),
    ]);
    await Promise.all([refused(client.deleteRange(all)), client.put({ key: KEY, value: KEY })]);
    let archived = 0;
    for await (const page of scanCatalog(client, {
      mode: 'linearizable',
      pageBytes: 16 * MIB,
      pageTimeoutMs: 60_000,
    })) {
      archived += page.keys;
    }
    expect(archived).toBe(keys + 1);
    // Just below what is refused.
    const most = { key: prefix, rangeEnd: fieldKey(27_000) };
    expect((await client.range(most)).kvs).toHaveLength(27_000);
    expect(await client.deleteRange(most)).toMatchObject({ deleted: 27_000 });
  } finally {
    client.close();
  }
});
