/** Which API is talked to, found as on AWS: CloudFormation and the API are small servers, the SDK is the real one. */
import { once } from 'node:events';
import { createServer, type Server } from 'node:http';
import type { AddressInfo } from 'node:net';
import { text } from 'node:stream/consumers';
import type { LocalAddress } from '../../../local/settings.ts';
import { clusterListSchema } from '../../../functions/common/http/cluster-view.ts';
import { chooseCopy } from '../../../cli/target/target.ts';
import { freePorts } from '../../fixtures/ports.ts';
import { redkite, useAwsEnvironment } from './command.ts';

const FOUND = JSON.stringify(clusterListSchema.parse({ clusters: [] }));
const NAMESPACE = 'xmlns="http://cloudformation.amazonaws.com/doc/2010-05-15/"';

/** Answers as CloudFormation to POST, and as an API to all else. */
let server: Server;
let port: number;
let stacks: readonly string[];
let refusal: readonly [code: string, message: string] | undefined;
let asked: string[];

/** `redkite-broken` is one that never was complete. */
const stackXml = (name: string) =>
  name === 'redkite-broken'
    ? `<member><StackName>${name}</StackName><StackStatus>ROLLBACK_COMPLETE</StackStatus></member>`
    : `<member><StackName>${name}</StackName><StackStatus>CREATE_COMPLETE</StackStatus>
  <CreationTime>2026-03-01T12:00:00.000Z</CreationTime><Outputs>
  <member><OutputKey>HttpApiId</OutputKey><OutputValue>api1</OutputValue></member>
  <member><OutputKey>HttpApiUrl</OutputKey><OutputValue>http://127.0.0.1:${port}/of/${name}</OutputValue></member>
  </Outputs></member>`;

function cloudFormation(question: URLSearchParams): readonly [status: number, xml: string] {
  const wanted = question.get('StackName');
  const found = stacks.filter((name) => wanted === null || name === wanted);
  const error =
    refusal ??
    (found.length === 0 && wanted !== null
      ? (['ValidationError', `Stack with id ${wanted} does not exist`] as const)
      : undefined);
  return error === undefined
    ? [
        200,
        `<DescribeStacksResponse ${NAMESPACE}><DescribeStacksResult><Stacks>${found.map(stackXml).join('')}</Stacks></DescribeStacksResult></DescribeStacksResponse>`,
      ]
    : [
        400,
        `<ErrorResponse ${NAMESPACE}><Error><Type>Sender</Type><Code>${error[0]}</Code><Message>${error[1]}</Message></Error></ErrorResponse>`,
      ];
}

beforeAll(async () => {
  server = createServer((request, response) => {
    void (async () => {
      if (request.method === 'POST') {
        const [status, xml] = cloudFormation(new URLSearchParams(await text(request)));
        response.writeHead(status, { 'content-type': 'text/xml' }).end(xml);
      } else {
        asked.push((request.url ?? '').replace(/\?.*/, ''));
        response.end(FOUND);
      }
    })();
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  port = (server.address() as AddressInfo).port;
});
afterAll(async () => {
  server.closeAllConnections();
  await once(server.close(), 'close');
});
beforeEach(() => {
  useAwsEnvironment();
  process.env['AWS_ENDPOINT_URL_CLOUDFORMATION'] = `http://127.0.0.1:${port}`;
  [stacks, refusal, asked] = [['redkite-prod', 'somebody-else'], undefined, []];
});

const copy = (root: string, emulator = port): LocalAddress => ({
  root,
  region: 'eu-central-1',
  ports: { emulator, entryHttp: 0, entryHttps: 0, issuer: 0 },
});
const list = (args: readonly string[] = [], around: Parameters<typeof redkite>[1] = {}) =>
  redkite(['cluster', 'list', ...args], around);

test('the one deployment of the account is found, and named on stderr', async () => {
  const { code, err } = await list();
  expect([code, asked]).toEqual([0, ['/of/redkite-prod/clusters']]);
  expect(err).toContain('Talking to AWS, eu-central-1, deployment prod.');
});

test('of several one has to be named, by a flag or by a variable', async () => {
  stacks = ['redkite-prod', 'redkite-dev'];
  expect(await list()).toMatchObject({
    code: 2,
    err: expect.stringContaining('2 deployments in eu-central-1: dev, prod.') as string,
  });
  await list(['--stage', 'dev']);
  await list([], { env: { REDKITE_STAGE: 'prod' } });
  expect(asked).toEqual(['/of/redkite-dev/clusters', '/of/redkite-prod/clusters']);
});

test('an address that is given is not looked for', async () => {
  refusal = ['AccessDenied', 'no'];
  await list([], { env: { REDKITE_API_URL: `http://127.0.0.1:${port}/given/` } });
  expect(asked).toEqual(['/given/clusters']);
  expect(await list(['--api-url', 'demo'])).toMatchObject({ code: 2 });
});

describe('local mode', () => {
  const localCopies = () => Promise.resolve([copy('/src/redkite')]);
  beforeEach(() => {
    stacks = ['redkite-local'];
  });

  test('is taken without a flag when it runs, and named on stderr', async () => {
    const { code, err } = await list([], { localCopies });
    expect([code, asked]).toEqual([0, ['/_aws/execute-api/api1/$default/clusters']]);
    expect(err).toContain('Talking to local mode in /src/redkite.');
  });

  test('is passed by for whoever names a deployment, a region or a profile', async () => {
    stacks = ['redkite-prod'];
    await list(['--stage', 'prod'], { localCopies });
    await list(['--region', 'us-east-1'], { localCopies });
    expect(asked).toEqual(['/of/redkite-prod/clusters', '/of/redkite-prod/clusters']);
  });

  test('that does not run is none; that is not deployed yet is said to be', async () => {
    const [closed = 0] = await freePorts(1);
    const stopped = () => Promise.resolve([copy('/src/redkite', closed)]);
    expect(await list(['--stage', 'local'], { localCopies: stopped })).toMatchObject({
      code: 6,
      err: expect.stringContaining('npm start') as string,
    });
    stacks = [];
    expect(await list([], { localCopies })).toMatchObject({
      code: 6,
      err: expect.stringContaining('is not deployed yet') as string,
    });
  });

  test('of several the one in whose folder the command runs, else that of its own clone', () => {
    const copies = [copy('/src/one'), copy('/src/one-more')];
    expect(chooseCopy(copies, '/src/one-more/docs', '/src/one')).toBe(copies[1]);
    expect(chooseCopy(copies, '/src/one', '/usr')).toBe(copies[0]);
    expect(chooseCopy(copies, '/src', '/src/one-more')).toBe(copies[1]);
    expect(() => chooseCopy(copies, '/src', '/usr')).toThrow(
      '2 local modes run on this machine: /src/one, /src/one-more.',
    );
    expect(chooseCopy([], '/src', '/usr')).toBeUndefined();
  });
});

test.each<[string, () => void, number, string]>([
  ['no deployment', () => (stacks = []), 6, 'There is no deployment of Redkite in eu-central-1.'],
  [
    'a deployment that failed',
    () => (stacks = ['redkite-broken']),
    6,
    'The deployment redkite-broken is not complete: its stack is ROLLBACK_COMPLETE.\nIts events say why',
  ],
  ['no region', () => Reflect.deleteProperty(process.env, 'AWS_REGION'), 2, 'No AWS region is set.\nGive --region'],
  [
    'no credentials',
    () => Reflect.deleteProperty(process.env, 'AWS_ACCESS_KEY_ID'),
    5,
    'There are no AWS credentials.\nGive them',
  ],
  [
    'expired credentials',
    () => (refusal = ['ExpiredToken', 'The security token is expired']),
    5,
    'The AWS credentials have expired.\nSign in again',
  ],
  [
    'unknown credentials',
    () => (refusal = ['InvalidClientTokenId', 'The token is invalid.']),
    5,
    'AWS does not know these credentials.',
  ],
  [
    'a slow clock',
    () =>
      (refusal = ['SignatureDoesNotMatch', 'Signature expired: 20260301T115000Z is now earlier than 20260301T115500Z']),
    5,
    'The clock of this machine is wrong',
  ],
  [
    'a clock that is slower',
    () => (refusal = ['RequestExpired', 'Request has expired.']),
    5,
    'The clock of this machine',
  ],
  [
    'credentials that may not look',
    () => (refusal = ['AccessDenied', 'User x is not authorized']),
    5,
    'These AWS credentials may not look at the stacks',
  ],
])('%s', async (_, arrange, exit, message) => {
  arrange();
  const { code, out, err } = await list();
  expect(err).toContain(message);
  expect([code, out]).toEqual([exit, '']);
  expect(err).not.toContain('    at ');
  expect(JSON.parse((await list(['--json'])).out)).toMatchObject({ error: { exitCode: exit } });
});

test('a stage that there is not, and a profile that there is not', async () => {
  expect(await list(['--stage', 'nope'])).toMatchObject({
    code: 6,
    err: expect.stringContaining('There is no deployment nope of Redkite') as string,
  });
  expect(await list(['--profile', 'nope'])).toMatchObject({
    code: 5,
    err: expect.stringContaining('The AWS profile nope gives no credentials.') as string,
  });
});
