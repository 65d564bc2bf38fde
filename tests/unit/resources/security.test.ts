/** What SECURITY.md says of the template, and that each of its sentences names a test that there is. */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { z } from 'zod';
import packages from '../../../package.json' with { type: 'json' };
import { VERBS } from '../../../functions/act-on-cluster/decide.ts';
import { refusalOf, ROLES } from '../../../functions/common/access/roles.ts';
import { taskLogGroup } from '../../../functions/common/cluster/names.ts';
import { wildcard } from '../../../functions/common/http/wildcards.ts';
import { ROLE_NAMES } from '../../../functions/common/releases/profiles.ts';
import { grantsOf, idIn, idsOf, render, templateSchema } from '../../../local/privilege/template.ts';
import { blocksOf, readDocument } from '../../fixtures/document.ts';
import { allResources, apiRoutes, resourcesOf, ROOT } from './template.ts';

const DOCUMENT = readDocument('SECURITY.md');
const roleSchema = z.enum(ROLES);
const everything = [
  ...allResources(),
  ...['outbound/endpoints.yml', 'metadata/aurora.yml'].flatMap((file) => resourcesOf(file)),
];
const propertiesOf = (id: string): Readonly<Record<string, unknown>> =>
  everything.find(([known]) => known === id)?.[1].Properties ?? {};

test.each(ROLE_NAMES)(
  'the password of Kafka that a %s writes into its log is masked, and nothing beside it',
  (role) => {
    const policySchema = z.object({
      Configuration: z.object({ CustomDataIdentifier: z.array(z.object({ Name: z.string(), Regex: z.string() })) }),
      Statement: z.array(
        z.object({ DataIdentifier: z.array(z.string()), Operation: z.record(z.string(), z.unknown()) }),
      ),
    });
    const name = taskLogGroup('${sls:stage}', role);
    const group = resourcesOf('logs.yml').find(([, { Properties }]) => Properties['LogGroupName'] === name);
    const { Configuration, Statement } = policySchema.parse(group?.[1].Properties['DataProtectionPolicy']);
    const [{ Name, Regex } = { Name: '', Regex: '' }] = Configuration.CustomDataIdentifier;
    // As a role of 2.3.5 writes it.
    const line =
      '["init kafka Config "] [commonConfig="+map[sasl.password:aB3xyz sasl.username:milvus security.protocol:x]"]';
    expect(new RegExp(Regex).exec(line)?.[0]).toBe('sasl.password:aB3xyz');
    // All that AWS takes in one.
    expect(Regex).toMatch(/^[\w#=@/;, ^$?[\]{}|\\*+.-]{1,200}$/);
    expect(Statement.map(({ DataIdentifier, Operation }) => [DataIdentifier, Object.keys(Operation)])).toEqual([
      [[Name], ['Audit']],
      [[Name], ['Deidentify']],
    ]);
  },
);

describe('the network', () => {
  const rules = everything.flatMap(([, { Type, Properties }]) =>
    Type === 'AWS::EC2::SecurityGroupIngress' ? [Properties] : [],
  );
  /** Who may connect, as `<security group> <first port>-<last>`. */
  const letIn = (group: string): string[] =>
    rules
      .filter(({ GroupId }) => idIn(GroupId) === group)
      .map((rule) => `${idIn(rule['SourceSecurityGroupId'])} ${render(rule['FromPort'])}-${render(rule['ToPort'])}`);

  test('addresses may connect to the load balancer alone', () => {
    const open = everything.filter(([, { Properties }]) => /"(CidrIp|\w*PrefixList)/.test(JSON.stringify(Properties)));
    expect(open.map(([id]) => id)).toEqual(['EntrySecurityGroup']);
  });

  test('tasks are open to each other, and on some ports to the load balancer and to functions', () => {
    expect(letIn('TaskSecurityGroup')).toEqual([
      'TaskSecurityGroup 0-65535',
      'EntrySecurityGroup 19530-19530',
      'EntrySecurityGroup 9091-9091',
      'FunctionSecurityGroup 2379-19530',
      'FunctionSecurityGroup 21123-21124',
    ]);
  });

  test('nobody connects to a function', () => {
    expect(letIn('FunctionSecurityGroup')).toEqual([]);
    expect(Object.keys(propertiesOf('FunctionSecurityGroup'))).toEqual(['GroupDescription', 'VpcId']);
  });

  test('brokers take nobody without a password, and nothing unencrypted', () => {
    expect(letIn('MessagesSecurityGroup')).toEqual(['TaskSecurityGroup 9096-9096', 'FunctionSecurityGroup 9096-9096']);
    expect(propertiesOf('Messages')).toMatchObject({
      ClientAuthentication: { Sasl: { Scram: { Enabled: true } }, Unauthenticated: { Enabled: false } },
      EncryptionInfo: { EncryptionInTransit: { ClientBroker: 'TLS', InCluster: true } },
    });
  });
});

test('the bucket is closed, and keeps for a week what was deleted', () => {
  expect(propertiesOf('Objects')).toMatchObject({
    PublicAccessBlockConfiguration: {
      BlockPublicAcls: true,
      BlockPublicPolicy: true,
      IgnorePublicAcls: true,
      RestrictPublicBuckets: true,
    },
    VersioningConfiguration: { Status: 'Enabled' },
  });
  expect(JSON.stringify(propertiesOf('Objects'))).toContain('"NoncurrentVersionExpiration":{"NoncurrentDays":7}');
  expect(propertiesOf('ObjectsPolicy')).toMatchObject({
    PolicyDocument: {
      Statement: [{ Effect: 'Deny', Principal: '*', Condition: { Bool: { 'aws:SecureTransport': 'false' } } }],
    },
  });
});

test('no function reads a secret, and none rows but the one that copies them for a clone', () => {
  const template = templateSchema.parse({ Resources: Object.fromEntries(resourcesOf('function-roles.yml')) });
  const grants = idsOf(template, 'AWS::IAM::Role').flatMap((role) => grantsOf(template, role));
  const noRows = ['{Objects.Arn}/metadata/*', '{Objects.Arn}/settings/prices.json'];
  const readers = idsOf(template, 'AWS::IAM::Role').filter((role) =>
    grantsOf(template, role).some(({ action, resource }) => action === 's3:GetObject' && !noRows.includes(resource)),
  );
  expect(readers).toEqual(['CopyOriginRole']);
  expect(grants.filter(({ action }) => /^(secretsmanager|kms|ssm|\*)/.test(action))).toEqual([]);
});

describe('the API', () => {
  const API = 'arn:aws:execute-api:eu-central-1:123456789012:a1b2c3d4e5/$default/';
  /** As they stand behind that in the ARN by which IAM judges them. */
  const routes = apiRoutes();
  const signed = routes.filter(({ authorizer }) => authorizer?.type === 'aws_iam');
  const requests = signed.flatMap(({ method, path }) =>
    VERBS.map((action) => `${method}${path}`.replace('{action}', action).replaceAll(/[{}]/g, '')),
  );
  const all = [...new Set(requests)].toSorted();
  const policySchema = z.object({
    Statement: z.array(
      z.object({
        Effect: z.literal('Allow'),
        Action: z.literal('execute-api:Invoke'),
        Resource: z.union([z.string(), z.array(z.string())]),
      }),
    ),
  });
  const [viewer = [], operator = [], owner = []] = blocksOf(DOCUMENT)
    .filter(({ language }) => language === 'json')
    .map(({ text }) => policySchema.parse(JSON.parse(text)).Statement.flatMap(({ Resource }) => Resource));
  const may = (patterns: readonly string[], request: string) =>
    patterns.some((pattern) => wildcard(pattern)(`${API}${request}`));

  test('every request is signed, but for the files of the console', () => {
    const open = routes.filter((route) => !signed.includes(route));
    expect(new Set(open.map(({ name }) => name))).toEqual(new Set(['serveConsole']));
  });

  test('there is a limit to how often everybody may ask for those files', () => {
    // A request keeps a function for a fifth of a second or so, and an account has a thousand of them.
    expect(propertiesOf('HttpApiStage')).toMatchObject({ DefaultRouteSettings: { ThrottlingRateLimit: 200 } });
  });

  test('whoever signs in at the console may do what the policy of the same name allows', () => {
    for (const [role, patterns] of Object.entries({ viewer, operator, owner })) {
      const allowed = all.filter((request) => {
        const [method = '', ...path] = request.split('/');
        return refusalOf([roleSchema.parse(role)], { method, path: path.join('/') }) === undefined;
      });
      expect([role, allowed]).toEqual([role, all.filter((request) => may(patterns, request))]);
    }
  });

  test('a viewer may read everything, and do nothing', () => {
    expect(all.filter((request) => may(viewer, request))).toEqual(all.filter((request) => request.startsWith('GET/')));
    expect(may(viewer, 'POST/clusters/GET/actions/delete')).toBe(false);
  });

  test('an operator may do all but what shapes, takes back or deletes', () => {
    expect(all.filter((request) => !may(operator, request))).toEqual([
      'POST/clusters',
      'POST/clusters/name/actions/clone',
      'POST/clusters/name/actions/configure',
      'POST/clusters/name/actions/delete',
      'POST/clusters/name/actions/migrate',
      'POST/clusters/name/actions/restore',
      'POST/clusters/name/actions/scale',
      'POST/clusters/name/actions/undelete',
      'POST/clusters/name/actions/upgrade',
    ]);
  });

  test('an owner may do everything', () => {
    expect(all.filter((request) => !may(owner, request))).toEqual([]);
  });
});

describe('each sentence names what shows it', () => {
  const claims = [...`${DOCUMENT}\n`.matchAll(/\n- ([\s\S]*?)(?=\n- |\n\n)/g)].map(([, text = '']) =>
    text.replaceAll(/\s+/g, ' '),
  );

  test('there are some', () => {
    expect(claims.length).toBeGreaterThan(20);
  });

  test.each(claims)('%s', (claim) => {
    const [, shown] = / Test: (none|`[^`]+`(?:, `[^`]+`)*)\.$/.exec(claim) ?? [];
    expect(shown).toBeDefined();
    for (const [, file = ''] of (shown ?? '').matchAll(/`([^`]+)`/g)) {
      const [, script] = /^npm run (.+)$/.exec(file) ?? [];
      const isThere = script === undefined ? existsSync(join(ROOT, file)) : script in packages.scripts;
      expect([file, isThere]).toEqual([file, true]);
    }
  });
});
