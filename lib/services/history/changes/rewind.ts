import { pastOf, type Doubt, type Past } from '@/lib/api/certainty';
import type { Stat } from '@/lib/protocol/data';
import { isEphemeral } from '@/lib/protocol/owners';
import type { StoredChange, StoredImage } from '@/lib/data/history/changes';
import type { Coverage } from '../recorder/coverage';

/**
 * Computes the earlier state of znodes and its certainty, for point-in-time reads, comparisons and undo. It works
 * backwards from the current state, so that no old tree has to be stored. Pure.
 */

/** The minimum that identifies a state of a znode. It is kept small, because there may be very many. */
export interface StateMarks extends Pick<Stat, 'czxid' | 'version' | 'aversion'> {
  readonly isEphemeral: boolean;
}

/** The net effect of the changes on one znode. */
export interface ChangeTrail {
  /** The id of the change that produced `after`. */
  readonly newest: number;
  readonly after: StateMarks | null;
  /** The id of the change that started from `before`. */
  readonly oldest: number;
  readonly before: StateMarks | null;
  /** Somebody else changed the znode in between, so older changes are not reverted. */
  readonly isCut: boolean;
  /** Somebody else deleted the znode again after these changes had deleted it. */
  readonly isOvertaken: boolean;
}

interface MutableTrail extends Omit<{ -readonly [Key in keyof ChangeTrail]: ChangeTrail[Key] }, 'before'> {
  /** Undefined if it is not known. */
  before: StateMarks | null | undefined;
  /** These describe the oldest change. */
  session: bigint;
  thinned: number;
  sinceMs: number | null;
  doubts: readonly Doubt[];
  /** The caller has seen the tree after the newest change. */
  isSettled: boolean;
}

export interface RewindOptions {
  readonly coverage: Coverage;
  /** Changes from this time on are reverted. Null if they are not selected by time. */
  readonly fromMs: number | null;
  /** The caller checks itself whether znodes were recorded after this time. */
  readonly coveredUntilMs?: number;
  /** The other criterion by which changes are selected. */
  readonly chosenBy?: 'kind' | 'session' | 'transaction';
  /** Znodes that were created and deleted again up to this transaction are forgotten. */
  readonly settledZxid: bigint;
}

const none: readonly Doubt[] = [];

function marksOf(image: StoredImage | null): StateMarks | null {
  if (image === null) return null;
  const { czxid, version, aversion, ephemeralOwner } = image.stat;
  return { czxid, version, aversion, isEphemeral: isEphemeral(ephemeralOwner) };
}

export class Rewind {
  private readonly trails = new Map<string, MutableTrail>();
  /** Znodes with a change that may have been before or after the point in time. */
  private readonly near = new Map<string, Doubt>();
  /** Znodes that watches could no longer read, so their later changes are unknown. */
  private readonly closed = new Set<string>();
  private readonly marginMs: number;
  /** Part of the history that may contain some of these changes is unreadable. */
  isDamaged = false;

  constructor(private readonly options: RewindOptions) {
    this.marginMs = options.fromMs === null ? 0 : options.coverage.marginAt(options.fromMs);
  }

  /** All changes from this time on must be passed to `takeAway`. */
  get readsFromMs(): number {
    return (this.options.fromMs ?? 0) - this.marginMs;
  }

  get size(): number {
    return this.trails.size;
  }

  isAfter({ atMs }: StoredChange): boolean {
    return atMs >= (this.options.fromMs ?? 0);
  }

  /** Returns why it is uncertain whether a change was before or after the point in time. */
  timeDoubt({ kind, atMs, sinceMs }: StoredChange): Doubt | null {
    const { fromMs, coverage } = this.options;
    if (fromMs === null) return null;
    const earliest = sinceMs ?? atMs;
    if (earliest < fromMs && fromMs <= atMs)
      return !coverage.isWatchedAt(atMs) ? 'gap' : kind === 'acl' ? 'acl' : 'watch';
    const { marginMs } = this;
    return marginMs > 0 && earliest - marginMs <= fromMs && fromMs <= atMs + marginMs ? 'clocks' : null;
  }

  /** Returns why the znode's previous state may differ from this change's `before`. */
  private doubtsBefore(change: StoredChange): readonly Doubt[] {
    const { thinned, sinceMs, atMs, before, after } = change;
    const { coverage, chosenBy } = this.options;
    if (thinned > 0 && sinceMs === null && chosenBy !== 'transaction') return ['thinned'];
    return before && before.stat.aversion !== after?.stat.aversion && coverage.isWatchedAt(atMs)
      ? ['acl']
      : none;
  }

  /** Reverts a change. Changes must be passed newest first. */
  takeAway(change: StoredChange): void {
    const { id, path, kind, zxid, session, thinned, sinceMs } = change;
    if (kind === 'gap') return;
    const doubt = this.timeDoubt(change);
    if (doubt !== null && (doubt !== 'acl' || !this.near.has(path))) this.near.set(path, doubt);
    if (!this.isAfter(change)) return;
    if (kind === 'acl' && change.after === null) this.closed.add(path);
    const after = marksOf(change.after);
    const known = this.trails.get(path);
    if (known !== undefined && this.isMisplaced(change, known)) {
      if (known.newest === known.oldest) Object.assign(known, { newest: id, after });
      return;
    }
    if (known !== undefined && (known.isCut ||= !this.follows(known, change))) return;
    const isSettled = zxid !== 0n && zxid <= this.options.settledZxid;
    const trail = Object.assign(known ?? { newest: id, after, isSettled, isCut: false, isOvertaken: false }, {
      oldest: id,
      session,
      thinned,
      sinceMs,
      doubts: this.doubtsBefore(change),
      before: change.before && marksOf(change.before),
    });
    const isGone = trail.before === null && trail.after === null;
    if (isGone && trail.isSettled && trail.doubts.length === 0) this.trails.delete(path);
    else this.trails.set(path, trail);
  }

  /** Earlier releases stored a znode that was replaced during a gap as created first, and deleted afterwards. */
  private isMisplaced({ kind, sinceMs, after }: StoredChange, trail: MutableTrail): boolean {
    if (kind !== 'create' || sinceMs === null || sinceMs !== trail.sinceMs || !trail.before) return false;
    return after !== null && after.stat.czxid > trail.before.czxid;
  }

  /** Whether only selected changes were made between this one and the trail. */
  private follows({ before, session, thinned, sinceMs }: MutableTrail, change: StoredChange): boolean {
    const { chosenBy } = this.options;
    const left = change.after?.stat ?? null;
    if (chosenBy === undefined) return true;
    if (!before || left === null) return before === left;
    const areChosen = sinceMs === null && (chosenBy === 'kind' || session === change.session);
    const version = before.version - (areChosen ? thinned : 0);
    return before.czxid === left.czxid && before.aversion === left.aversion && version === left.version;
  }

  /** Records a deletion that was not selected. Unlike other foreign changes, it does not show in versions. */
  deletedByOther({ id, path }: StoredChange): void {
    const trail = this.trails.get(path);
    if (trail !== undefined && id > trail.oldest && (trail.after === null || id < trail.newest))
      trail.isOvertaken = true;
  }

  /** The state is null if the znode is unchanged. */
  at(path: string): Past<ChangeTrail | null> {
    const { coverage, fromMs, coveredUntilMs } = this.options;
    if (coverage.of(path, fromMs, coveredUntilMs) !== 'all')
      return { level: 'unknown', reasons: ['notWatched'] };
    const trail = this.trails.get(path) ?? null;
    if (this.closed.has(path) || (trail !== null && trail.before === undefined))
      return { level: 'unknown', reasons: ['gap'] };
    const doubts = [...(trail?.doubts ?? none)];
    if (this.near.has(path)) doubts.push(this.near.get(path)!);
    if (this.isDamaged) doubts.push('damaged');
    return pastOf(trail as ChangeTrail | null, doubts);
  }

  /** Yields the paths of znodes that were different, or may have been. */
  *paths(): Generator<string> {
    yield* this.trails.keys();
    for (const path of this.near.keys()) if (!this.trails.has(path)) yield path;
  }
}

/** Whether at least the existence and the value of the znode are certain. */
export const isValueKnown = ({ level, reasons }: Past<unknown>): boolean =>
  level !== 'unknown' && reasons.every((reason) => reason === 'acl');
