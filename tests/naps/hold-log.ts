/** What hold-request has answered, as its log says it: how many requests it held, and how often a client had to try again. */
import { z } from 'zod';
import { functionLogGroup } from '../../functions/common/cluster/names.ts';
import { LOG_EVENTS } from '../../functions/common/lambda/events.ts';
import type { LocalSettings } from '../../local/settings.ts';
import { eventsSince } from './logs.ts';

const lineSchema = z.object({
  event: z.literal(LOG_EVENTS.requestHeld),
  kind: z.string(),
  heldMs: z.number(),
  status: z.int(),
});

export interface Held {
  readonly requests: number;
  /** gRPC requests that were told to try again: their library did. */
  readonly retries: number;
  readonly longestMs: number;
}

/** Since then, in milliseconds of the epoch. */
export async function heldSince(settings: LocalSettings, startTime: number): Promise<Held> {
  const events = await eventsSince(settings, functionLogGroup(settings.stage), startTime);
  const lines = events.flatMap(({ message }) => message.split('\n').flatMap(parse));
  return {
    requests: lines.length,
    retries: lines.filter(({ kind, status }) => kind === 'grpc' && status === 503).length,
    longestMs: Math.max(0, ...lines.map(({ heldMs }) => heldMs)),
  };
}

function parse(line: string): z.output<typeof lineSchema>[] {
  if (!line.startsWith('{') || !line.includes(LOG_EVENTS.requestHeld)) return [];
  const { data } = lineSchema.safeParse(JSON.parse(line));
  return data === undefined ? [] : [data];
}
