/** Requests to the API: signed, sent again where that is safe, and every answer either understood or a `CommandError`. */
import { randomUUID } from 'node:crypto';
import type * as z from 'zod';
import type { Clock } from '../functions/common/lambda/polling.ts';
import { gatewaySchema, problemSchema } from './answers.ts';
import { CommandError, type Exit } from './errors.ts';
import { send, type HttpRequest } from './signed.ts';
import type { Target } from './target/target.ts';
import { awsTrouble, networkTrouble, unreachable, wrongClock } from './target/trouble.ts';

export interface ApiCall {
  readonly method: HttpRequest['method'];
  readonly path: string;
  readonly query?: Readonly<Record<string, string | undefined>>;
  readonly body?: unknown;
  /** Whoever asks does so again anyway, and wants to hear at once that there was no answer. */
  readonly once?: true;
}

export interface Answer<View> {
  /** As it came: what `--json` shows. */
  readonly body: unknown;
  /** What the command understands of it. */
  readonly view: View;
}

export interface Api {
  readonly ask: <Schema extends z.ZodType>(call: ApiCall, schema: Schema) => Promise<Answer<z.output<Schema>>>;
}

const TRIES = 4;
const MOST_WAIT_SECONDS = 20;
/** That the clock of a signature may be slow or fast. */
const MOST_SKEW_MS = 5 * 60_000;

export interface Waits {
  readonly clock: Clock;
  readonly say: (line: string) => void;
}

export function connectApi(target: Target, waits: Waits): Api {
  const ask = async <Schema extends z.ZodType>(call: ApiCall, schema: Schema): Promise<Answer<z.output<Schema>>> => {
    const { status, text, date } = await sendAgain(target, call, waits);
    const body = parseJson(text);
    if (status >= 400) throw refusal(call, { status, body, skewMs: skewOf(date, waits.clock) }, target);
    const parsed = schema.safeParse(body);
    if (parsed.success) return { body, view: parsed.data };
    throw notUnderstood(
      call,
      parsed.error.issues.map(({ path, message }) => `${path.join('.')}: ${message}`).join('; '),
    );
  };
  return { ask };
}

/** Between the clock of whoever answered and the one here. */
const skewOf = (date: string | null, clock: Clock) => Math.abs(Date.parse(date ?? '') - clock.now());

/** What an answer means that is not the API's own, such as that of a gateway which lets nobody in; undefined for all others. */
export function explainAnswer(
  call: Pick<ApiCall, 'method' | 'path'>,
  { status, text, date }: { readonly status: number; readonly text: string; readonly date: string | null },
  target: Target,
  clock: Clock,
): CommandError | undefined {
  const body = parseJson(text);
  const isOurs = status < 400 ? typeof body === 'object' : problemSchema.safeParse(body).success;
  return isOurs ? undefined : refusal(call, { status, body, skewMs: skewOf(date, clock) }, target);
}

/**
 * Every request of the API may come twice: a POST that starts something is known by its key. So it is sent again when the
 * API asks for that, or when nobody knows whether it arrived.
 */
async function sendAgain({ url: base, signer }: Target, call: ApiCall, { clock, say }: Waits) {
  const { method, path, query = {}, body, once } = call;
  const url = new URL(`${base}${path}`);
  for (const [name, value] of Object.entries(query)) if (value !== undefined) url.searchParams.set(name, value);
  const request = {
    ...{ method, url },
    body: body === undefined ? undefined : JSON.stringify(body),
    headers: method === 'POST' ? { 'idempotency-key': randomUUID() } : {},
  };
  const pause = async (reason: string, seconds: number) => {
    say(`The API cannot answer now (${reason}); it is asked again in ${seconds} s.`);
    await clock.sleep(seconds * 1_000);
  };
  const tries = once ? 1 : TRIES;
  for (let tried = 1; ; tried += 1) {
    try {
      const response = await send(request, signer);
      const { status, headers } = response;
      const answer = { status, text: await response.text(), date: headers.get('date') };
      if (![429, 502, 503, 504].includes(status) || tried === tries) return answer;
      await pause(
        `status ${status}`,
        Math.min(Number(headers.get('retry-after') ?? tried) || tried, MOST_WAIT_SECONDS),
      );
    } catch (error) {
      const reason = networkTrouble(error);
      if (reason === undefined) throw error;
      if (tried === tries) throw unreachable(`The API at ${url.host}`, reason, error);
      await pause(reason, tried);
    }
  }
}

function parseJson(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return text;
  }
}

const exitOf = (status: number): Exit => {
  if (status === 404) return 'missing';
  if (status === 409) return 'refused';
  if (status === 429 || status === 503) return 'unreachable';
  return status < 500 ? 'usage' : 'failed';
};

interface Refused {
  readonly status: number;
  readonly body: unknown;
  /** Between the clock there and the one here; NaN where that is not known. */
  readonly skewMs: number;
}

function refusal(
  call: Pick<ApiCall, 'method' | 'path'>,
  { status, body, skewMs }: Refused,
  { profile, local }: Target,
): CommandError {
  const problem = problemSchema.safeParse(body);
  if (problem.success) {
    const { code, detail, errors } = problem.data;
    return new CommandError(exitOf(status), code, detail, { fields: errors, advice: ADVICE[code] });
  }
  const gateway = gatewaySchema.safeParse(body);
  const message = gateway.success ? gateway.data.message : `status ${status}`;
  if (status === 401 || status === 403) {
    // An HTTP API may say no more than "Forbidden".
    if (skewMs > MOST_SKEW_MS) return wrongClock(message);
    if (/expired|not yet current/i.test(message)) return awsTrouble(new Error(message), 'answer', profile);
    return new CommandError('access', 'access_denied', `The API does not let these AWS credentials in (${message}).`, {
      advice: local
        ? 'Start local mode again: npm start'
        : 'They need execute-api:Invoke on it, in its account, and may have expired: aws sts get-caller-identity',
    });
  }
  if (status === 429 || status >= 500) {
    return new CommandError(
      status === 500 ? 'failed' : 'unreachable',
      'unavailable',
      `The API did not answer (${message}).`,
      {
        advice: 'Run the same command again in a minute.',
      },
    );
  }
  return notUnderstood(call, message);
}

const ADVICE: Readonly<Record<string, string>> = {
  cluster_exists: 'See how it is: redkite cluster show <cluster>',
  cluster_not_found: 'See which there are: redkite cluster list; with --deleted, which can come back',
  archive_not_found: 'See which there are: redkite archive list <cluster>',
  unavailable: 'Run the same command again in a minute.',
  internal: 'Run the same command again; if that does not help, the log group of the functions tells why.',
};

function notUnderstood({ method, path }: Pick<ApiCall, 'method' | 'path'>, what: string): CommandError {
  return new CommandError(
    'failed',
    'unknown_answer',
    `The API answered ${method} ${path} in a way this command does not know (${what}).`,
    {
      advice:
        'Command and deployment are of different versions, or the address is not that of Redkite: build the command from what is deployed.',
    },
  );
}
