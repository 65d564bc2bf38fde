/**
 * When a cluster was used in the last week, to five minutes: a bit each, written with what else is remembered of its activity, so it costs no write
 * of its own. Pure.
 */
import * as z from 'zod';

const SLOT_MS = 5 * 60_000;
const WEEK_SLOTS = 7 * 24 * 12;

/** Slots count from the epoch. */
export const trafficSchema = z.object({
  first: z.int(),
  last: z.int(),
  /** Hexadecimal; the lowest bit is that of `last`. */
  bits: z.string().regex(/^[0-9a-f]+$/),
});
export type Traffic = z.infer<typeof trafficSchema>;

/** The very same object where that is known. */
export function noteUse(known: Traffic | undefined, now: Date): Traffic {
  const slot = Math.floor(now.getTime() / SLOT_MS);
  if (known === undefined) return { first: slot, last: slot, bits: '1' };
  if (slot <= known.last) return known;
  const bits = (BigInt(`0x${known.bits}`) << BigInt(Math.min(slot - known.last, WEEK_SLOTS))) | 1n;
  return { first: known.first, last: slot, bits: BigInt.asUintN(WEEK_SLOTS, bits).toString(16) };
}

const spanSchema = z.object({ from: z.iso.datetime(), to: z.iso.datetime() });
export const trafficViewSchema = spanSchema
  .extend({ used: z.array(spanSchema).meta({ description: 'To five minutes, oldest first.' }) })
  .meta({ id: 'Traffic' });
export type TrafficView = z.infer<typeof trafficViewSchema>;

export function trafficView({ first, last, bits }: Traffic, now: Date): TrafficView {
  const from = Math.max(first, Math.ceil(now.getTime() / SLOT_MS) - WEEK_SLOTS);
  const moment = (slot: number) => new Date(Math.min(Math.max(slot, from) * SLOT_MS, now.getTime())).toISOString();
  const slots = BigInt(`0x${bits}`).toString(2);
  const oldest = last + 1 - slots.length;
  const used = [...slots.matchAll(/1+/g)].map(({ index, 0: run }) => ({
    from: moment(oldest + index),
    to: moment(oldest + index + run.length),
  }));
  return { from: moment(from), to: now.toISOString(), used: used.filter((span) => span.from < span.to) };
}
