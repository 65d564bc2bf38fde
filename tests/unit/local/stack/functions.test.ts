/** Functions as they are deployed: what is in their code, and what it does in a Node that has nothing else. */
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { createServer, type IncomingHttpHeaders } from 'node:http';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { execa } from 'execa';
import { unzipSync } from 'fflate';
import { settingsForSlot } from '../../../../local/settings.ts';
import { packageFunctions } from '../../../../local/stack/package/functions.ts';
import { readYaml } from '../../resources/template.ts';

const { custom } = readYaml('serverless.yml') as { custom: { esbuild: unknown } };
/** One that calls AWS once, and one that speaks gRPC. */
const HANDLERS = { stopMember: 'functions/stop-member/handler', retireSession: 'functions/retire-session/handler' };
const CALL = `
const { handler } = await import(process.argv[1]);
const answer = await handler({ taskArn: 'a-task', reason: 'a test' }, { functionName: 'stop', awsRequestId: 'one' });
const undici = process.moduleLoadList.filter((name) => name.includes('undici'));
process.stdout.write(JSON.stringify({ answer, undici }), () => process.exit());
`;

let folder: string;
const fileOf = (name: keyof typeof HANDLERS) => join(folder, name, `${HANDLERS[name]}.mjs`);

beforeAll(async () => {
  folder = mkdtempSync(join(tmpdir(), 'redkite-functions-'));
  const settings = { ...settingsForSlot(0), cacheDir: join(folder, 'cache') };
  const handlers = new Map(Object.entries(HANDLERS).map(([name, module]) => [name, `${module}.handler`]));
  const template = { handlers, bundling: custom.esbuild, beside: new Map<string, string[]>() };
  const zips = await packageFunctions(settings, template, () => undefined);
  for (const [file, { content }] of zips) {
    const name = file.replace('.zip', '');
    for (const [path, code] of Object.entries(unzipSync(content))) {
      mkdirSync(dirname(join(folder, name, path)), { recursive: true });
      writeFileSync(join(folder, name, path), code);
    }
  }
});
afterAll(() => {
  rmSync(folder, { recursive: true, force: true });
});

test('a function signs with the keys of its role, and loads no other client of HTTP than it uses', async () => {
  const seen: IncomingHttpHeaders[] = [];
  const aws = createServer((request, response) => {
    seen.push(request.headers);
    request.resume();
    response.writeHead(200, { 'content-type': 'application/x-amz-json-1.1' }).end('{}');
  });
  await new Promise<void>((resolve) => aws.listen(0, '127.0.0.1', resolve));
  try {
    const { port } = aws.address() as AddressInfo;
    const { stdout } = await execa(process.execPath, ['--input-type=module', '--eval', CALL, fileOf('stopMember')], {
      extendEnv: false,
      env: {
        ...{ HOME: folder, ECS_CLUSTER: 'ecs' },
        ...{ AWS_REGION: 'eu-central-1', AWS_ENDPOINT_URL: `http://127.0.0.1:${port}` },
        ...{ AWS_ACCESS_KEY_ID: 'AKIDTEST', AWS_SECRET_ACCESS_KEY: 'secret', AWS_SESSION_TOKEN: 'a-token' },
      },
    });
    expect(JSON.parse(stdout)).toEqual({ answer: { stopped: 'a-task' }, undici: [] });
    expect(seen.map((headers) => headers['x-amz-security-token'])).toEqual(['a-token']);
    expect(seen[0]?.authorization).toContain('Credential=AKIDTEST/');
  } finally {
    aws.close();
  }
});

/** Comments do not outlive bundling, so a package is known by a word of its code. */
describe.each([
  ['@aws-sdk/credential-provider-node/dist-es/defaultProvider.js', 'defaultProvider::fromIni'],
  ['@grpc/proto-loader/build/src/index.js', 'loadFileDescriptorSetFromBuffer'],
])('%s', (file, word) => {
  test.each(['stopMember', 'retireSession'] as const)('is not in %s', (name) => {
    expect(readFileSync(join('node_modules', file), 'utf8')).toContain(word);
    expect(readFileSync(fileOf(name), 'utf8').includes(word)).toBe(false);
  });
});
