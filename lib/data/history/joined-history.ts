import path from 'node:path';
import { isWithin } from '@/lib/protocol/path';
import { isIdOf, timeOfId } from './change-ids';
import type { MemoryValues } from './memory-values';
import { watchedRoots, type Period, type PeriodKind } from './periods';
import { HistoryReader, type FoundChanges, type HistoryQuery, type ReadChange } from './reader';
import { isReportedIn, readShifts, shiftsName, writeShifts, type Shift } from './shifts';

/**
 * Reads the recorder's history and that of users' watches as one. Neither writes to the other's files. A change that both
 * have is given once, in one of two ways:
 *
 * - A search with `roots` or `after` gives what watches have reported. Nothing is ever added below `newestId`, so the
 *   changes that a recorder fetches later for a shift are left out.
 * - Any other search gives all that the recorder has. The watches only fill the times and paths that it lacks.
 */

export const watchesFolderName = 'watched';

export type History = Pick<HistoryReader, 'find' | 'get' | 'periods'>;

type Batches = Generator<FoundChanges>;

const batchOf = (changes: ReadChange[], from: number, isDamaged = false): FoundChanges =>
  Object.assign(changes, { from, isDamaged });

/** Merges by id. A batch of one side is held back until the other side was searched as far. */
function* merged(sides: readonly { batches: Batches; keeps: (change: ReadChange) => boolean }[]): Batches {
  const heads = sides.map((side) => ({
    ...side,
    from: Infinity,
    held: [] as ReadChange[],
    isDamaged: false,
  }));
  for (let reached = Infinity; ;) {
    for (const head of heads.filter(({ from }) => from >= reached)) {
      const { done, value } = head.batches.next() as IteratorResult<FoundChanges, undefined>;
      head.from = done === true ? -1 : Math.min(value.from, reached);
      head.held = value?.filter(head.keeps) ?? [];
      head.isDamaged = value?.isDamaged ?? false;
    }
    reached = Math.max(...heads.map(({ from }) => from));
    if (reached < 0) return;
    const due = heads.flatMap(({ held }) => held.filter(({ id }) => id >= reached));
    for (const head of heads) head.held = head.held.filter(({ id }) => id < reached);
    const isDamaged = heads.some((head) => head.isDamaged && head.from === reached);
    due.sort((one, other) => other.id - one.id);
    if (due.length > 0 || !isDamaged) yield batchOf(due, reached);
    if (isDamaged) yield batchOf([], reached, true);
  }
}

export class JoinedHistory {
  readonly recorder: HistoryReader;
  readonly watches: HistoryReader;
  /** Whether the recorder has caught up, so that it has or is about to have every change that it covers. */
  isRecorderCaughtUp = false;
  /** Keeps `newestId` here while a shift ends, because both histories then get changes out of order. */
  heldId: number | null = null;
  private readonly file: string;
  private shifts: readonly Shift[] = [];

  constructor(folder: string, memory?: MemoryValues) {
    this.recorder = new HistoryReader(path.join(folder, 'changes'), memory);
    this.watches = new HistoryReader(path.join(folder, watchesFolderName, 'changes'), memory);
    this.file = path.join(folder, watchesFolderName, shiftsName);
    this.reload();
  }

  /** Call this after files were moved or deleted. */
  reload(): void {
    this.shifts = readShifts(this.file);
    for (const reader of [this.recorder, this.watches]) reader.closeDeleted();
  }

  /** The shift that has not ended, if any. */
  get shift(): Shift | null {
    return this.shifts.find(({ end }) => end === null) ?? null;
  }

  /** Begins or ends a shift. Those whose changes have expired are forgotten. */
  setShift(shift: Shift): void {
    const sinceMs = this.watches.sinceMs ?? 0;
    this.keepShifts([...this.shifts.filter(({ end }) => end && timeOfId(end.lastId) >= sinceMs), shift]);
  }

  /** A shift that ended while the clock was ahead would hide the recorder's changes until that time. */
  dropShiftsAfter(ms: number): void {
    const kept = this.shifts.map((one) =>
      one.end !== null && timeOfId(one.end.upTo) > ms ? { after: 0, end: { ...one.end, upTo: 0 } } : one,
    );
    if (kept.some((one, index) => one !== this.shifts[index])) this.keepShifts(kept);
  }

  private keepShifts(shifts: readonly Shift[]): void {
    writeShifts(this.file, shifts);
    this.shifts = shifts;
  }

  /** The times that the recorder's history spans. */
  private get recorded(): { readonly fromMs: number; readonly toMs: number } {
    const { sinceMs, end } = this.recorder;
    if (sinceMs === null) return { fromMs: Infinity, toMs: Infinity };
    const takenOverMs = timeOfId(this.shifts.findLast((one) => one.end !== null)?.end?.upTo ?? 0);
    return {
      fromMs: sinceMs,
      toMs: this.isRecorderCaughtUp ? Infinity : Math.max(end?.knownMs ?? 0, takenOverMs),
    };
  }

  /** Returns a test for the changes of the watches that the recorder lacks. */
  private lackedByRecorder(): (change: ReadChange) => boolean {
    const { fromMs, toMs } = this.recorded;
    let holes: { gaps: ReadChange[]; periods: Period[] } | undefined;
    return ({ kind, path: changed, atMs }) => {
      if (atMs < fromMs || atMs > toMs) return true;
      if (kind === 'gap') return false;
      holes ??= { gaps: this.recorder.uncomparedGaps(), periods: this.recorder.periods('watch') };
      const isOutside = (one: Period): boolean =>
        (one.fromMs ?? 0) <= atMs &&
        atMs < (one.toMs ?? Infinity) &&
        !watchedRoots(one).some((root) => isWithin(changed, root));
      return (
        holes.gaps.some((gap) => gap.sinceMs! < atMs && atMs <= gap.atMs) || holes.periods.some(isOutside)
      );
    };
  }

  /** See `HistoryReader.find`. */
  find(query: HistoryQuery): Batches {
    const { shifts, recorder, watches } = this;
    if (shifts.length === 0) return recorder.find(query);
    const isReported = query.roots !== undefined || query.after !== undefined;
    return merged([
      {
        batches: recorder.find(query),
        keeps: (change) => !isReported || !shifts.some((shift) => isReportedIn(shift, change)),
      },
      { batches: watches.find(query), keeps: isReported ? () => true : this.lackedByRecorder() },
    ]);
  }

  /** Gives a change that both histories have twice, and leaves out none. */
  findInBoth(query: HistoryQuery): Batches {
    if (this.shifts.length === 0) return this.recorder.find(query);
    return merged(
      [this.recorder, this.watches].map((one) => ({ batches: one.find(query), keeps: () => true })),
    );
  }

  get(id: number): ReadChange | null {
    const [first, second] = this.byLikelihood(id);
    return first.get(id) ?? second.get(id);
  }

  wasThinned(id: number): boolean {
    return this.get(id) === null && this.byLikelihood(id)[0].wasThinned(id);
  }

  /** Earlier releases gave both kinds of ids to either history. */
  private byLikelihood(id: number): readonly [HistoryReader, HistoryReader] {
    const isWatched = isIdOf(id, 'watches') && id > (this.shifts[0]?.after ?? Infinity);
    return isWatched ? [this.watches, this.recorder] : [this.recorder, this.watches];
  }

  /** The id of the newest change that watches can report, or 0. Later ones have higher ids. */
  get newestId(): number {
    if (this.shifts.length === 0) return this.recorder.newestId;
    const recorded = Math.min(this.recorder.newestId, this.shift?.after ?? Infinity);
    return this.heldId ?? Math.max(recorded, this.watches.newestId);
  }

  hasExpiredAfter(id: number): boolean {
    const isOfRecorder = id < (this.shift?.after ?? Infinity);
    return (isOfRecorder && this.recorder.hasExpiredAfter(id)) || this.watches.hasExpiredAfter(id);
  }

  /** The periods of the watches count only before and after the recorder's history. */
  periods(kind: PeriodKind, keys?: readonly string[]): Period[] {
    const own = this.recorder.periods(kind, keys);
    if (this.shifts.length === 0) return own;
    const { fromMs, toMs } = this.recorded;
    const outside = this.watches.periods(kind, keys).flatMap((one) => {
      const from = one.fromMs ?? 0;
      const to = one.toMs ?? Infinity;
      const before =
        from < fromMs ? [to < fromMs || fromMs === Infinity ? one : { ...one, toMs: fromMs - 1 }] : [];
      const isAfter = this.shift !== null && to > toMs;
      return isAfter ? [...before, { ...one, fromMs: Math.max(from, toMs + 1) }] : before;
    });
    return [...own, ...outside];
  }

  get sinceMs(): number | null {
    return this.recorder.sinceMs ?? this.watches.sinceMs;
  }

  get position(): bigint | null {
    return this.recorder.position ?? this.watches.position;
  }

  get end(): HistoryReader['end'] {
    return this.recorder.end ?? this.watches.end;
  }

  /** Describes the recorder's history if there is one, because its limits do not include the watches. */
  kept(): ReturnType<HistoryReader['kept']> {
    return this.recorder.kept() ?? this.watches.kept();
  }

  get exists(): boolean {
    return this.recorder.exists || this.watches.exists;
  }

  close(): void {
    for (const reader of [this.recorder, this.watches]) reader.close();
  }
}
