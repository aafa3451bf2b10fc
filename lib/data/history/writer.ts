import { chmodSync, mkdirSync } from 'node:fs';
import { formatSessionId } from '@/lib/protocol/session-id';
import { BlockDamage, imageOf, type BlockBody } from './block';
import { nextChangeId } from './change-ids';
import type { ChangeDraft, KeptDraft, StoredChange, StoredImage } from './changes';
import { LeaderClock } from './leader-clock';
import { Periods, watchedRoots, type Period } from './periods';
import { Segment } from './segment';
import { listSegments, removeSegment, segmentFile, setAside } from './segments';
import { thinned } from './thin';

/**
 * Writes the history: what was just recorded as it is, and after a minute thinned, packed and listed by its places. Whatever `flush` returned
 * from survives the end of the process, together with how far in the ensemble's history it reaches.
 */

export interface HistoryBounds {
  readonly days: number;
  readonly bytes: number;
}

/** Changes of a block that is packed: what is unpacked to find one of them. */
const blockChangesMax = 1_000;
const blockBytesMax = 1 << 20;
/** Of what is not packed yet. */
const openChangesMax = 16_384;
const openBytesMax = 8 << 20;
/** So many at once are packed at once, instead of being written twice. */
const burst = 4_096;
/** Fewer than these may wait longer than a minute. */
const worthPacking = 1_000;
const minuteMs = 60_000;
const openAgeMaxMs = 60 * minuteMs;
const dayMs = 24 * 60 * minuteMs;
/** A file is deleted as a whole, so that it must be a small part of what is kept. */
const segmentShare = 1 / 16;
/** While nothing changes, that it does not is written so often. */
const knownEveryMs = 5_000;

const bytesOf = ({ before, after, path }: ChangeDraft): number =>
  200 + path.length + (before?.data?.length ?? 0) + (after?.data?.length ?? 0);

/** What a file's own state has. */
const state = {
  /** When the file was made. */
  made: 'made',
  /** From when on the history has everything; missing before the recorder first had a tree. */
  began: 'began',
  position: 'position',
  /** Until when it is known that there were no other changes. */
  known: 'known',
  /** Changes behind this id are taken back unless their end was written. */
  tentative: 'tentative',
  /** The console's clock minus the leader's. */
  offset: 'offset',
} as const;

export class HistoryWriter {
  readonly clock: LeaderClock;
  /** Noted and not written. */
  private readonly periods = new Periods();
  /** While watches record. */
  private watch: Period | null;
  private segment: Segment;
  private lastId: number;
  /** Recorded and not written. */
  private pending: ChangeDraft[] = [];
  private pendingBytes = 0;
  /** Written and not packed, oldest first. */
  private open: KeptDraft[] = [];
  private openBytes = 0;
  private madeMs: number;
  private written: { position: bigint; knownMs: number } | null;
  private isTentative = false;
  /** Of earlier files, which change no more. */
  private readonly closed = new Map<string, { readonly bytes: number; readonly toMs: number }>();

  constructor(
    private readonly folder: string,
    private readonly bounds: HistoryBounds,
    private readonly nowMs: () => number = Date.now,
  ) {
    // It has values that ACLs hide.
    mkdirSync(folder, { recursive: true });
    chmodSync(folder, 0o700);
    const newest = newestReadable(folder);
    this.segment = newest?.segment ?? Segment.create(segmentFile(folder, 0), this.firstState());
    this.lastId = Math.max(this.segment.span()?.last ?? 0, newest?.first ?? 0);
    this.madeMs = Number(this.segment.state(state.made) ?? nowMs());
    const [position, known] = [state.position, state.known].map((name) => this.segment.state(name));
    this.written = position ? { position: BigInt(position), knownMs: Number(known ?? nowMs()) } : null;
    const offsetMs = Number(this.segment.state(state.offset) ?? 0);
    this.clock = new LeaderClock(offsetMs, Math.min(this.knownMs ?? 0, nowMs()), (one) => this.note(one));
    this.watch = this.segment.periods('watch').find(({ toMs }) => toMs === null) ?? null;
    if (this.segment.state(state.tentative) !== null) this.takeBack();
    this.setOpen(this.segment.openBlocks().flatMap((first) => readAgain(this.segment, first)));
  }

  private firstState(): Map<string, string> {
    return new Map([[state.made, String(this.nowMs())]]);
  }

  /** The transaction up to which the history has everything; null for a new one. */
  get position(): bigint | null {
    return this.written?.position ?? null;
  }

  /** The last moment of which everything is known; null for a new history. */
  get knownMs(): number | null {
    return this.written?.knownMs ?? null;
  }

  /** The newest id, by which readers know that there is more. */
  get newestId(): number {
    return this.lastId;
  }

  get isLarge(): boolean {
    return this.pending.length >= openChangesMax || this.pendingBytes >= openBytesMax;
  }

  add(change: ChangeDraft): void {
    this.pending.push(change);
    this.pendingBytes += bytesOf(change);
  }

  /** It is written with the next `flush`. */
  note(period: Period): void {
    this.periods.add(period);
  }

  /** The subtrees that watches record; null where a leader is followed. */
  get watched(): readonly string[] | null {
    return this.watch && watchedRoots(this.watch);
  }

  setWatched(roots: readonly string[] | null, fromMs: number): void {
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

  /** `position` is the last transaction whose changes were added, and there were no others until `untilMs`. */
  flush(position: bigint, untilMs = this.nowMs()): void {
    const { written } = this;
    const knownMs = Math.max(untilMs, written?.knownMs ?? 0);
    const isNew =
      this.pending.length + this.periods.size > 0 || position !== written?.position || this.isTentative;
    if (!isNew && knownMs - written!.knownMs < knownEveryMs) return;
    this.segment.together(() => {
      if (this.segment.state(state.began) === null) this.segment.setState(state.began, String(this.nowMs()));
      this.segment.setState(state.position, String(position));
      this.segment.setState(state.known, String(knownMs));
      this.segment.setState(state.offset, String(this.clock.offsetMs));
      if (this.isTentative) this.segment.dropState(state.tentative);
      this.segment.addPeriods(this.periods.take());
      this.write();
    });
    this.isTentative = false;
    this.written = { position, knownMs };
  }

  /** What is added from now on counts only once `flush` returned. */
  beginTentative(): void {
    this.segment.together(() => {
      this.write();
      this.pack(Infinity);
      this.segment.setState(state.tentative, String(this.lastId));
    });
    this.isTentative = true;
  }

  /** Writes what was added so far, for want of memory. */
  spill(): void {
    this.segment.together(() => this.write());
  }

  /** What was added since `beginTentative` never was. */
  takeBack(): void {
    this.pending = [];
    this.pendingBytes = 0;
    this.setOpen([]);
    const from = this.segment.state(state.tentative);
    this.segment.together(() => {
      if (from !== null) this.segment.dropAfter(Number(from));
      this.segment.dropState(state.tentative);
    });
    this.isTentative = false;
  }

  private write(): void {
    const added = this.pending.map((change) => this.identified(change));
    const bytes = this.pendingBytes;
    this.pending = [];
    this.pendingBytes = 0;
    if (added.length === 0) return;
    this.open.push(...added);
    this.openBytes += bytes;
    const isFull = this.open.length > openChangesMax || this.openBytes > openBytesMax;
    if (isFull || added.length >= burst) this.makeRoom();
    else this.segment.add(added, true);
  }

  /** Where a few paths are written all the time, leaving out most of it is enough. */
  private makeRoom(): void {
    this.setOpen(this.thinned(this.open));
    if (this.open.length > worthPacking || this.openBytes > openBytesMax / 2) return this.pack(Infinity);
    this.segment.dropOpen();
    this.segment.add(this.open, true);
  }

  private thinned(changes: readonly KeptDraft[]): readonly KeptDraft[] {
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

  private setOpen(changes: readonly KeptDraft[]): void {
    this.open = [...changes];
    this.openBytes = changes.reduce((sum, change) => sum + bytesOf(change), 0);
  }

  private identified(change: ChangeDraft): KeptDraft {
    const nowMs = this.nowMs();
    // A clock that was set back must not put later changes into the future.
    this.lastId = nextChangeId(this.lastId, Math.min(change.atMs, nowMs), 'recorder');
    const { kind, path, atMs, zxid, session, sinceMs, before, after, thinned: count = 0 } = change;
    return { id: this.lastId, kind, path, atMs, zxid, session, sinceMs, before, after, thinned: count };
  }

  /** Once in a while: packs whole minutes, begins a new file, and deletes what is too old or too much. */
  tidy(): void {
    if (this.isTentative) return;
    const nowMs = this.nowMs();
    const oldest = this.open[0]?.atMs ?? nowMs;
    const minute = Math.floor(nowMs / minuteMs) * minuteMs;
    const isDue = this.open.length >= worthPacking ? oldest < minute : oldest < nowMs - openAgeMaxMs;
    if (isDue) this.segment.together(() => this.pack(minute));
    if (nowMs - this.madeMs > dayMs || this.segment.bytes > this.bounds.bytes * segmentShare) this.turn();
    this.forget(nowMs);
  }

  /** What was recorded before `untilMs`, in place of the open blocks. */
  private pack(untilMs: number): void {
    const later = this.open.findIndex(({ atMs }) => atMs >= untilMs);
    const ripe = later < 0 ? this.open : this.open.slice(0, later);
    this.setOpen(later < 0 ? [] : this.open.slice(later));
    this.segment.dropOpen();
    for (const block of inBlocks(this.thinned(ripe))) this.segment.add(block, false);
    if (this.open.length > 0) this.segment.add(this.open, true);
  }

  private turn(): void {
    const { written } = this;
    if (written === null || this.segment.span() === null) return;
    this.segment.together(() => this.pack(Infinity));
    const lastMs = this.segment.span()?.toMs ?? 0;
    this.segment.finish();
    this.madeMs = this.nowMs();
    this.lastId = nextChangeId(this.lastId, 0, 'recorder');
    const first = this.firstState()
      .set(state.began, String(Math.max(this.madeMs, lastMs + 1)))
      .set(state.offset, String(this.clock.offsetMs))
      .set(state.position, String(written.position))
      .set(state.known, String(written.knownMs));
    this.segment = Segment.create(
      segmentFile(this.folder, this.lastId),
      first,
      this.watch === null ? [] : [this.watch],
    );
  }

  private forget(nowMs: number): void {
    const files = listSegments(this.folder).filter(({ file }) => file !== this.segment.file);
    let bytes = files.reduce((sum, { file }) => sum + this.closedFile(file).bytes, this.segment.bytes);
    for (const { file } of files) {
      const one = this.closedFile(file);
      if (bytes <= this.bounds.bytes && one.toMs >= nowMs - this.bounds.days * dayMs) return;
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

const damageCodes: readonly unknown[] = ['SQLITE_CORRUPT', 'SQLITE_NOTADB'];

/** One that SQLite cannot read is set aside: the history goes on from the one before, with a gap. */
function newestReadable(folder: string): { readonly segment: Segment; readonly first: number } | null {
  for (const { file, first } of listSegments(folder).reverse()) {
    try {
      const segment = new Segment(file);
      if (segment.state(state.made) !== null) return { segment, first };
      // A reader made it while the writer deleted it.
      segment.close();
      removeSegment(file);
    } catch (error) {
      if (!damageCodes.includes((error as { code?: unknown }).code)) throw error;
      setAside(file);
    }
  }
  return null;
}

function* inBlocks(changes: readonly KeptDraft[]): Generator<KeptDraft[]> {
  let block: KeptDraft[] = [];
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

/** Changes that an earlier process wrote and did not pack; none where they are damaged. */
function readAgain(segment: Segment, first: number): KeptDraft[] {
  const found = segment.blockWith(first);
  if (found === null) return [];
  try {
    return found.changes.map((change) => draftOf(change, found.body));
  } catch (error) {
    if (error instanceof BlockDamage) return [];
    throw error;
  }
}

function draftOf(change: StoredChange, body: BlockBody): KeptDraft {
  const image = (stored: StoredImage | null) => stored && imageOf(stored, body);
  return {
    ...change,
    before: change.before === undefined ? undefined : image(change.before),
    after: image(change.after),
  };
}
