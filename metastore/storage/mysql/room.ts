/**
 * What a request reads is in memory as a whole, and nobody knows beforehand how much that is. So rows are weighed as they come, and what would end
 * the replica, and with the client's next try the next one, is refused. Bounds grow with the heap that Node was given.
 */
import { getHeapStatistics } from 'node:v8';
import type { Row } from './rows.ts';

/** Bytes of heap on its way: a row, a key, a message, and what the encoder notes of each field. */
const EACH_ROW = 1024;
/** What is deleted goes back to the database in hexadecimal, as a statement and in a packet. */
const EACH_BYTE = 4;

export const weightOf = (row: Row): number =>
  row.reduce<number>((sum, field) => sum + (Buffer.isBuffer(field) ? EACH_BYTE * field.length : 0), EACH_ROW);

/** Weights. */
export interface Room {
  readonly statement: number;
  readonly packet: number;
}

/** The limit counts the space of young objects too, a third of it in the image; rows that wait are in that of old ones. */
const FOR_ONE = 0.37 * getHeapStatistics().heap_size_limit;
/** A transaction is decided and answered at once. */
export const ROOM_FOR_STATE: Room = { statement: FOR_ONE, packet: FOR_ONE };
/** Ranges that were read together are answered one after the other. */
export const ROOM_FOR_RANGES: Room = { statement: FOR_ONE, packet: 2.5 * FOR_ONE };
export const UNBOUNDED: Room = { statement: Infinity, packet: Infinity };
