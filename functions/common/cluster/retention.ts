/** Which archives of its metadata the owner of a cluster wants kept: a part of the spec, in hours and days. */
import * as z from 'zod';
import { DEFAULT_RETENTION, type RetentionPolicy } from '../archive/retention.ts';

const HOUR_MS = 3_600_000;
const DAY_MS = 24 * HOUR_MS;
const MOST_DAYS = 365;

const whole = (unit: string, most: number) =>
  z.int('must be a whole number').min(1, 'must be at least 1').max(most, `must be at most ${most}`).meta({
    description: unit,
  });

/** What is given is complete: the rest has its default. */
export const retentionSchema = z
  .strictObject({
    allForHours: whole('Hours for which every archive is kept.', 24 * MOST_DAYS).default(
      DEFAULT_RETENTION.keepAllForMs / HOUR_MS,
    ),
    hourlyForHours: whole('Hours for which one archive an hour is kept.', 24 * MOST_DAYS).default(
      DEFAULT_RETENTION.hourlyForMs / HOUR_MS,
    ),
    dailyForDays: whole('Days for which one archive a day is kept.', MOST_DAYS).default(
      DEFAULT_RETENTION.dailyForMs / DAY_MS,
    ),
  })
  .prefault({});

/** A record that an earlier version wrote has none. */
export function retentionOf(spec: { readonly retention?: z.output<typeof retentionSchema> }): RetentionPolicy {
  const retention = retentionSchema.parse(spec.retention ?? {});
  return {
    keepAllForMs: retention.allForHours * HOUR_MS,
    hourlyForMs: retention.hourlyForHours * HOUR_MS,
    dailyForMs: retention.dailyForDays * DAY_MS,
  };
}
