import { chmodSync, mkdirSync } from 'node:fs';
import { dayMs, minuteMs } from '@/lib/base/duration';
import { futureAfter, isInFuture } from '@/lib/base/clock-history';
import { formatSessionId } from '@/lib/protocol/session-id';
import { isDamageCode } from '@/lib/store/sqlite/integrity';
import { firstIdAt, nextChangeId, type IdMaker } from './change-ids';
import type { ChangeDraft, DraftWithId } from './changes';
import { correctedChange, correctedPeriods, takeFutureChanges } from './future-changes';
import { LeaderClock } from './leader-clock';
import { Periods, watchedRoots, type Period } from './periods';
import { Segment } from './segment';
import { listSegments, removeSegment, segmentFile, setAside } from './segments';
import { thinned } from './thin';

/**
 * Writes the history. New changes are written as they are; after a minute they are thinned, compressed and indexed.
 * Once `flush` returns, the changes and the position (zxid) survive the end of the process.
 */

export interface HistoryBounds {
  readonly days: number;
  readonly bytes: number;
  /** Turns off the thinning of busy znodes. */
  readonly keepsEveryWrite?: boolean;
}

/**
 * The limits of a packed block, which must be inflated whole to read one change. If a block is damaged, all its changes
 * are lost.
 */
const blockChangesMax = 1_000;
const blockBytesMax = 1 << 20;
/** The limits on changes that are not packed yet. */
const openChangesMax = 16_384;
const openBytesMax = 8 << 20;
/** A batch of this size is packed immediately, to avoid writing it twice. */
const burst = 4_096;
/** Fewer changes than this may stay unpacked for longer than a minute. */
const worthPacking = 1_000;
const openAgeMaxMs = 60 * minuteMs;
/** Files are deleted whole, so each must be a small share of the size limit. */
const segmentShare = 1 / 16;
/** How often the `known` time is written while nothing changes. */
const knownEveryMs = 5_000;

const bytesOf = ({ before, after, path }: ChangeDraft): number =>
  200 + path.length + (before?.data?.length ?? 0) + (after?.data?.length ?? 0);

/** The keys of a file's `state` table. */
const state = {
  /** When the file was created. */
  made: 'made',
  /** The time from which the history is complete. Missing until the recorder first has a tree. */
  began: 'began',
  position: 'position',
  /** The time up to which the history is known to be complete. */
  known: 'known',
  /** Changes after this id are rolled back, unless a flush commits them. */
  tentative: 'tentative',
  /** The time up to which the history was complete before the clock last jumped ahead. */
  beforeJump: 'beforeJump',
  /** The console's clock minus the leader's. */
  offset: 'offset',
} as const;

export class HistoryWriter {
  readonly clock: LeaderClock;
  private readonly periods = new Periods();
  /** The open `watch` period, while changes are recorded with watches. */
  private watch: Period | null;
  private segment: Segment;
  private lastId: number;
  private pending: ChangeDraft[] = [];
  private pendingBytes = 0;
  /** Changes that are written but not packed, oldest first. */
  private open: DraftWithId[] = [];
  private openBytes = 0;
  private createdMs: number;
  private written: { position: bigint; knownMs: number } | null;
  private isTentative = false;
  /** Too many changes were recorded with a wrong clock to correct them. */
  private keepsFutureIds = false;
  /** The cached size and end time of earlier files, which no longer change. */
  private readonly closed = new Map<string, { readonly bytes: number; readonly toMs: number }>();

  constructor(
    private readonly folder: string,
    /** A change applies at the next `maintain`. */
    public bounds: HistoryBounds,
    private readonly nowMs: () => number = Date.now,
    /** See `ClockHistory`. Without it, the clock is trusted. */
    private readonly settledMs: () => number = () => Infinity,
    private readonly maker: IdMaker = 'recorder',
  ) {
    // The history contains values that ACLs protect.
    mkdirSync(folder, { recursive: true });
    chmodSync(folder, 0o700);
    const newest = newestReadable(folder);
    this.segment = newest?.segment ?? Segment.create(segmentFile(folder, 0), this.firstState());
    this.lastId = Math.max(this.segment.span()?.last ?? 0, newest?.first ?? 0);
    this.createdMs = Number(this.segment.state(state.made) ?? nowMs());
    const [position, known] = [state.position, state.known].map((name) => this.segment.state(name));
    this.written = position ? { position: BigInt(position), knownMs: Number(known ?? nowMs()) } : null;
    const offsetMs = Number(this.segment.state(state.offset) ?? 0);
    this.clock = new LeaderClock(offsetMs, Math.min(this.knownMs ?? 0, nowMs()), (one) => this.note(one));
    this.watch = this.segment.periods('watch').find(({ toMs }) => toMs === null) ?? null;
    if (this.segment.state(state.tentative) !== null) this.rollBack();
    this.setOpen(this.segment.openBlocks().flatMap((first) => this.segment.drafts(first)));
  }

  private firstState(): Map<string, string> {
    return new Map([[state.made, String(this.nowMs())]]);
  }

  /** The transaction up to which the history is complete, or null for a new history. */
  get position(): bigint | null {
    return this.written?.position ?? null;
  }

  /** The time up to which the history is complete, or null for a new history. */
  get knownMs(): number | null {
    return this.written?.knownMs ?? null;
  }

  get newestId(): number {
    return this.lastId;
  }

  /** Gives all further changes higher ids than this one. */
  continueAfter(id: number): void {
    this.lastId = Math.max(this.lastId, id);
  }

  get isLarge(): boolean {
    return this.pending.length >= openChangesMax || this.pendingBytes >= openBytesMax;
  }

  add(change: ChangeDraft): void {
    this.pending.push(change);
    this.pendingBytes += bytesOf(change);
  }

  /** Queues a period for the next `flush`. */
  note(period: Period): void {
    this.periods.add(period);
  }

  /** The subtrees that are recorded with watches, or null if the recorder follows a leader. */
  get watched(): readonly string[] | null {
    return this.watch && watchedRoots(this.watch);
  }

  setWatched(roots: readonly string[] | null, atMs: number): void {
    // Periods with the same start would be merged.
    const fromMs = Math.max(atMs, (this.watch?.fromMs ?? -1) + 1);
    if (this.watch !== null) this.note({ ...this.watch, toMs: fromMs });
    this.watch = roots && {
      kind: 'watch',
      key: String(fromMs),
      fromMs,
      toMs: null,
      detail: roots.join('\n'),
    };
    if (this.watch !== null) this.note(this.watch);
  }

  /** `position` is the last transaction whose changes were added. The history is complete up to `untilMs`. */
  flush(position: bigint, untilMs = this.nowMs()): void {
    const { written } = this;
    const knownMs = Math.max(untilMs, written?.knownMs ?? 0);
    const isNew =
      this.pending.length + this.periods.size > 0 || position !== written?.position || this.isTentative;
    if (!isNew && knownMs - written!.knownMs < knownEveryMs) return;
    this.segment.inTransaction(() => {
      if (this.segment.state(state.began) === null) this.segment.setState(state.began, String(this.nowMs()));
      this.segment.setState(state.position, String(position));
      this.segment.setState(state.known, String(knownMs));
      if (written !== null && isInFuture(knownMs, written.knownMs))
        this.segment.setState(state.beforeJump, String(written.knownMs));
      this.segment.setState(state.offset, String(this.clock.offsetMs));
      if (this.isTentative) this.segment.dropState(state.tentative);
      this.segment.addPeriods(this.periods.take());
      this.write();
    });
    this.isTentative = false;
    this.written = { position, knownMs };
  }

  /** Changes added from now on are committed only by the next `flush`. */
  beginTentative(): void {
    this.segment.inTransaction(() => {
      this.write();
      this.pack(Infinity);
      this.segment.setState(state.tentative, String(this.lastId));
    });
    this.isTentative = true;
  }

  /** Writes the pending changes to free memory. */
  spill(): void {
    this.segment.inTransaction(() => this.write());
  }

  /** Discards the changes that were added since `beginTentative`. */
  rollBack(): void {
    this.pending = [];
    this.pendingBytes = 0;
    this.setOpen([]);
    const from = this.segment.state(state.tentative);
    this.segment.inTransaction(() => {
      if (from !== null) this.segment.dropAfter(Number(from));
      this.segment.dropState(state.tentative);
    });
    this.isTentative = false;
  }

  private write(): void {
    const added = this.pending.map((change) => this.assignId(change));
    const bytes = this.pendingBytes;
    this.pending = [];
    this.pendingBytes = 0;
    if (added.length === 0) return;
    for (const change of added) this.open.push(change);
    this.openBytes += bytes;
    const isFull = this.open.length > openChangesMax || this.openBytes > openBytesMax;
    if (isFull || added.length >= burst) this.compact();
    else this.segment.add(added, true);
  }

  /** If only a few paths are busy, thinning is enough. Otherwise the changes are packed. */
  private compact(): void {
    this.setOpen(this.thinned(this.open));
    if (this.open.length > worthPacking || this.openBytes > openBytesMax / 2) return this.pack(Infinity);
    this.segment.dropOpen();
    this.segment.add(this.open, true);
  }

  private thinned(changes: readonly DraftWithId[]): readonly DraftWithId[] {
    if (this.bounds.keepsEveryWrite === true) return changes;
    const times = new Map<bigint, { fromMs: number; toMs: number }>();
    const kept = thinned(changes, ({ session, atMs }) => {
      const known = times.get(session);
      if (known === undefined) times.set(session, { fromMs: atMs, toMs: atMs });
      else Object.assign(known, { fromMs: Math.min(known.fromMs, atMs), toMs: Math.max(known.toMs, atMs) });
    });
    this.segment.addPeriods(
      [...times].map(([id, time]) => ({ kind: 'thinned', key: formatSessionId(id), ...time, detail: null })),
    );
    return kept;
  }

  private setOpen(changes: readonly DraftWithId[]): void {
    this.open = [...changes];
    this.openBytes = changes.reduce((sum, change) => sum + bytesOf(change), 0);
  }

  private assignId(change: ChangeDraft): DraftWithId {
    const nowMs = this.nowMs();
    // A clock that was set back must not put later changes into the future.
    this.lastId = nextChangeId(this.lastId, Math.min(change.atMs, nowMs), this.maker);
    const { kind, path, atMs, zxid, session, sinceMs, before, after, thinned: count = 0 } = change;
    return { id: this.lastId, kind, path, atMs, zxid, session, sinceMs, before, after, thinned: count };
  }

  /**
   * After the clock was ahead, moves the changes of that time to the point at which it jumped, with a margin. Returns that point, or
   * null if the history is not ahead. Call it before `maintain`.
   */
  returnToPresent(): number | null {
    const { written } = this;
    const nowMs = this.nowMs();
    const limitMs = futureAfter(nowMs, this.settledMs());
    const isAhead =
      Math.max(written?.knownMs ?? 0, this.clock.lastMs, this.createdMs) > limitMs ||
      (!this.keepsFutureIds && this.lastId > firstIdAt(limitMs));
    if (!isAhead || written === null || this.isTentative) return null;
    const beforeJump = Number(this.segment.state(state.beforeJump) ?? nowMs);
    const found = takeFutureChanges(this.folder, this.segment, limitMs);
    this.keepsFutureIds = found === null;
    const segment = (this.segment = found?.segment ?? this.segment);
    this.closed.delete(segment.file);
    const changes = [...(found?.changes ?? []), ...this.pending];
    let fromMs = beforeJump > limitMs ? 0 : beforeJump;
    segment.inTransaction(() => {
      if (found !== null) {
        segment.dropAfter(found.lastId);
        this.lastId = Math.max(segment.span()?.last ?? 0, found.segmentFirst);
        this.setOpen(segment.openBlocks().flatMap((first) => segment.drafts(first)));
      }
      for (const atMs of [segment.span()?.toMs ?? 0, ...changes.map((one) => one.atMs)])
        if (atMs <= limitMs) fromMs = Math.max(fromMs, atMs);
      fromMs ||= nowMs;
      const correction = { limitMs, fromMs, nowMs };
      const periods = [
        ...(found?.periods ?? []),
        ...segment.takePeriodsAfter(limitMs),
        ...this.periods.take(),
      ];
      segment.addPeriods(correctedPeriods(periods, correction));
      const aheadMs = Math.max(segment.span()?.toMs ?? 0, nowMs) - fromMs;
      if (found === null || changes.some(({ atMs }) => atMs > limitMs))
        segment.addPeriods([
          { kind: 'clock', key: `jump ${nowMs}`, fromMs, toMs: fromMs, detail: String(aheadMs) },
        ]);
      this.pending = changes.map((change) => correctedChange(change, correction));
      this.write();
      for (const name of [state.made, state.began])
        if (Number(segment.state(name)) > limitMs) segment.setState(name, String(fromMs));
      segment.setState(state.position, String(written.position));
      segment.setState(state.known, String(fromMs));
    });
    this.createdMs = Number(segment.state(state.made));
    this.written = { ...written, knownMs: fromMs };
    this.clock.setBack(fromMs);
    return fromMs;
  }

  /** Periodic maintenance: packs completed minutes, rotates the file, and deletes files beyond the age or size limit. */
  maintain(): void {
    if (this.isTentative) return;
    const nowMs = this.nowMs();
    const oldest = this.open[0]?.atMs ?? nowMs;
    const minute = Math.floor(nowMs / minuteMs) * minuteMs;
    const isDue = this.open.length >= worthPacking ? oldest < minute : oldest < nowMs - openAgeMaxMs;
    if (isDue) this.segment.inTransaction(() => this.pack(minute));
    if (nowMs - this.createdMs > dayMs || this.segment.bytes > this.bounds.bytes * segmentShare)
      this.rotate();
    this.deleteOldFiles(Math.min(nowMs, this.settledMs()), futureAfter(nowMs, this.settledMs()));
  }

  /** Replaces the open blocks with packed ones for the changes before `untilMs`. */
  private pack(untilMs: number): void {
    const later = this.open.findIndex(({ atMs }) => atMs >= untilMs);
    const due = later < 0 ? this.open : this.open.slice(0, later);
    this.setOpen(later < 0 ? [] : this.open.slice(later));
    this.segment.dropOpen();
    for (const block of inBlocks(this.thinned(due))) this.segment.add(block, false);
    if (this.open.length > 0) this.segment.add(this.open, true);
  }

  private rotate(): void {
    const { written } = this;
    if (written === null || this.segment.span() === null) return;
    this.segment.inTransaction(() => this.pack(Infinity));
    const lastMs = this.segment.span()?.toMs ?? 0;
    const beforeJump = this.segment.state(state.beforeJump);
    this.segment.finish();
    this.createdMs = this.nowMs();
    this.lastId = nextChangeId(this.lastId, 0, this.maker);
    const first = this.firstState()
      .set(state.began, String(Math.max(this.createdMs, lastMs + 1)))
      .set(state.offset, String(this.clock.offsetMs))
      .set(state.position, String(written.position))
      .set(state.known, String(written.knownMs));
    if (beforeJump !== null) first.set(state.beforeJump, beforeJump);
    this.segment = Segment.create(
      segmentFile(this.folder, this.lastId),
      first,
      this.watch === null ? [] : [this.watch],
    );
  }

  /** A file that ends after `futureMs` expires with the next one. */
  private deleteOldFiles(nowMs: number, futureMs: number): void {
    const files = listSegments(this.folder).filter(({ file }) => file !== this.segment.file);
    let bytes = files.reduce((sum, { file }) => sum + this.closedFile(file).bytes, this.segment.bytes);
    const ends = files.map(({ file }) => this.closedFile(file).toMs);
    for (const [index, { file }] of files.entries()) {
      const one = this.closedFile(file);
      const endMs = ends.slice(index).find((toMs) => toMs <= futureMs) ?? Infinity;
      if (bytes <= this.bounds.bytes && endMs >= nowMs - this.bounds.days * dayMs) return;
      removeSegment(file);
      this.closed.delete(file);
      bytes -= one.bytes;
    }
  }

  private closedFile(file: string): { readonly bytes: number; readonly toMs: number } {
    const known = this.closed.get(file);
    if (known !== undefined) return known;
    const segment = new Segment(file);
    const found = { bytes: segment.bytes, toMs: segment.span()?.toMs ?? 0 };
    segment.close();
    this.closed.set(file, found);
    return found;
  }

  close(): void {
    this.segment.close();
  }
}

/** Sets corrupt files aside. The history then continues from the previous file, with a gap. */
function newestReadable(folder: string): { readonly segment: Segment; readonly first: number } | null {
  for (const { file, first } of listSegments(folder).reverse()) {
    try {
      const segment = new Segment(file);
      if (segment.state(state.made) !== null) return { segment, first };
      // A reader recreated the file while the writer was deleting it.
      segment.close();
      removeSegment(file);
    } catch (error) {
      if (!isDamageCode((error as { code?: unknown }).code)) throw error;
      setAside(file);
    }
  }
  return null;
}

function* inBlocks(changes: readonly DraftWithId[]): Generator<DraftWithId[]> {
  let block: DraftWithId[] = [];
  let bytes = 0;
  for (const change of changes) {
    block.push(change);
    bytes += bytesOf(change);
    if (block.length < blockChangesMax && bytes < blockBytesMax) continue;
    yield block;
    block = [];
    bytes = 0;
  }
  if (block.length > 0) yield block;
}
