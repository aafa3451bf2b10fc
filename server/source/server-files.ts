import path from 'node:path';
import { isDamage, type SourceNote } from '@/lib/api/snapshots';
import { formatZxid, zxidCounter } from '@/lib/protocol/zxid';
import { statOf } from '@/server/storage/blocking';
import type { DataFile } from '@/server/storage/files';
import { loadFirstReadable, snapshotsForState } from '@/server/storage/loader';
import type { SnapshotDamage } from '@/server/storage/snapshot-reader';
import { damageOf, emptyBase, loadBase, salvageBase, type BaseTree } from './base-tree';
import { droppedNotes, uncertainNotes } from './end-notes';
import { isFirstEver, lastZxidAt } from './logs';
import { noLimit, replay, type Replayed } from './replay';
import {
  factsOf,
  knownTime,
  SourceError,
  timeText,
  UnreachableError,
  type LoadedSource,
  type LoadOptions,
  type LogEnding,
  type Point,
  type ReachableRange,
  type ServerFiles,
} from './source';
import { findUncertainEnds } from './uncertain-ends';

/** Loads a member's snapshots and logs up to a point, or as far as they can be read. */

interface Loaded extends Replayed {
  /** No later transaction has left a trace in the tree. */
  readonly isExact: boolean;
  readonly ends: readonly LogEnding[];
  /** The replay stopped before the dropped transactions of this end. */
  readonly cut: LogEnding | undefined;
}

const zxidOf = ({ base }: Replayed): bigint => base.database.lastApplied;

/** A digest of a later epoch that matches shows that the ensemble kept the end. */
function doubtsOf(loaded: Loaded): SourceNote[] {
  const zxid = zxidOf(loaded);
  const isMatching = loaded.base.database.drift() === 0n;
  return [
    ...loaded.ends.flatMap((end) => (isMatching && zxid > end.to ? [] : uncertainNotes(end, zxid))),
    ...(loaded.cut === undefined ? [] : droppedNotes(loaded.cut)),
  ];
}

/** A leader without a quorum does not see what its successor writes in the meantime. */
function isDuringLeaderChange(loaded: Loaded, timeMs: number): boolean {
  const zxid = zxidOf(loaded);
  const isNext = ({ from, to, isInterrupted }: LogEnding): boolean =>
    isInterrupted && from <= zxid + 1n && zxid <= to;
  return loaded.ends.some((end) => isNext(end) && (timeMs > loaded.timeMs || end.from <= zxid));
}

const isUnconfirmed = ({ kind }: SourceNote): boolean => kind === 'unconfirmed';

export function rangeText({ from, fromMs, to, toMs, doubts }: ReachableRange): string {
  const uncertain = doubts.find(({ kind }) => kind === 'uncertain');
  const last = `${formatZxid(to)} (${timeText(toMs)}${uncertain ? `; uncertain from ${uncertain.zxid} on` : ''})`;
  return from === to ? `only ${last}` : `${formatZxid(from)} (${timeText(fromMs)}) to ${last}`;
}

class Loader {
  private readonly skipped = new Map<DataFile, SourceNote>();

  constructor(
    private readonly files: ServerFiles,
    private readonly options: LoadOptions,
  ) {}

  /** The snapshots, newest first. Null is the empty tree, if the logs begin with it or if there is nothing else. */
  private get starts(): (DataFile | null)[] {
    const { snapshots, logs } = this.files;
    const first = logs[0]?.zxid ?? 0n;
    // A standalone server that became a member has data from before the first epoch.
    const hasOlder = snapshots.some(({ zxid }) => zxid < first && zxidCounter(zxid) !== 0n);
    // A strict load checks whether the transactions fit the empty tree.
    const mayBeFirst = this.options.isStrict === true ? zxidCounter(first) === 1n : isFirstEver(first);
    const hasEmpty = snapshots.length === 0 || (mayBeFirst && !hasOlder);
    return [...snapshotsForState(snapshots), ...(hasEmpty ? [null] : [])];
  }

  private load(start: DataFile | null): Promise<BaseTree> {
    if (start === null) return Promise.resolve(emptyBase());
    return loadBase(start, this.files.logs.length > 0 || this.options.isStrict === true, this.options);
  }

  /** Returns null if the snapshot is damaged, or has parts of transactions after `limit`. */
  private from(start: DataFile | null, limit: bigint): Promise<Loaded | null> {
    return this.fromFirst([start], limit);
  }

  private fromFirst(starts: readonly (DataFile | null)[], limit: bigint): Promise<Loaded | null> {
    const skip = (damage: SnapshotDamage, start: DataFile | null): void => {
      if (start === null) throw damage;
      const file = path.basename(start.path);
      this.skipped.set(start, { kind: 'snapshotSkipped', file, detail: damageOf(damage) });
    };
    return loadFirstReadable(starts, (start) => this.loadAndReplay(start, limit), skip);
  }

  private async loadAndReplay(start: DataFile | null, limit: bigint): Promise<Loaded | null> {
    if (start !== null && (start.zxid > limit || this.skipped.has(start))) return null;
    const base = await this.load(start);
    if (base.endZxid > limit) return null;
    const loaded = await this.replayKept(base, () => this.load(start), limit);
    // A former leader that is elected again takes a snapshot with the end of its log.
    if (base.endZxid >= (loaded.cut?.droppedFrom ?? noLimit)) return null;
    return start === null && this.options.isStrict === true && !this.beginsEmpty(loaded) ? null : loaded;
  }

  /** Stops before the first transaction that the ensemble dropped. */
  private async replayKept(base: BaseTree, again: () => Promise<BaseTree>, limit: bigint): Promise<Loaded> {
    const { files, options } = this;
    const ends = options.isCommitted === true ? [] : await findUncertainEnds(files, base.zxid, limit);
    const isDropped = ({ droppedFrom }: LogEnding): boolean => droppedFrom !== null && droppedFrom <= limit;
    const end = options.includesDropped === true ? undefined : ends.find(isDropped);
    const last = end === undefined ? limit : end.droppedFrom! - 1n;
    const replayed = await replay(base, again, files, last, options);
    // A gap may have stopped the replay earlier.
    const cut = replayed.next === 'transaction' || zxidOf(replayed) >= last ? end : undefined;
    const next = cut === undefined ? replayed.next : 'unknown';
    return { ...replayed, next, isExact: this.isExact(replayed), ends, cut };
  }

  private beginsEmpty({ base, beginsEmpty, count }: Replayed): boolean {
    if (count === 0) return false;
    return base.database.drift() === 0n || (beginsEmpty ?? isFirstEver(this.files.logs[0]!.zxid));
  }

  private isExact(replayed: Replayed): boolean {
    const { file, endZxid, isEndKnown } = replayed.base;
    const zxid = zxidOf(replayed);
    if (file === null) return true;
    const { snapshots, logs } = this.files;
    if (zxid < endZxid || (file.zxid < 0n && endZxid > 0n)) return false;
    if (replayed.base.database.drift() === 0n) return true;
    if (isEndKnown || (replayed.next === 'end' && logs.length > 0)) return true;
    // A snapshot is complete before the next one begins, and when its file was last written.
    const isFollowed = snapshots.some((later) => later.zxid > file.zxid && later.zxid <= zxid);
    return isFollowed || (replayed.count > 0 && statOf(file.path).mtimeMs < replayed.timeMs);
  }

  async latest(): Promise<LoadedSource> {
    const loaded = await this.fromFirst(this.starts, noLimit);
    if (loaded !== null) return this.result(loaded, []);
    if (this.options.isStrict === true) throw await this.unreachable('its end');
    this.skipped.clear();
    // A crash leaves an empty snapshot, so the largest is likely to have the most.
    const bytesOf = (file: DataFile): number => statOf(file.path).size;
    const file = this.files.snapshots.reduce((best, one) => (bytesOf(one) >= bytesOf(best) ? one : best));
    const [base, note] = await salvageBase(file, this.options);
    const again = async (): Promise<BaseTree> => (await salvageBase(file, this.options))[0];
    return this.result(await this.replayKept(base, again, noLimit), [note]);
  }

  /** Prefers an older snapshot to one that may be ahead of `zxid`. */
  private async upTo(zxid: bigint): Promise<Loaded | null> {
    let fallback: DataFile | null | undefined;
    for (const start of this.starts) {
      const loaded = await this.from(start, zxid);
      if (loaded === null) continue;
      // Dropped transactions changed nothing, so the state before them is also the state after them.
      const isReached = zxidOf(loaded) === zxid || zxid <= (loaded.cut?.to ?? -1n);
      // A zxid that no leader has used is reached if the next transaction follows without a gap.
      if (!isReached && (loaded.next !== 'transaction' || zxidOf(loaded) === 0n)) break;
      if (!isReached && !(await this.endsItsEpoch(loaded))) break;
      if (loaded.isExact || start === this.starts.at(-1)) return loaded;
      fallback ??= start;
    }
    return fallback === undefined ? null : this.from(fallback, zxid);
  }

  /** The last transactions of an epoch can be missing without a gap in the zxids. Only the next digest shows that. */
  private async endsItsEpoch({ base, next, nextEpochZxid }: Loaded): Promise<boolean> {
    if (this.options.isStrict !== true || next !== 'transaction' || nextEpochZxid === null) return true;
    const later = await this.from(base.file, nextEpochZxid);
    return later !== null && zxidOf(later) === nextEpochZxid;
  }

  async at(point: Point): Promise<LoadedSource> {
    const loaded = 'zxid' in point ? await this.upTo(point.zxid) : await this.atTime(point.timeMs);
    if (loaded === null) {
      const asked = 'zxid' in point ? formatZxid(point.zxid) : new Date(point.timeMs).toISOString();
      throw await this.unreachable(asked);
    }
    if ('zxid' in point) return this.result(loaded, []);
    const notes: SourceNote[] = [];
    if (loaded.next === 'end' && point.timeMs > loaded.timeMs) notes.push({ kind: 'endsEarlier' });
    if (isDuringLeaderChange(loaded, point.timeMs)) notes.push({ kind: 'leaderChange' });
    return this.result(loaded, notes);
  }

  private async atTime(timeMs: number): Promise<Loaded | null> {
    const { logs, snapshots } = this.files;
    if (timeMs > Date.now() && this.options.isStrict !== true) return null;
    const zxid = lastZxidAt(logs, timeMs);
    if (zxid === null) return this.lasting(await this.snapshotAt(timeMs, snapshots), timeMs);
    // After a gap, a snapshot has the state from when it was written until the next transaction.
    const later = snapshots.filter((file) => file.zxid > zxid && statOf(file.path).mtimeMs <= timeMs);
    const loaded = await this.lasting(await this.upTo(zxid), timeMs);
    return loaded ?? this.lasting(await this.snapshotAt(timeMs, later), timeMs);
  }

  /** Before a gap, the state is known only for the time of the last transaction. */
  private async lasting(loaded: Loaded | null, timeMs: number): Promise<Loaded | null> {
    if (loaded === null || timeMs <= (loaded.cut?.toMs ?? loaded.timeMs)) return loaded;
    return loaded.next !== 'unknown' && (await this.endsItsEpoch(loaded)) ? loaded : null;
  }

  /** For a time before the logs: a snapshot that no transaction has changed until then. */
  private async snapshotAt(timeMs: number, snapshots: readonly DataFile[]): Promise<Loaded | null> {
    for (const start of snapshotsForState(snapshots)) {
      const loaded = await this.from(start, start.zxid < 0n ? noLimit : start.zxid);
      if (loaded !== null && loaded.timeMs > 0 && loaded.timeMs <= timeMs) return loaded;
    }
    return null;
  }

  /** Returns an error that describes the points that can be loaded. */
  async unreachable(asked: string): Promise<UnreachableError> {
    const ranges: ReachableRange[] = [];
    let reached = -2n;
    for (const start of this.starts.toReversed()) {
      const loaded = (start?.zxid ?? 0n) > reached ? await this.from(start, noLimit) : null;
      if (loaded === null || zxidOf(loaded) < loaded.base.endZxid) continue;
      reached = zxidOf(loaded);
      const { endZxid, timeMs } = loaded.base;
      const first = endZxid === 0n ? { zxid: this.files.logs[0]?.zxid ?? 0n, timeMs: loaded.firstMs } : null;
      const from = loaded.count === 0 ? reached : (first?.zxid ?? endZxid);
      const { notes, endsByDigest } = loaded;
      ranges.push({
        from,
        fromMs: first?.timeMs ?? timeMs,
        to: reached,
        toMs: loaded.timeMs,
        notes,
        endsByDigest,
        doubts: doubtsOf(loaded).filter((note) => !isUnconfirmed(note)),
      });
    }
    const hint = this.files.logs.length === 0 ? ' Other points need the transaction logs.' : '';
    const known =
      ranges.length > 0
        ? `It has ${ranges.map(rangeText).join(', and ')}.`
        : 'It has no exact state at any point.';
    const message = `${this.files.path} does not have the state at ${asked}. ${known}${hint}`;
    return new UnreachableError(message, ranges, [...this.skipped.values()]);
  }

  private result(loaded: Loaded, more: readonly SourceNote[]): LoadedSource {
    const { kind, logs } = this.files;
    const { database, file, endZxid } = loaded.base;
    const zxid = zxidOf(loaded);
    const notes = [...this.skipped.values(), ...more, ...loaded.notes];
    const drift = loaded.isExact ? database.drift() : null;
    const firstZxid = logs[0]?.zxid ?? 0n;
    if (file === null && loaded.count === 0 && this.skipped.size === 0)
      throw new SourceError(`${this.files.path} has no snapshot and no readable transaction.`);
    if (file === null && !isFirstEver(firstZxid) && drift !== 0n && loaded.beginsEmpty !== true)
      notes.push({ kind: 'missingStart', laterZxid: formatZxid(firstZxid) });
    if ((drift ?? 0n) !== 0n && !notes.some(isDamage)) notes.push({ kind: 'digestMismatch' });
    if (!loaded.isExact) notes.push({ kind: 'fuzzy', zxid: formatZxid(zxid) });
    if (logs.length === 0) notes.push({ kind: 'noLogs' });
    const { unknownCount: count } = database.tree.acls;
    if (count > 0) notes.push({ kind: 'unknownAcls', count });
    const doubts = doubtsOf(loaded);
    notes.push(...doubts.filter((note) => !isUnconfirmed(note)));
    const known = { kind, file: file && path.basename(file.path), at: knownTime(loaded.timeMs) };
    const facts = factsOf(database, { ...known, logs: logs.length, replayed: loaded.count }, notes);
    const { unverifiedSkips } = loaded;
    const newestZxid = endZxid > zxid ? endZxid : zxid;
    return { database, facts, newestZxid, unverifiedSkips, unconfirmed: doubts.find(isUnconfirmed) };
  }
}

/** For a caller that knows of transactions after those that can be loaded. */
export const unreachableEnd = (files: ServerFiles, options: LoadOptions): Promise<UnreachableError> =>
  new Loader(files, options).unreachable('its end');

export function loadServerFiles(files: ServerFiles, options: LoadOptions): Promise<LoadedSource> {
  const loader = new Loader(files, options);
  return options.at === undefined ? loader.latest() : loader.at(options.at);
}
