import { closeSync, constants, openSync, readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { formatZxid } from '@/lib/protocol/zxid';

/**
 * A span is a folder of snapshots and logs in which the recorder has every transaction. A new span begins whenever the
 * leader sends its whole tree, so the files of two histories never mix, even if their zxids overlap. The recorder
 * writes to `tree/version-2`, and moves finished spans to `tree/earlier/N`. Times are by the console's clock.
 */

export interface SpanPoint {
  readonly zxid: bigint;
  readonly atMs: number;
}

/** A snapshot is written while transactions continue, so it gives exact trees only from this later point on. */
export interface SpanBase extends SpanPoint {
  /** The zxid in the file's name. */
  readonly snapshot: bigint;
}

/** The console's clock minus the leader's, from this transaction on. */
export interface ClockOffset {
  readonly zxid: bigint;
  readonly offsetMs: number;
}

export interface SpanEnd extends SpanPoint {
  readonly znodes: number | null;
}

/**
 * - `mismatch`: a transaction did not fit the tree. The logs continue after the end, and must not be used.
 * - `gap`: the next span has a later state of the same tree.
 * - `replaced`: the next span has another tree or an older state, so this may be the only copy.
 */
export type SpanEnding = 'mismatch' | 'gap' | 'replaced';

export interface HistorySpan {
  readonly folder: string;
  /** Oldest first, and never empty. The first one is the start of the span. */
  readonly bases: readonly SpanBase[];
  readonly offsets: readonly ClockOffset[];
  readonly end: SpanEnd;
  /** Null while the recorder can continue it. */
  readonly ending: SpanEnding | null;
}

export interface SpanFile {
  readonly path: string;
  readonly zxid: bigint;
  readonly bytes: number;
  readonly writtenMs: number;
}

/** Changes rarely, and is replaced durably. */
export const spanFileName = 'span.json';
/** Changes with every transaction. It has a fixed size and is overwritten in place, which also works on a full disk. */
const endFileName = 'span-end.json';
const endFileBytes = 128;

export const currentSpanFolder = (tree: string): string => path.join(tree, 'version-2');
export const earlierSpansFolder = (tree: string): string => path.join(tree, 'earlier');

function namesIn(folder: string): string[] {
  try {
    return readdirSync(folder);
  } catch (error) {
    if (['ENOENT', 'ENOTDIR'].includes((error as NodeJS.ErrnoException).code ?? '')) return [];
    throw error;
  }
}

/** Oldest first. */
export function earlierSpanFolders(tree: string): string[] {
  const parent = earlierSpansFolder(tree);
  return namesIn(parent)
    .filter((name) => /^\d+$/.test(name))
    .sort((one, other) => Number(one) - Number(other))
    .map((name) => path.join(parent, name));
}

export function nextEarlierSpanFolder(tree: string): string {
  const number = Number(path.basename(earlierSpanFolders(tree).at(-1) ?? '0')) + 1;
  return path.join(earlierSpansFolder(tree), String(number));
}

/** Oldest first. Leaves out files that the recorder removes meanwhile. */
export function spanFiles(folder: string, kind: 'snapshot' | 'log'): SpanFile[] {
  return namesIn(folder)
    .flatMap((name) => {
      const [, found, hex] = /^(snapshot|log)\.([0-9a-f]{1,16})$/.exec(name) ?? [];
      const file = path.join(folder, name);
      const stat = found === kind ? statSync(file, { throwIfNoEntry: false }) : undefined;
      if (stat === undefined) return [];
      return [{ path: file, zxid: BigInt(`0x${hex}`), bytes: stat.size, writtenMs: Math.ceil(stat.mtimeMs) }];
    })
    .sort((one, other) => (one.zxid < other.zxid ? -1 : 1));
}

export const bytesOfFiles = (files: readonly SpanFile[]): number =>
  files.reduce((sum, { bytes }) => sum + bytes, 0);

const zxidKeys = new Set(['zxid', 'snapshot']);

const textOf = (value: object): string =>
  JSON.stringify(value, (_, field: unknown) => (typeof field === 'bigint' ? formatZxid(field) : field));

/** Returns null if the file is missing or damaged. */
function readJson<Value>(file: string): Partial<Value> | null {
  try {
    const revive = (key: string, field: unknown): unknown =>
      zxidKeys.has(key) ? BigInt(field as string) : field;
    const stored = JSON.parse(readFileSync(file, 'utf8'), revive) as unknown;
    return typeof stored === 'object' ? stored : null;
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'EACCES') throw error;
    return null;
  }
}

const isPoint = (point: Partial<SpanPoint> | null): boolean =>
  typeof point?.zxid === 'bigint' && typeof point.atMs === 'number';

export const spanText = ({ bases, offsets, ending }: HistorySpan): string =>
  textOf({ bases, offsets, ending });

export function writeSpanEnd(folder: string, end: SpanEnd): void {
  const descriptor = openSync(path.join(folder, endFileName), constants.O_WRONLY | constants.O_CREAT, 0o600);
  try {
    writeFileSync(descriptor, textOf(end).padEnd(endFileBytes));
  } finally {
    closeSync(descriptor);
  }
}

/** Returns null if the folder has no exact tree yet, or is from a release before 0.5. */
export function readSpan(folder: string): HistorySpan | null {
  const { bases, offsets, ending = null } = readJson<HistorySpan>(path.join(folder, spanFileName)) ?? {};
  if (!Array.isArray(bases) || bases.length === 0 || !bases.every(isPoint) || !Array.isArray(offsets))
    return null;
  const { zxid, atMs } = bases.at(-1) as SpanBase;
  const stored = readJson<SpanEnd>(path.join(folder, endFileName));
  const end = isPoint(stored) && stored!.zxid! >= zxid ? (stored as SpanEnd) : { zxid, atMs, znodes: null };
  return { folder, bases, offsets, ending, end };
}

/** Oldest first. */
export function readSpans(tree: string): HistorySpan[] {
  return [...earlierSpanFolders(tree), currentSpanFolder(tree)].flatMap((folder) => readSpan(folder) ?? []);
}

/** For a folder from a release before 0.5. Its older snapshots may belong to another history, so only the newest counts. */
export function spanOfNewestSnapshot(folder: string, end: SpanEnd, offsetMs: number): HistorySpan | null {
  const newest = spanFiles(folder, 'snapshot').at(-1);
  if (newest === undefined || end.zxid <= 0n || newest.zxid > end.zxid) return null;
  const base = { snapshot: newest.zxid, zxid: newest.zxid, atMs: Math.min(newest.writtenMs, end.atMs) };
  return { folder, bases: [base], offsets: [{ zxid: 0n, offsetMs }], end, ending: null };
}

export const offsetAt = (offsets: readonly ClockOffset[], zxid: bigint): number =>
  offsets.findLast((offset) => offset.zxid <= zxid)?.offsetMs ?? 0;

/** A zxid may be in several spans. */
export function spansWith(
  spans: readonly HistorySpan[],
  point: { zxid: bigint } | { timeMs: number },
): HistorySpan[] {
  return spans.filter(({ bases: [start], end }) =>
    'zxid' in point
      ? start!.zxid <= point.zxid && point.zxid <= end.zxid
      : start!.atMs <= point.timeMs && point.timeMs <= end.atMs,
  );
}

const pointText = ({ zxid, atMs }: SpanPoint): string =>
  `${formatZxid(zxid)} (${new Date(atMs).toISOString()})`;

export const describeSpan = ({ bases, end }: HistorySpan): string =>
  `${pointText(bases[0]!)} to ${pointText(end)}`;
