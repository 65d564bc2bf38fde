/** What `redkite doctor` and `redkite local logs` read of AWS, from the emulator: its APIs as the SDK and signed requests find them. */
import { mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { CloudFormationClient, CreateStackCommand } from '@aws-sdk/client-cloudformation';
import { CloudWatchClient, PutMetricAlarmCommand, SetAlarmStateCommand } from '@aws-sdk/client-cloudwatch';
import { CreateStateMachineCommand, SFNClient, StartExecutionCommand } from '@aws-sdk/client-sfn';
import * as z from 'zod';
import { askAws } from '../../../cli/aws-json.ts';
import { LOGGED_PARTS, taskLogGroup } from '../../../functions/common/cluster/names.ts';
import { startEmulator, stopEmulator } from '../../../local/emulator/emulator.ts';
import type { LocalSettings } from '../../../local/settings.ts';
import { awsClient, clientConfig } from '../../../local/stack/aws.ts';
import { emulatorSettings } from '../../fixtures/emulator.ts';
import { redkite } from '../../unit/cli/command.ts';

let settings: LocalSettings;
beforeAll(async () => {
  const python = process.env['REDKITE_PYTHON'];
  if (python === undefined) throw new Error('Run these tests with `npm run test:integration`.');
  const given = await emulatorSettings('doctor');
  // A clone of its own, whose state lies where the command looks for it.
  const root = given.stateDir;
  settings = { ...given, root, stateDir: join(root, '.redkite'), logDir: join(root, '.redkite', 'logs') };
  mkdirSync(join(root, 'local'), { recursive: true });
  writeFileSync(join(root, 'local', 'launch.mjs'), '');
  await startEmulator(settings, { python, extraEnv: { REDKITE_GATEWAY_ADDRESS: '' } });
  const output = (Value: string) => ({ Value });
  const TemplateBody = JSON.stringify({
    Resources: { Queue: { Type: 'AWS::SQS::Queue' } },
    Outputs: { HttpApiId: output('none'), HttpApiUrl: output('http://127.0.0.1') },
  });
  const stack = new CreateStackCommand({ StackName: 'redkite-local', TemplateBody });
  await awsClient(settings, CloudFormationClient).send(stack);
});
afterAll(async () => {
  await stopEmulator(settings);
  rmSync(settings.root, { recursive: true, force: true });
});

const around = () => ({ home: settings.root, folder: settings.root, localCopies: () => Promise.resolve([settings]) });

test('alarms and failed executions of the deployment are found, and no others', async () => {
  const cloudWatch = awsClient(settings, CloudWatchClient);
  for (const AlarmName of ['redkite-local-quorum-lost', 'redkite-local-wake-slow', 'somebody-else']) {
    const metric = { Namespace: 'n', MetricName: 'm', Period: 60, EvaluationPeriods: 1, Statistic: 'Sum' } as const;
    const compared = { Threshold: 1, ComparisonOperator: 'GreaterThanThreshold' } as const;
    await cloudWatch.send(new PutMetricAlarmCommand({ AlarmName, ...metric, ...compared }));
  }
  const on = { AlarmName: 'redkite-local-quorum-lost', StateValue: 'ALARM', StateReason: 'a test' } as const;
  await cloudWatch.send(new SetAlarmStateCommand(on));
  const sfn = awsClient(settings, SFNClient);
  const definition = JSON.stringify({ StartAt: 'End', States: { End: { Type: 'Fail', Error: 'Broken' } } });
  const machine = { name: 'redkite-local-wake-cluster', definition, roleArn: 'arn:aws:iam::000000000000:role/any' };
  const { stateMachineArn } = await sfn.send(new CreateStateMachineCommand(machine));
  await sfn.send(new StartExecutionCommand({ stateMachineArn, name: 'demo-wake-7' }));

  const clock = { now: Date.now, sleep: () => new Promise<void>((resolve) => setImmediate(resolve)) };
  let ran = await redkite(['doctor'], { ...around(), clock });
  for (const deadline = Date.now() + 30_000; !ran.out.includes('demo-wake-7') && Date.now() < deadline;)
    ran = await redkite(['doctor'], { ...around(), clock });
  expect(ran.code).toBe(1);
  expect(ran.out).toMatch(/^ok +deployment +local mode in .*, deployed/);
  // The API of this stack is none.
  expect(ran.out).toMatch(/\nbroken +API +/);
  expect(ran.out).toMatch(/\nbroken +alarms +quorum-lost is on\n +-> docs\/runbooks\/alarms.md#quorum-lost\n/);
  expect(ran.out).toMatch(/\nwarning +executions +1 of wake-cluster failed in a day, the last one .*: demo-wake-7\n/);
  expect(ran.out).not.toMatch(/wake-slow|somebody-else/);
});

test('the last lines of a cluster are shown, of all its tasks or of one role', async () => {
  const ask = (name: string, body: object) =>
    askAws(clientConfig(settings), { service: 'logs', target: `Logs_20140328.${name}`, body }, z.unknown());
  const now = Date.now();
  for (const part of LOGGED_PARTS) await ask('CreateLogGroup', { logGroupName: taskLogGroup('local', part) });
  for (const [part, logStreamName, ...messages] of [
    ['proxy', 'demo/proxy/proxy/1', 'one', 'three'],
    ['metadata', 'demo/etcd-0/etcd/2', 'two'],
    ['proxy', 'demo-2/proxy/proxy/3', 'of another'],
  ] as const) {
    const stream = { logGroupName: taskLogGroup('local', part), logStreamName };
    await ask('CreateLogStream', stream);
    const timestamps = { one: 1, two: 2, three: 3, 'of another': 4 };
    const logEvents = messages.map((message) => ({ timestamp: now + timestamps[message], message }));
    await ask('PutLogEvents', { ...stream, logEvents });
  }
  const logs = async (...args: string[]) => (await redkite(['local', 'logs', ...args], around())).out;
  expect(await logs('demo')).toBe('proxy   one\netcd-0  two\nproxy   three\n');
  expect(await logs('demo', 'proxy', '--lines', '1')).toBe('three\n');
  expect(await redkite(['local', 'logs', 'demo', 'querynode'], around())).toMatchObject({
    code: 3,
    err: expect.stringContaining('There are logs of etcd-0, proxy.') as string,
  });
});
