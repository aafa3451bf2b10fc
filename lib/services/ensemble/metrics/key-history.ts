import { minuteMs } from '@/lib/base/duration';
import { numberOf } from '@/lib/services/core/command-output/state';
import type { Monitor } from '@/lib/services/core/probes/sources/monitors';
import { namesZnode } from './key-kinds';
import type { KeyPoint } from './key-series';

/**
 * Keeps every numeric mntr key of one cluster in memory: one round per minute, and every round while someone charts a
 * key. Several hundred keys per member would multiply the size of the database, so it has only those that are charted.
 */

/** The two limits together stay within `pointsMax`, so a chart shows every round. */
const minuteRoundsMax = 360;
const extraRoundsMax = 200;
/** The share of the memory for the rounds between the minutes. */
const extraShare = 1 / 3;
const viewedForMs = 15 * minuteMs;
const keysMax = 2_000;
const keyLengthMax = 300;
/** The estimated size of a key in a map without its characters, and of a member's objects in a round. */
const keyOverheadBytes = 80;
const rowOverheadBytes = 300;

/** The index of each key in a row's values. Rows share it for as long as a member reports the same keys. */
interface Layout {
  readonly indexes: ReadonlyMap<string, number>;
  readonly bytes: number;
}

interface Row {
  readonly countedAt: number;
  readonly layout: Layout;
  readonly values: Float64Array;
}

interface Round {
  readonly at: number;
  readonly rows: ReadonlyMap<string, Row>;
}

/** The values that a member reported at one time. */
export interface KeyReading {
  readonly at: number;
  readonly indexes: ReadonlyMap<string, number>;
  readonly values: ArrayLike<number | undefined>;
}

function valueOf(row: Row, key: string): number | null {
  return row.values[row.layout.indexes.get(key) ?? -1] ?? null;
}

function layoutOf(keys: readonly string[], last: Layout | undefined): Layout {
  if (last?.indexes.size === keys.length && keys.every((key, index) => last.indexes.get(key) === index))
    return last;
  return {
    // The copy lets go of the whole reply, which a substring would retain.
    indexes: new Map(keys.map((key, index) => [Buffer.from(key).toString(), index])),
    bytes: keys.reduce((sum, key) => sum + 2 * key.length + keyOverheadBytes, 0),
  };
}

function rowOf({ at, read }: Monitor, last: Layout | undefined): Row {
  const numbers = [...read()].filter(([key, text]) => key.length <= keyLengthMax && numberOf(text) !== null);
  // Clients can create any number of top-level znodes, so their keys are the ones to leave out.
  const kept = [
    ...numbers.filter(([key]) => !namesZnode(key)),
    ...numbers.filter(([key]) => namesZnode(key)),
  ].slice(0, keysMax);
  const keys = kept.map(([key]) => key);
  return {
    countedAt: at,
    layout: layoutOf(keys, last),
    values: Float64Array.from(kept, ([, text]) => +text),
  };
}

/** Returns the newest rounds that fit, and at least the two that a rate needs. */
function newest(rounds: readonly Round[], roundsMax: number, bytesMax: number): Round[] {
  const counted = new Set<Layout>();
  let bytes = 0;
  const lastDropped = rounds.findLastIndex(({ rows }, index) => {
    for (const { layout, values } of rows.values()) {
      bytes += values.byteLength + rowOverheadBytes + (counted.has(layout) ? 0 : layout.bytes);
      counted.add(layout);
    }
    const count = rounds.length - index;
    return count > 2 && (count > roundsMax || bytes > bytesMax);
  });
  return rounds.slice(lastDropped + 1);
}

export class KeyHistory {
  private minutes: Round[] = [];
  private extras: Round[] = [];
  private readonly layouts = new Map<string, Layout>();
  private lastAt = -Infinity;
  private viewedAt: number | null = null;

  constructor(private readonly bytesMax: () => number) {}

  /** Records that a chart is open, so that every round is kept for a while, and not just one per minute. */
  noteView(now: number): void {
    this.viewedAt = now;
  }

  /** `monitors` has the members that answered in this round. */
  add(at: number, monitors: ReadonlyMap<string, Monitor>): void {
    if (at <= this.lastAt) {
      // The clock was set back.
      this.minutes = this.minutes.filter((round) => round.at < at);
      this.extras = this.extras.filter((round) => round.at < at);
    }
    this.lastAt = at;
    // A console that has just started counts as viewed, so that its first charts have more than one point.
    this.viewedAt ??= at;
    const isMinute =
      Math.floor(at / minuteMs) > Math.floor((this.minutes.at(-1)?.at ?? -Infinity) / minuteMs);
    if (!isMinute && at - this.viewedAt > viewedForMs) return;
    const rows = new Map<string, Row>();
    for (const [member, monitor] of monitors) {
      const row = rowOf(monitor, this.layouts.get(member));
      this.layouts.set(member, row.layout);
      rows.set(member, row);
    }
    const bytesMax = this.bytesMax();
    const extraBytes = bytesMax * extraShare;
    if (isMinute)
      this.minutes = newest([...this.minutes, { at, rows }], minuteRoundsMax, bytesMax - extraBytes);
    else this.extras = newest([...this.extras, { at, rows }], extraRoundsMax, extraBytes);
    this.extras = this.extras.filter((round) => round.at > this.minutes[0]!.at);
  }

  /** Returns the keys in the members' newest replies, sorted. */
  keys(): string[] {
    return [...new Set(this.layouts.values().flatMap(({ indexes }) => indexes.keys()))].sort();
  }

  /** Returns the time of a key's oldest value, or null if there is none. */
  since(key: string): number | null {
    const hasKey = ({ rows }: Round) => rows.values().some(({ layout }) => layout.indexes.has(key));
    return this.rounds().find(hasKey)?.at ?? null;
  }

  /** Returns one key's values in time order. */
  points(key: string): KeyPoint[] {
    return this.rounds().map(({ at, rows }) => ({
      at,
      readings: [...rows].flatMap(([member, row]): KeyPoint['readings'] => {
        const value = valueOf(row, key);
        return value === null ? [] : [[member, value, row.countedAt - at, valueOf(row, 'uptime')]];
      }),
    }));
  }

  /** Returns all keys of one member, in time order. */
  readings(member: string, from: number, to: number): KeyReading[] {
    return this.rounds().flatMap(({ at, rows }) => {
      const row = at >= from && at <= to ? rows.get(member) : undefined;
      return row === undefined
        ? []
        : [{ at: row.countedAt, indexes: row.layout.indexes, values: row.values }];
    });
  }

  private rounds(): Round[] {
    return [...this.minutes, ...this.extras].sort((left, right) => left.at - right.at);
  }
}
