/**
 * Runs the state machines as they stand in the emulator, with real invocations: each function is a stand-in that asks the
 * test, over loopback, what to do (answer, throw an error by its name, or never come back). So names of errors, retries,
 * catches, timeouts and task tokens go the way they go in production. The machines have the roles of production.
 */
import { createServer, type Server } from 'node:http';
import { readFileSync, readdirSync, rmSync } from 'node:fs';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import { CreateFunctionCommand, LambdaClient } from '@aws-sdk/client-lambda';
import {
  CreateStateMachineCommand,
  DescribeExecutionCommand,
  GetExecutionHistoryCommand,
  ListExecutionsCommand,
  SendTaskFailureCommand,
  SendTaskSuccessCommand,
  SFNClient,
  StartExecutionCommand,
  TaskTimedOut,
} from '@aws-sdk/client-sfn';
import { strToU8, zipSync } from 'fflate';
import { readSteps, type Steps } from '../../functions/show-execution/read.ts';
import { startEmulator, stopEmulator } from '../../local/emulator/emulator.ts';
import type { LocalSettings } from '../../local/settings.ts';
import { awsClient } from '../../local/stack/aws.ts';
import { refusedBy } from '../../local/stack/refusals.ts';
import { emulatorSettings } from '../fixtures/emulator.ts';
import { DEFAULTS, type Behaviour, type Reply } from './behaviours.ts';
import { NOTED, NOTED_DEFINITION, withoutHandOver } from './definitions.ts';
import { createMachineRoles } from './machine-roles.ts';

const folder = join(import.meta.dirname, '../../statemachines');
export const MACHINES = readdirSync(folder)
  .filter((file) => file.endsWith('.asl.json'))
  .map((file) => file.replace('.asl.json', ''));
/** Of what calls nothing. */
const ROLE = 'arn:aws:iam::000000000000:role/test';

export interface Ended {
  readonly status: string;
  readonly error: string | undefined;
  readonly cause: string | undefined;
  readonly output: unknown;
}

const STAND_IN = `
export const handler = async (event, context) => {
  const reply = await (await fetch(process.env.ASK, { method: 'POST', body: JSON.stringify({ name: process.env.NAME, event }) })).json();
  if (reply.hang) await new Promise((resolve) => setTimeout(resolve, 600000));
  if (reply.error) { const error = new Error(reply.message ?? reply.error); error.name = reply.error; throw error; }
  return reply.result;
};`;

export class Rig {
  readonly sfn: SFNClient;
  readonly lambda: LambdaClient;
  /** Names of the functions in the order of their calls, of the current test. */
  calls: { readonly name: string; readonly event: Record<string, unknown> }[] = [];
  readonly settings: LocalSettings;
  private readonly server: Server;
  /** By the name of the machine. */
  private roles: ReadonlyMap<string, string> = new Map();
  private behaviours: Readonly<Record<string, Behaviour>> = {};
  private runs = 0;
  /** Names of the machines of the last run. */
  private made: readonly string[] = [];
  /** Names of the machines that the last run could hand over to. */
  private noted: readonly string[] = [];

  private constructor(settings: LocalSettings, server: Server) {
    this.settings = settings;
    this.server = server;
    this.sfn = awsClient(settings, SFNClient);
    this.lambda = awsClient(settings, LambdaClient);
  }

  static async start(): Promise<Rig> {
    const python = process.env['REDKITE_PYTHON'];
    if (python === undefined) throw new Error('Run these tests with `npm run test:statemachines`.');
    const settings: LocalSettings = { ...(await emulatorSettings('machines')), roles: 'enforced' };
    const server = createServer();
    await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
    const rig = new Rig(settings, server);
    server.on('request', (request, response) => {
      const chunks: Buffer[] = [];
      request.on('data', (chunk: Buffer) => chunks.push(chunk));
      request.on('end', () => {
        void rig.answer(Buffer.concat(chunks).toString()).then((reply) => response.end(JSON.stringify(reply)));
      });
    });
    // Waits and retries pass a hundred times as fast; timeouts are set by each test.
    await startEmulator(settings, { python, extraEnv: { SFN_WAIT_SCALE: '0.01', REDKITE_GATEWAY_ADDRESS: '' } });
    await rig.createStandIns();
    rig.roles = await createMachineRoles(settings);
    return rig;
  }

  /** Throws where a role has refused something: a state may have caught that. */
  async stop(): Promise<void> {
    const refused = (await refusedBy(this.settings)) ?? [];
    await stopEmulator(this.settings);
    this.server.closeAllConnections();
    await new Promise((resolve) => this.server.close(resolve));
    rmSync(this.settings.stateDir, { recursive: true, force: true });
    if (refused.length > 0) throw new Error(refused.join('\n'));
  }

  /** Makes a machine anew with those that it calls (changed by `edit`), runs it, and waits for its end. */
  async run(
    machine: string,
    input: Record<string, unknown>,
    behaviours: Readonly<Record<string, Behaviour>> = {},
    edit: (definition: string, machine: string) => string = (definition) => definition,
  ): Promise<Ended> {
    this.behaviours = behaviours;
    this.calls = [];
    this.runs += 1;
    const noted = new Set<string>();
    // Grows while it is gone through.
    const made = new Set([machine]);
    for (const name of made) {
      const text = readFileSync(join(folder, `${name}.asl.json`), 'utf8');
      const definition = withoutHandOver(edit(text, name)).replaceAll(
        /\$\{(\w+?)(Function|Machine)\}/g,
        (_, subject: string, kind: string) => {
          if (kind === 'Function') return this.functionArn(subject);
          const called = subject === 'CleanUp' ? 'clean-up-cluster' : kebab(subject);
          (called.startsWith(NOTED) ? noted : made).add(called);
          return this.arnOf(called);
        },
      );
      await this.create(name, definition, this.roles.get(name) ?? '');
    }
    for (const name of noted) await this.create(name, NOTED_DEFINITION, ROLE);
    this.made = [...made];
    this.noted = [...noted];
    const { executionArn } = await this.sfn.send(
      new StartExecutionCommand({
        stateMachineArn: this.arnOf(machine),
        name: 'demo-create-1',
        input: JSON.stringify(input),
      }),
    );
    return this.ended(executionArn ?? '');
  }

  /** Inputs of the executions that the last run started and did not wait for. */
  async handedOver(): Promise<unknown[]> {
    const executions = await Promise.all(this.noted.map((name) => this.executionsOf(name)));
    return Promise.all(
      executions.flat().map(async (executionArn) => {
        const { input } = await this.sfn.send(new DescribeExecutionCommand({ executionArn }));
        return JSON.parse(input ?? 'null') as unknown;
      }),
    );
  }

  /**
   * Every state that the last run entered, in its own execution and in those that it waited for, as `machine/state`: what
   * Step Functions bills, besides retries.
   */
  async transitions(): Promise<string[]> {
    const found = await Promise.all(
      this.made.map(async (name) => {
        const executions = await this.executionsOf(name);
        const histories = await Promise.all(executions.map((executionArn) => this.statesEntered(executionArn)));
        return histories.flat().map((state) => `${name}/${state}`);
      }),
    );
    return found.flat();
  }

  /** Of what the last run did, as the API tells it. */
  async steps(machine: string): Promise<Steps> {
    const [arn = ''] = await this.executionsOf(machine);
    return readSteps(this.sfn, { arn, machine });
  }

  callNames(): string[] {
    return this.calls.map(({ name }) => name);
  }

  /** Of the last run. */
  private arnOf(name: string): string {
    const { region, accountId } = this.settings;
    return `arn:aws:states:${region}:${accountId}:stateMachine:run${this.runs}-${name}`;
  }

  private async create(name: string, definition: string, roleArn: string): Promise<void> {
    await this.sfn.send(new CreateStateMachineCommand({ name: `run${this.runs}-${name}`, definition, roleArn }));
  }

  private async executionsOf(machine: string): Promise<string[]> {
    const { executions = [] } = await this.sfn.send(
      new ListExecutionsCommand({ stateMachineArn: this.arnOf(machine) }),
    );
    return executions.flatMap(({ executionArn }) => executionArn ?? []);
  }

  private async statesEntered(executionArn: string): Promise<string[]> {
    const { events = [] } = await this.sfn.send(new GetExecutionHistoryCommand({ executionArn, maxResults: 1_000 }));
    return events.flatMap(({ stateEnteredEventDetails }) => stateEnteredEventDetails?.name ?? []);
  }

  private async ended(executionArn: string): Promise<Ended> {
    for (;;) {
      const { status, error, cause, output } = await this.sfn.send(new DescribeExecutionCommand({ executionArn }));
      if (status !== 'RUNNING') {
        return { status: status ?? '', error, cause, output: output === undefined ? undefined : JSON.parse(output) };
      }
      await new Promise((resolve) => setTimeout(resolve, 20));
    }
  }

  private async answer(text: string): Promise<Reply> {
    const { name, event } = JSON.parse(text) as { name: string; event: Record<string, unknown> };
    this.calls.push({ name, event });
    const nth = this.calls.filter((call) => call.name === name).length;
    const behaviour = this.behaviours[name] ?? DEFAULTS[name];
    if (behaviour === undefined) return { error: 'NoBehaviour', message: `the test says nothing of ${name}` };
    const reply = await behaviour(event, nth);
    if (name === 'AwaitTasks') await this.answerToken(event, reply);
    return name === 'AwaitTasks' && !('error' in reply) ? { result: null } : reply;
  }

  /** The stand-in of the registrar: what the barrier would be told. */
  private async answerToken(event: Record<string, unknown>, reply: Reply): Promise<void> {
    const taskToken = String(event['token']);
    if (!('result' in reply)) return;
    try {
      await this.sfn.send(new SendTaskSuccessCommand({ taskToken, output: JSON.stringify(reply.result) }));
    } catch (error) {
      // The state has timed out meanwhile, as the test wanted.
      if (!(error instanceof TaskTimedOut)) throw error;
    }
  }

  /** A barrier that breaks: the function itself has come back, the token is answered with an error. */
  async breakBarrier(event: Record<string, unknown>, error: string, cause: string): Promise<Reply> {
    await this.sfn.send(new SendTaskFailureCommand({ taskToken: String(event['token']), error, cause }));
    return { hang: true };
  }

  private functionArn(subject: string): string {
    return `arn:aws:lambda:${this.settings.region}:${this.settings.accountId}:function:${subject}`;
  }

  private async createStandIns(): Promise<void> {
    const code = zipSync({ 'index.mjs': strToU8(STAND_IN) });
    const { port } = this.server.address() as AddressInfo;
    for (const name of Object.keys(DEFAULTS)) {
      await this.lambda.send(
        new CreateFunctionCommand({
          FunctionName: name,
          Runtime: 'nodejs24.x',
          Handler: 'index.handler',
          Role: ROLE,
          Timeout: 60,
          Code: { ZipFile: code },
          Environment: { Variables: { NAME: name, ASK: `http://127.0.0.1:${port}/` } },
        }),
      );
    }
  }
}

const kebab = (name: string) => name.replaceAll(/(?<!^)([A-Z])/g, '-$1').toLowerCase();
