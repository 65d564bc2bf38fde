/**
 * `serverless package` with parameters of a real account: what is wrong ends it with a sentence, and what is right makes a template in
 * which everything that is referred to is there. The functions are stubs.
 */
import { existsSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { execa } from 'execa';
import { z } from 'zod';
import { packageVariant } from '../../../../local/stack/package/template.ts';
import { VARIANTS, VARIANT_STAGE, type VariantName } from '../../../../local/stack/package/variants.ts';
import { settingsForSlot } from '../../../../local/settings.ts';
import { copyProduct } from '../../../fixtures/product-copy.ts';

const settings = settingsForSlot(0);
const PACKAGED_MS = 5 * 60_000;
const templateSchema = z.object({
  Resources: z.record(
    z.string(),
    z.looseObject({
      Type: z.string(),
      DeletionPolicy: z.string().optional(),
      UpdateReplacePolicy: z.string().optional(),
      Properties: z.record(z.string(), z.unknown()).optional(),
    }),
  ),
  Conditions: z.record(z.string(), z.unknown()).optional(),
  Outputs: z.unknown(),
});
type Template = z.infer<typeof templateSchema>;

let root: string;
beforeAll(() => {
  root = copyProduct('parameters');
});
afterAll(() => {
  rmSync(root, { recursive: true, force: true });
});

async function packaged(params: readonly string[], stage = 'prod') {
  const args = ['package', '--stage', stage, ...params.flatMap((param) => ['--param', param])];
  const { exitCode, all } = await execa('serverless', args, { cwd: root, reject: false, all: true, env: { CI: '1' } });
  return { exitCode, all };
}

const variant = async (name: VariantName): Promise<Template> =>
  templateSchema.parse(JSON.parse(await packageVariant(settings, { stage: VARIANT_STAGE, params: VARIANTS[name] })));

/** Logical ids that something refers to. */
function referred(value: unknown, into = new Set<string>()): Set<string> {
  if (Array.isArray(value)) for (const item of value) referred(item, into);
  if (typeof value !== 'object' || value === null || Array.isArray(value)) return into;
  for (const [name, item] of Object.entries(value)) {
    if (name === 'Ref' && typeof item === 'string') into.add(item);
    else if (name === 'Fn::GetAtt') into.add(String((item as string[])[0]));
    else if (name === 'DependsOn') for (const id of [item].flat()) into.add(String(id));
    else if (name === 'Fn::Sub') {
      const [text, names] = [item].flat() as [string, object?];
      for (const [, id = ''] of text.matchAll(/\$\{([A-Za-z0-9]+)/g)) if (!(id in (names ?? {}))) into.add(id);
      referred(names, into);
    } else referred(item, into);
  }
  return into;
}

test(
  'what is wrong ends it: each parameter by its name, and nothing is packaged',
  async () => {
    const { exitCode, all } = await packaged(['heldRequests=many', 'HoldSeconds=3', 'outbound=private']);
    expect(exitCode).not.toBe(0);
    expect(all).toContain('The parameter heldRequests is "many", and has to be a whole number from 2 to 10000.');
    expect(all).toContain('There is no parameter HoldSeconds: did you mean holdSeconds?');
    expect(all).toContain('The parameter outbound is "private", and has to be one of public, nat, endpoints, own.');
    expect(all).toContain('Nothing was changed.');
    expect(existsSync(join(root, '.serverless'))).toBe(false);
  },
  PACKAGED_MS,
);

test(
  'a number that the framework itself would complain of is named by us first, and a stage that is too long',
  async () => {
    const { all } = await packaged(['logDays=15'], 'a-stage-with-a-name');
    expect(all).toContain('The parameter logDays is "15"');
    expect(all).toContain('The stage is "a-stage-with-a-name"');
  },
  PACKAGED_MS,
);

test.each<[VariantName, there: readonly string[], gone: readonly string[]]>([
  [
    'nothing but defaults',
    ['Vpc', 'Messages', 'Objects'],
    [
      ...['NatGateway', 'ImagesEndpoint', 'ImagesPolicy', 'PrivateSubnetA', 'MetadataDatabase', 'MetadataLoginPolicy'],
      ...['ConsoleAuthorizer', 'ConsoleHttpApiRouteGetClusters'],
    ],
  ],
  ['metadata in Aurora', ['MetadataDatabase', 'MetadataInstance', 'MetadataLoginPolicy', 'TasksToMetadata'], []],
  [
    'metadata in a database of its own',
    ['ImagesPolicy', 'MetadataLoginPolicy'],
    ['MetadataDatabase', 'TasksToMetadata'],
  ],
  [
    'everything of its own',
    ['EcsCluster', 'Registry', 'TasksToMessages'],
    [
      ...['Vpc', 'SubnetA', 'RouteTable', 'ObjectsEndpoint'],
      ...['Messages', 'MessagesSecret', 'SecondMessagesSecret', 'MessagesSecurityGroup', 'Objects'],
    ],
  ],
  ['an own VPC alone', ['Messages', 'Objects'], ['Vpc', 'InternetGateway']],
  ['a NAT gateway, and Spot', ['NatGateway', 'PrivateSubnetC', 'ImagesPolicy'], ['ImagesEndpoint']],
  ['endpoints, and ARM', ['ImagesEndpoint', 'ImagesPolicy', 'SecretsEndpoint', 'PrivateSubnetA'], ['NatGateway']],
  ['a certificate, a key, a mail address, nothing kept', ['HttpsListener', 'AlarmEmail'], []],
  ['people who sign in', ['ConsoleAuthorizer', 'ConsoleHttpApiRouteGetClusters'], []],
  [
    'a certificate beside plain HTTP, an image in ECR, no alarms',
    ['HttpsListener', 'ImagesPolicy'],
    ['ImagesEndpoint'],
  ],
])(
  '%s: a template in which all that is referred to is there',
  async (name, there, gone) => {
    const template = await variant(name);
    const ids = Object.keys(template.Resources);
    expect(ids).toEqual(expect.arrayContaining([...there]));
    expect(ids.filter((id) => gone.includes(id))).toEqual([]);
    const known = new Set([...ids, 'AWS']);
    expect([...referred(template)].filter((id) => !known.has(id) && !id.startsWith('AWS::'))).toEqual([]);
  },
  PACKAGED_MS,
);

/** What is lost with them is not to be had again. Logs and packages of functions are not among them. */
const KEEPS_DATA = [
  ...[
    'AWS::S3::Bucket',
    'AWS::S3::BucketPolicy',
    'AWS::DynamoDB::Table',
    'AWS::MSK::Cluster',
    'AWS::MSK::Configuration',
  ],
  ...['AWS::MSK::BatchScramSecret', 'AWS::SecretsManager::Secret', 'AWS::KMS::Key'],
];
const OF_THE_FRAMEWORK = 'ServerlessDeploymentBucket';

test.each<[VariantName, 'RetainExceptOnCreate' | 'Delete']>([
  ['nothing but defaults', 'RetainExceptOnCreate'],
  ['a certificate, a key, a mail address, nothing kept', 'Delete'],
])(
  '%s: what keeps data is kept or removed as was asked, and never lost by a change that replaces it',
  async (name, policy) => {
    const { Resources } = await variant(name);
    const keeping = Object.entries(Resources).filter(
      ([id, { Type }]) => KEEPS_DATA.includes(Type) && !id.startsWith(OF_THE_FRAMEWORK),
    );
    expect(new Set(keeping.map(([, { Type }]) => Type))).toEqual(new Set(KEEPS_DATA));
    for (const [id, { DeletionPolicy, UpdateReplacePolicy }] of keeping) {
      expect([id, DeletionPolicy, UpdateReplacePolicy]).toEqual([id, policy, 'Retain']);
    }
  },
  PACKAGED_MS,
);

test(
  'where MSK is not in every zone, all subnets are in zones by their ids',
  async () => {
    const params = VARIANTS['a NAT gateway, and Spot'];
    const text = await packageVariant({ ...settings, region: 'us-east-1' }, { stage: VARIANT_STAGE, params });
    const { Resources } = templateSchema.parse(JSON.parse(text));
    const subnets = Object.values(Resources).filter(({ Type }) => Type === 'AWS::EC2::Subnet');
    const ids = ['use1-az1', 'use1-az2', 'use1-az4'];
    expect(subnets.map(({ Properties }) => Properties?.['AvailabilityZoneId'])).toEqual([...ids, ...ids]);
    for (const { Properties } of subnets) expect(Properties?.['AvailabilityZone']).toEqual({ Ref: 'AWS::NoValue' });
  },
  PACKAGED_MS,
);

test(
  'the load balancer waits for the way to the internet, and a deleted object leaves nothing in the bucket for good',
  async () => {
    const { Resources } = await variant('nothing but defaults');
    expect(Resources['Entry']?.['DependsOn']).toEqual(['GatewayAttachment']);
    const { Rules } = Resources['Objects']?.Properties?.['LifecycleConfiguration'] as { Rules: object[] };
    expect(Rules).toContainEqual(expect.objectContaining({ Status: 'Enabled', ExpiredObjectDeleteMarker: true }));
  },
  PACKAGED_MS,
);

test(
  'functions and machines are traced, machines log, and every log ends one day',
  async () => {
    const { Resources } = await variant('nothing but defaults');
    const ofType = (type: string) => Object.entries(Resources).filter(([, { Type }]) => Type === type);
    const functions = ofType('AWS::Lambda::Function');
    const machines = ofType('AWS::StepFunctions::StateMachine');
    expect(functions.length).toBeGreaterThan(50);
    expect(machines.length).toBeGreaterThan(10);
    for (const [id, { Properties }] of functions) {
      expect([id, Properties?.['TracingConfig']]).toEqual([id, { Mode: 'Active' }]);
    }
    for (const [id, { Properties }] of machines) {
      expect([id, Properties]).toEqual([
        id,
        expect.objectContaining({
          TracingConfiguration: { Enabled: true },
          // What went through an execution may hold people's names: logged is only which state it was in.
          LoggingConfiguration: expect.objectContaining({ IncludeExecutionData: false }) as object,
        }),
      ]);
    }
    const groups = ofType('AWS::Logs::LogGroup');
    expect(new Set(functions.map(([, { Properties }]) => JSON.stringify(Properties?.['LoggingConfig'])))).toEqual(
      new Set(['{"LogGroup":{"Ref":"FunctionLogGroup"}}']),
    );
    expect(groups.length).toBeLessThan(functions.length);
    for (const [id, { Properties }] of groups) expect([id, Properties?.['RetentionInDays']]).toEqual([id, 30]);
  },
  PACKAGED_MS,
);

test.each<[VariantName, plain: object, plainRules: boolean]>([
  ['nothing but defaults', { Type: 'forward' }, true],
  [
    'a certificate, a key, a mail address, nothing kept',
    { Type: 'redirect', RedirectConfig: { Protocol: 'HTTPS', Port: '443', StatusCode: 'HTTP_301' } },
    false,
  ],
  ['a certificate beside plain HTTP, an image in ECR, no alarms', { Type: 'forward' }, true],
])(
  '%s: what port 80 does, and whether clusters have rules there',
  async (name, plain, plainRules) => {
    const template = await variant(name);
    const { DefaultActions } = template.Resources['HttpListener']?.Properties ?? {};
    expect(resolved(DefaultActions, template)).toEqual([expect.objectContaining(plain)]);
    const { Environment } = template.Resources['PrepareEntryLambdaFunction']?.Properties ?? {};
    const { Variables } = resolved(Environment, template) as { Variables: Record<string, unknown> };
    expect(Variables['HTTP_LISTENER_ARN']).toEqual(plainRules ? { Ref: 'HttpListener' } : '');
  },
  PACKAGED_MS,
);

/** With the branches of `Fn::If` that are taken. Conditions compare texts only. */
function resolved(value: unknown, template: Template): unknown {
  if (Array.isArray(value)) return value.map((item: unknown) => resolved(item, template));
  if (typeof value !== 'object' || value === null) return value;
  const { 'Fn::If': choice } = value as { 'Fn::If'?: [string, unknown, unknown] };
  if (choice === undefined) {
    return Object.fromEntries(Object.entries(value).map(([name, item]) => [name, resolved(item, template)]));
  }
  return resolved(holds(template.Conditions?.[choice[0]]) ? choice[1] : choice[2], template);
}
function holds(condition: unknown): boolean {
  const [[name, parts] = ['', []]] = Object.entries(condition as Record<string, unknown[]>);
  if (name === 'Fn::Equals') return parts[0] === parts[1];
  if (name === 'Fn::Not') return !holds(parts[0]);
  if (name === 'Fn::And') return parts.every(holds);
  throw new Error(`A condition made with ${name} is new here.`);
}

test('with everything that adds resources it is still a template that CloudFormation takes', async () => {
  const parts: VariantName[] = [
    'endpoints, and ARM',
    'metadata in Aurora',
    'people who sign in',
    'a certificate, a key, a mail address, nothing kept',
  ];
  const text = await packageVariant(settings, {
    stage: VARIANT_STAGE,
    params: parts.flatMap((name) => VARIANTS[name]),
  });
  // Neither quota can be raised: past them a part has to go into a stack of its own.
  expect(Object.keys((JSON.parse(text) as { Resources: object }).Resources).length).toBeLessThanOrEqual(500);
  expect(Buffer.byteLength(text)).toBeLessThan(1_000_000);
});
