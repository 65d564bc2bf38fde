/** The Aurora for metadata: who reaches it, that it can pause, and what outlives the stack. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { readYaml, resourcesOf, ROOT } from './template.ts';

const resources = resourcesOf('metadata/aurora.yml');
const ofType = (type: string) => resources.filter(([, { Type }]) => Type === type);

test('tasks reach it, and nobody else', () => {
  const rules = ofType('AWS::EC2::SecurityGroupIngress').map(([, { Properties }]) => Properties);
  expect(rules.map(({ SourceSecurityGroupId }) => SourceSecurityGroupId)).toEqual([
    { 'Fn::GetAtt': 'TaskSecurityGroup.GroupId' },
  ]);
  const [[, group] = []] = ofType('AWS::EC2::SecurityGroup');
  expect(Object.keys(group?.Properties ?? {})).toEqual(['GroupDescription', 'VpcId']);
  for (const [, { Properties }] of ofType('AWS::RDS::DBInstance')) expect(Properties['PubliclyAccessible']).toBe(false);
});

test('it can pause: by its capacity, and by its version, which has to be 3.08 or later', () => {
  const [[, database] = []] = ofType('AWS::RDS::DBCluster');
  expect(database?.Properties).toMatchObject({ ServerlessV2ScalingConfiguration: { MinCapacity: 0 } });
  const [, minor] = /^8\.0\.mysql_aurora\.3\.(\d+)\./.exec(String(database?.Properties['EngineVersion'])) ?? [];
  expect(Number(minor)).toBeGreaterThanOrEqual(8);
});

test('RDS rotates its password, and replicas may read that secret and nothing else', () => {
  const [[, database] = []] = ofType('AWS::RDS::DBCluster');
  expect(database?.Properties).toMatchObject({ ManageMasterUserPassword: true });
  const read = { Action: 'secretsmanager:GetSecretValue', Resource: '${file(resources/choices.cjs):metadataSecret}' };
  expect(resourcesOf('metadata/login.yml').map(([, { Properties }]) => Properties)).toMatchObject([
    { RoleName: { Ref: 'MetastoreTaskRole' }, PolicyDocument: { Statement: [read] } },
  ]);
});

test('it is kept or removed as all data is, with what it stands in', () => {
  const { Resources } = readYaml('resources/metadata/aurora.yml') as { Resources: Record<string, object> };
  for (const [id, { Type }] of resources) {
    if (Type === 'AWS::EC2::SecurityGroupIngress') continue;
    const policies = {
      DeletionPolicy: '${file(resources/choices.cjs):deletionPolicy}',
      UpdateReplacePolicy: 'Retain',
    };
    expect([id, Resources[id]]).toEqual([id, expect.objectContaining(policies)]);
  }
});

test('every function that looks for the database is told of it, a wake as well as a create, and no other is', () => {
  const { functions } = readYaml('serverless.yml') as {
    functions: Record<string, { handler: string; environment?: object }>;
  };
  const namesOf = (which: (one: { handler: string; environment?: object }) => boolean) =>
    Object.entries(functions)
      .filter(([, one]) => which(one))
      .map(([name]) => name);
  const told = namesOf(({ environment = {} }) => 'METADATA_DATABASE_ADDRESS' in environment);
  const looking = namesOf(({ handler }) => {
    const file = `${handler.slice(0, handler.lastIndexOf('.'))}.ts`;
    return /metastoreFromEnv\(|connectAccept\(|'METADATA_DATABASE_ADDRESS'/.test(
      readFileSync(join(ROOT, file), 'utf8'),
    );
  });
  expect(told).toEqual(looking);
  expect(told).toEqual(expect.arrayContaining(['planCluster', 'beginWake', 'launchMembers', 'launchMember']));
});
