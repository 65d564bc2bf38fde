/**
 * Which API the command talks to: the one it is told, else a local mode that runs on this machine, else the deployment in
 * the AWS account. Whatever names a deployment in AWS (--stage, --region, --profile) passes local mode by.
 */
import { connect } from 'node:net';
import { relative } from 'node:path';
import { CloudFormationClient } from '@aws-sdk/client-cloudformation';
import { awsClient, clientConfig, localApiUrl } from '../../local/stack/aws.ts';
import { LOCAL_STAGE, type LocalAddress } from '../../local/settings.ts';
import { CommandError, usageError } from '../errors.ts';
import type { Signer } from '../signed.ts';
import type { Surroundings } from '../terminal.ts';
import { connectAws, findDeployment, signerOf, type AwsChoice, type Deployment } from './stack.ts';

export interface TargetChoice extends AwsChoice {
  readonly apiUrl?: string | undefined;
}

export interface Target {
  readonly url: string;
  readonly signer: Signer;
  /** For people: which of the possible ones it is. */
  readonly says: string;
  /** Local mode answers at once, and costs nothing to ask. */
  readonly local: boolean;
  readonly profile?: string | undefined;
  /** Undefined where only an address was given. */
  readonly deployment?: Deployment;
}

type Around = Pick<Surroundings, 'env' | 'folder' | 'home' | 'localCopies'>;

/** An empty variable is an unset one. */
const given = (value: string | undefined) => (value === '' ? undefined : value);

export const stageOf = ({ stage }: AwsChoice, { env }: Pick<Around, 'env'>) => stage ?? given(env['REDKITE_STAGE']);
export const profileOf = ({ profile }: AwsChoice, { env }: Pick<Around, 'env'>) => profile ?? given(env['AWS_PROFILE']);

export async function findTarget(flags: TargetChoice, { env, folder, home, localCopies }: Around): Promise<Target> {
  const choice = { ...flags, stage: stageOf(flags, { env }) };
  const apiUrl = flags.apiUrl ?? given(env['REDKITE_API_URL']);
  const profile = profileOf(flags, { env });
  if (apiUrl !== undefined) return { ...(await targetAt(apiUrl, choice)), profile };
  const wantsLocal = choice.stage === LOCAL_STAGE;
  if (wantsLocal || [choice.stage, flags.region, flags.profile].every((value) => value === undefined)) {
    const copy = chooseCopy(await running(await localCopies()), folder, home);
    if (copy !== undefined) return localTarget(copy);
    if (wantsLocal) {
      throw new CommandError('unreachable', 'no_local_mode', 'No local mode runs on this machine.', {
        advice: 'Start it in a copy of the repository: npm start',
      });
    }
  }
  const client = connectAws(choice);
  const deployment = await findDeployment(client, { ...choice, profile });
  const signer = await signerOf(client, profile);
  const says = `AWS, ${signer.region}, deployment ${deployment.stage}`;
  return { url: deployment.apiUrl, signer, says, local: false, profile, deployment };
}

const GATEWAY_HOST = /\.execute-api\.(?<region>[a-z0-9-]+)\.amazonaws\.com/;

async function targetAt(text: string, choice: AwsChoice): Promise<Target> {
  const url = URL.canParse(text) ? new URL(text) : undefined;
  if (url === undefined || !['http:', 'https:'].includes(url.protocol)) {
    throw usageError(`${text} is not the address of an API.`, 'It is the output HttpApiUrl of the stack, https://...');
  }
  const region = choice.region ?? GATEWAY_HOST.exec(url.hostname)?.groups?.['region'];
  const signer = await signerOf(connectAws({ ...choice, region }), choice.profile);
  return { url: text.replace(/\/+$/, ''), signer, says: `the API at ${url.host}`, local: false };
}

/** The one whose folder this is, else that of the command's own clone (`home`), which `redkite local up` starts, else the only one. Pure. */
export function chooseCopy(copies: readonly LocalAddress[], folder: string, home: string): LocalAddress | undefined {
  const here =
    copies.find(({ root }) => !relative(root, folder).startsWith('..')) ?? copies.find(({ root }) => root === home);
  if (here !== undefined || copies.length <= 1) return here ?? copies[0];
  throw usageError(
    `${copies.length} local modes run on this machine: ${copies.map(({ root }) => root).join(', ')}.`,
    'Run the command in the folder of one of them, or give --stage <stage> for a deployment in AWS.',
  );
}

async function running(copies: readonly LocalAddress[]): Promise<LocalAddress[]> {
  const answers = await Promise.all(copies.map(({ ports }) => listens(ports.emulator)));
  return copies.filter((_, index) => answers[index]);
}

const listens = (port: number) =>
  new Promise<boolean>((resolve) => {
    const socket = connect({ host: '127.0.0.1', port });
    const end = (answer: boolean) => () => {
      socket.destroy();
      resolve(answer);
    };
    socket.once('connect', end(true)).once('error', end(false));
  });

async function localTarget(copy: LocalAddress): Promise<Target> {
  const client = awsClient(copy, CloudFormationClient);
  const deployment = await findDeployment(client, { stage: LOCAL_STAGE }).catch((cause: unknown) => {
    throw new CommandError(
      'unreachable',
      'local_mode_not_ready',
      `The local mode in ${copy.root} is not deployed yet.`,
      {
        advice: 'Wait until `npm start` has ended there, or give --stage <stage> for a deployment in AWS.',
        cause,
      },
    );
  });
  return {
    url: localApiUrl(copy, deployment.apiId),
    signer: clientConfig(copy),
    says: `local mode in ${copy.root}`,
    local: true,
    deployment,
  };
}
