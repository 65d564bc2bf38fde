/** Whether POST /clusters may begin to create a cluster, given what the registry has under that name. Pure. */
import { unknownConditions } from '../common/cluster/conditions.ts';
import { executionName } from '../common/cluster/names.ts';
import type { ClusterRecord, OriginRecord } from '../common/cluster/record.ts';
import type { ClusterSpec } from '../common/cluster/spec.ts';
import { keepsNothing } from '../common/deletion/choices.ts';
import { requestKey } from '../common/http/execution.ts';
import type { Tombstone } from '../common/registry/tombstone.ts';

export type CreateDecision =
  /** Write `record` (in the place of `replaces`, a failed attempt) and start its execution. */
  | { readonly action: 'create'; readonly record: ClusterRecord; readonly replaces?: ClusterRecord }
  /** The same request once more: answer as the first time. */
  | { readonly action: 'repeat'; readonly record: ClusterRecord }
  | { readonly action: 'refuse'; readonly record: ClusterRecord; readonly reason: string }
  /** To the Milvus of a new cluster its files would be unknown ones, which it removes within hours. */
  | { readonly action: 'keep-retained'; readonly tombstone: Tombstone };

interface Request {
  readonly now: Date;
  readonly idempotencyKey: string | undefined;
  readonly origin?: OriginRecord | undefined;
}

export function decideCreate(
  existing: ClusterRecord | undefined,
  spec: ClusterSpec,
  { now, idempotencyKey: given, origin, tombstone }: Request & { readonly tombstone?: Tombstone | undefined },
): CreateDecision {
  // With another body it is another request. The spec of the cluster is no help: its owner may have changed it since.
  const idempotencyKey =
    given === undefined ? undefined : requestKey({ create: spec, of: origin?.cluster }, now, given);
  if (existing === undefined) {
    if (tombstone !== undefined && holdsName(tombstone)) return { action: 'keep-retained', tombstone };
    const generation = (tombstone?.record.generation ?? 0) + 1;
    const record = newRecord(spec, generation, { now, idempotencyKey, origin, before: tombstone?.record });
    return { action: 'create', record };
  }
  if (existing.phase === 'failed' && existing.hasServed !== true) {
    return {
      action: 'create',
      record: newRecord(spec, existing.generation + 1, { now, idempotencyKey, origin, before: existing }),
      replaces: existing,
    };
  }
  if (idempotencyKey !== undefined && existing.idempotencyKey === idempotencyKey) {
    return { action: 'repeat', record: existing };
  }
  return {
    action: 'refuse',
    record: existing,
    reason:
      existing.deletion !== undefined
        ? `Cluster ${spec.name} is being deleted. Create it again when it is gone.`
        : existing.phase === 'failed'
          ? `Cluster ${spec.name} failed after it held data; recover it instead of creating it again.`
          : `Cluster ${spec.name} exists and is ${existing.phase}. Choose another name, or use the one that exists.`,
  };
}

/** What lies there of a cluster that was never awake is what people had put there before it was created. */
const holdsName = ({ record, data }: Tombstone) => record.hasServed === true && !keepsNothing(data);

function newRecord(
  spec: ClusterSpec,
  generation: number,
  { now, idempotencyKey, origin, before }: Request & { readonly before: ClusterRecord | undefined },
): ClusterRecord {
  const at = now.toISOString();
  // Its replicas drop what a cluster of this name has left in Aurora, as those of a wake do.
  const database = spec.metadata.store === 'aurora' ? before?.database : undefined;
  return {
    name: spec.name,
    phase: 'creating',
    generation,
    owner: executionName(spec.name, 'create', generation),
    ...(idempotencyKey === undefined ? {} : { idempotencyKey }),
    spec,
    ...(origin === undefined ? {} : { origin }),
    conditions: unknownConditions(at),
    metadataOpen: false,
    ...(database === undefined ? {} : { database }),
    createdAt: at,
    phaseSince: at,
  };
}
