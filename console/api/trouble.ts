/** What can go wrong with a request, as a sentence with a way out. Pure. */
import { CommandError } from '../../cli/errors.ts';
import type { Problem } from './contract/types.gen.ts';

interface TroubleParts {
  readonly code: string;
  readonly advice?: string | undefined;
  readonly fields?: Problem['errors'];
}

export class ApiTrouble extends Error {
  /** Stable, of the API or of `redkite open`. */
  readonly code: string;
  readonly advice: string | undefined;
  readonly fields: NonNullable<Problem['errors']>;

  constructor(message: string, { code, advice, fields = [] }: TroubleParts) {
    super(message);
    this.name = 'ApiTrouble';
    this.code = code;
    this.advice = advice;
    this.fields = fields;
  }
}

/** Where the page knows better than whoever answered. The rest comes with advice of its own, or says all in its sentence. */
const ADVICE: Readonly<Record<string, string>> = {
  no_token: 'Open the address that `redkite open` printed last, or run it again.',
  unreachable: 'Check the network, and a proxy or VPN where there is one.',
  unavailable: 'It may be back in a minute.',
  unknown_request:
    'This page and the command that serves it are of different versions: run `npm run build:console` again.',
  unknown_answer: 'The deployment is older or newer than this page: build both from what is deployed.',
  cluster_not_found:
    'It may have been deleted. The list of clusters has those that there are, and leads to those that can come back.',
  internal: 'Try again; if that does not help, the log group of the functions tells why.',
  conflict: 'Look at what it is now, then try again.',
  not_allowed: 'Whoever looks after the accounts can give you another role.',
};

export function troubleOf(status: number, body: unknown): ApiTrouble {
  const { code = 'unknown_answer', detail, advice, errors } = (body ?? {}) as Partial<Problem> & { advice?: string };
  return new ApiTrouble(detail ?? `The API answered with status ${status}.`, {
    ...{ code, advice: ADVICE[code] ?? advice, fields: errors },
  });
}

const PASSING = ['unreachable', 'unavailable', 'command_gone', 'signed_out'];
/** It says nothing of what was asked for, and may be over by itself. */
export const isPassing = ({ code }: Pick<ApiTrouble, 'code'>) => PASSING.includes(code);

/** What to do. `asksAgain`: whoever shows it does so by itself, as a page does and a dialog does not. */
export function adviceOf(trouble: ApiTrouble, asksAgain: boolean): string | undefined {
  // Who runs the command again gets another page.
  if (!isPassing(trouble) || trouble.code === 'command_gone') return trouble.advice;
  return `${trouble.advice ?? ''} ${asksAgain ? 'This page asks again by itself.' : 'Then try again.'}`;
}

export const commandGone = () =>
  new ApiTrouble('`redkite open` does not answer: it has ended, or this machine slept.', {
    ...{ code: 'command_gone', advice: 'Run it again, and open the address that it prints.' },
  });

/** Of a console that a deployment serves. */
export const deploymentGone = () => troubleOf(503, { code: 'unreachable', detail: 'The deployment does not answer.' });

export const signedOut = () =>
  new ApiTrouble('You are not signed in any more.', {
    code: 'signed_out',
    advice: 'Sign in again in another tab: what you have here stays.',
  });

/** Whatever was thrown; what nobody has thought of is most likely an answer of another version. */
export function asTrouble(error: unknown): ApiTrouble {
  if (error instanceof ApiTrouble) return error;
  // What is written is read by the command's own code.
  if (error instanceof CommandError) {
    return new ApiTrouble(error.message, { code: error.code, advice: error.advice });
  }
  return new ApiTrouble(`This cannot be shown: ${error instanceof Error ? error.message : String(error)}.`, {
    ...{ code: 'unknown_answer', advice: ADVICE['unknown_answer'] },
  });
}
