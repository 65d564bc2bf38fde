/** What the registry keeps about a cluster: one record, changed only by conditional writes (decision 4 of the design). */
import type { DataChoices } from '../deletion/choices.ts';
import type { CountersByInstance } from '../idle/observation.ts';
import type { ReshapeRecord, RevertedRecord } from '../reshape/shape.ts';
import type { Conditions } from './conditions.ts';
import type { MetadataSpec } from './metadata.ts';
import type { PauseRecord } from './pause.ts';
import type { Phase } from './phases.ts';
import type { ClusterSpec } from './spec.ts';

/** Cloud Map service ids by what they name; kept because Cloud Map finds services by id only. */
export interface DiscoveryRecord {
  readonly metadata: string;
  /** Index = ordinal of the member. */
  readonly members: readonly string[];
}

/** The member of etcd that leads, as the minutely watch sees it. */
export interface LeaderRecord {
  readonly ordinal: number;
  /** ISO 8601: the first look that found it leading; every one since has. */
  readonly since: string;
}

/** Names of databases in Aurora. */
export interface DatabaseRecord {
  /** Has the metadata of this life. */
  readonly name: string;
  /** That of the life before: what it held is in the archive, and it is dropped by the replicas of this one. */
  readonly former?: string;
}

export interface EntryRule {
  readonly protocol: 'grpc' | 'rest';
  readonly listenerArn: string;
  readonly ruleArn: string;
}

export interface EntryRecord {
  /** Of the operation that prepared the entry last: until it has, no proxy is registered by itself. */
  readonly generation?: number;
  /** ARN by protocol; `grpc` only where the load balancer has an HTTPS listener. */
  readonly targetGroups: Readonly<Partial<Record<'grpc' | 'rest', string>>>;
  readonly rules: readonly EntryRule[];
}

export interface FailureRecord {
  readonly error: string;
  readonly message: string;
  readonly advice: string;
  readonly execution?: string;
  readonly at: string;
}

/** The last time that people chose a state to go back to. */
export interface RestorationRecord {
  readonly archive: string;
  readonly revision: number;
  /** ISO 8601: the moment of the state. */
  readonly asOf: string;
  /** ISO 8601: when it was restored. */
  readonly at: string;
  /** Archive of the state before it: restoring that undoes it. Absent where nothing could be read. */
  readonly undo?: string;
  readonly missingFiles: number;
  readonly notes: readonly string[];
}

/** What a clone was made from (decision 26). */
export interface OriginRecord {
  readonly cluster: string;
  /** Absent until one has been taken of a cluster that is awake. */
  readonly archive?: string;
}

/** A request came while the cluster was falling asleep (functions/common/registry/record/wake-wanted.ts). */
export interface WakeWanted {
  /** ISO 8601. */
  readonly at: string;
  readonly reason: string;
}

/** How far a sleep has come. Up to `saved` it can turn round; from `stopping` on it goes to its end. */
export const NAP_POINTS = ['begun', 'diverted', 'flushed', 'saved', 'stopping', 'archived', 'resting'] as const;
export type NapPoint = (typeof NAP_POINTS)[number];

/**
 * What the execution that owns a sleep does: the whole of it, or what an execution that died, or a failed wake, left to do. `restart`: the
 * cluster does not work, so nothing of it is asked, and it is to be woken right after.
 */
export type NapWay = 'sleep' | 'restart' | 'turn-round' | 'rest' | 'give-up';

/** A verified archive: what a wake restores. */
export interface NapArchive {
  readonly name: string;
  readonly revision: number;
}

/** Metadata that goes to another store, between two lives of its cluster: only the archive holds it then. */
export type MoveRecord =
  /** The cluster falls asleep for it: no request turns that round, and it wakes right after. */
  | { readonly state: 'wanted'; readonly to: MetadataSpec }
  /** The spec has the new store. Where the first wake there fails, the metadata goes back to `from`. */
  | { readonly state: 'done'; readonly from: MetadataSpec }
  | { readonly state: 'taken-back' };

/** Where a cluster stands between two lives. Kept from the moment a sleep begins until the cluster is awake again. */
export interface NapRecord {
  readonly point: NapPoint;
  readonly way: NapWay;
  /** In words: why the cluster falls asleep. */
  readonly reason: string;
  /** True while the quorum may hold something that `archive` does not. */
  readonly unarchived: boolean;
  readonly archive?: NapArchive;
  readonly move?: MoveRecord;
  /** What the proxies had counted before the flush; until it is known whether anything was asked of them since. */
  readonly counted?: CountersByInstance;
  /**
   * In words: what came, or may have come, after the flush. It may be in Kafka only, which keeps it for a while, so the cluster is
   * woken until it was awake again.
   */
  readonly late?: string;
  /** Executions that took this sleep over from one that died, in a row. */
  readonly takeovers: number;
  /** Wakes from this sleep that failed, in a row. */
  readonly failedWakes: number;
  /** Of the wake that failed, or of the sleep that died. */
  readonly failure?: { readonly error: string; readonly cause: string };
}

/** A sleep that ended awake. */
export interface TurnRecord {
  readonly at: string;
  readonly point: NapPoint;
  readonly reason: string;
}

/**
 * Somebody wants the cluster gone. From here on no request keeps it awake or wakes it, and once something was taken away (phase
 * `deleting`, and `isHalfGone` after it) nothing but another delete may begin.
 */
export interface DeletionRecord {
  /** What becomes of its data. */
  readonly data: DataChoices;
  /** What of it was erased, or begun to be: no later delete can retain that. Absent while all of it is there. */
  readonly gone?: DataChoices;
  /** Name of the execution that deletes it. */
  readonly execution: string;
  /** ISO 8601 */
  readonly at: string;
}

/** What the load balancer's rules are to be, and by which operation. */
export interface RulesWish {
  readonly state: 'open' | 'closed';
  readonly generation: number;
  /** The rules have been opened. */
  readonly done?: true;
}

export interface ClusterRecord {
  readonly name: string;
  readonly phase: Phase;
  /** Grows with every operation; part of the execution's name. */
  readonly generation: number;
  /** Name of the execution that owns the phase; absent while the phase rests. */
  readonly owner?: string;
  /** Of the request that created it: its key and its body as one hash. */
  readonly idempotencyKey?: string;
  readonly spec: ClusterSpec;
  readonly conditions: Conditions;
  /** True once the metadata is complete: only then may anything find it by name (decision 3). */
  readonly metadataOpen: boolean;
  /** ISO 8601: when that was so for the last time. Before it, since the state it was filled with, nobody can have written. */
  readonly metadataOpenedAt?: string;
  /** Of the present quorum only while clients are served: what is there after that stays until the next one is open. */
  readonly metadataLeader?: LeaderRecord;
  /** Set when the operation's clean-up begins: from then on no step may build anything up for it. */
  readonly retreating?: true;
  /** Set when it was awake for the first time: from then on its metadata is the only copy of something. */
  readonly hasServed?: true;
  readonly discovery?: DiscoveryRecord;
  /** Only where its metadata is in Aurora, and since it was built up for the first time. */
  readonly database?: DatabaseRecord;
  readonly entry?: EntryRecord;
  readonly failure?: FailureRecord;
  readonly origin?: OriginRecord;
  readonly restoration?: RestorationRecord;
  /** Whoever is putting it to sleep turns round where it still can, or wakes it right after. */
  readonly wakeWanted?: WakeWanted;
  readonly nap?: NapRecord;
  /** The last sleep, where it turned round; until the next one begins. */
  readonly turnedRound?: TurnRecord;
  /** Set before the rules are opened, taken away after they are closed: somebody may have been let in. */
  readonly entryOpen?: true;
  /** From the opening of the rules to the end of the operation: collections that did not load, as a sentence names them. */
  readonly unloaded?: string;
  /** Written before the rules are changed; absent while they are as they were made: closed. */
  readonly rulesWish?: RulesWish;
  readonly deletion?: DeletionRecord;
  /** Set and ended by people alone; it may be over (`pauseOf`). */
  readonly pause?: PauseRecord;
  /**
   * While its tasks are changed (phases `scaling` and `upgrading`); `spec` is what ran before, until that is done. A recovery that took the
   * cluster from such a change keeps it, to say in the end what became of it.
   */
  readonly reshape?: ReshapeRecord;
  /** The last change that people asked for, where it was taken back; until the next operation is done. */
  readonly reverted?: RevertedRecord;
  readonly createdAt: string;
  readonly phaseSince: string;
  /**
   * ISO 8601: when a create, a wake or a recovery last let clients in. A sleep that turns round and a change of its tasks begin the phase
   * `awake` anew, and leave this as it is. Absent in older records.
   */
  readonly awakeSince?: string;
}

export const awakeSinceOf = ({ awakeSince, phaseSince }: Pick<ClusterRecord, 'awakeSince' | 'phaseSince'>): string =>
  awakeSince ?? phaseSince;

/** Identifies the operation a step works for; a step whose operation is no longer the owner must not change anything. */
export interface Ownership {
  readonly cluster: string;
  readonly generation: number;
}

/** This very operation has let clients in, or has begun to. */
export const hasOpened = ({ rulesWish }: Pick<ClusterRecord, 'rulesWish'>, { generation }: Ownership) =>
  rulesWish?.state === 'open' && rulesWish.generation === generation;

/**
 * A delete of it has failed on the way, so a part of it may be gone. What failed while it was only wanted gone, in a sleep or a recovery, is
 * as whole as it would be without that wish.
 */
export const isHalfGone = ({ phase, deletion, failure }: Pick<ClusterRecord, 'phase' | 'deletion' | 'failure'>) =>
  phase === 'failed' && deletion !== undefined && failure?.execution === deletion.execution;

/** What only Kafka has of a cluster that sleeps; undefined where that is nothing, or somebody works on the cluster. */
export const lateOf = ({ phase, nap }: Pick<ClusterRecord, 'phase' | 'nap'>): string | undefined =>
  phase === 'asleep' ? nap?.late : undefined;

/** It falls asleep for its metadata to move, and is on its way to be awake again. */
export const isMoving = ({ nap }: Pick<ClusterRecord, 'nap'>): boolean => nap?.move?.state === 'wanted';
