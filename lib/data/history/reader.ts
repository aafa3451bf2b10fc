import { existsSync } from 'node:fs';
import { isDescendant, isWithin, parentPath } from '@/lib/protocol/path';
import { DamagedBlockError, imageOf } from './block';
import { idStep } from './change-ids';
import {
  recordedKinds,
  type ZnodeImage,
  type RecordedKind,
  type StoredChange,
  type StoredImage,
} from './changes';
import { lacksValue, type MemoryValues } from './memory-values';
import { Periods, type Period, type PeriodKind } from './periods';
import { descendantLookupKey, childrenLookupKey, ownLookupKey, sessionLookupKey } from './lookup-keys';
import { kindsMask, Segment, type WholeBlock } from './segment';
import { listSegments } from './segments';

/**
 * Reads a history while it is being written. Results come block by block, newest first, so that the caller can yield to
 * other work and stop early.
 */

/** A znode with its descendants down to a depth: 0, 1 or Infinity. */
export interface HistoryRoot {
  readonly path: string;
  readonly depth: number;
  /** Patterns of the subtrees that watches need not read. A search of the history does not leave them out. */
  readonly ignored?: readonly string[];
}

export const reaches = ({ path: root, depth }: HistoryRoot, path: string): boolean =>
  path === root || (depth > 1 ? isDescendant(path, root) : depth === 1 && parentPath(path) === root);

export interface HistoryQuery {
  /** An absolute path, without any chroot. */
  readonly path?: string;
  /** Selects changes of the path itself (default), of its whole subtree, or of its child list. */
  readonly scope?: 'own' | 'below' | 'children';
  /** Instead of `path`: selects changes of these znodes and of their child lists. */
  readonly znodes?: ReadonlySet<string>;
  /** Instead of `path`: selects the changes within these, and those of `/`, where gaps are. It may select more. */
  readonly roots?: readonly HistoryRoot[];
  readonly sessions?: readonly bigint[];
  readonly kinds?: readonly RecordedKind[];
  readonly fromMs?: number;
  /** Exclusive. */
  readonly untilMs?: number;
  /** Only changes with lower ids. */
  readonly before?: number;
  /** Only changes with higher ids. */
  readonly after?: number;
}

export interface ReadChange extends StoredChange {
  readonly images: () => Images;
}

/** An image is null if the znode did not exist, and undefined if it is not known. */
export interface Images {
  readonly before: ZnodeImage | null | undefined;
  readonly after: ZnodeImage | null | undefined;
}

/** Newest first. All ids from `from` upwards were searched. `isDamaged` means that some could not be read. */
export type FoundChanges = ReadChange[] & { readonly from: number; readonly isDamaged: boolean };

const cachedBlocksMax = 8;
/** A block's filter would match one of more sessions by chance. */
const sessionKeysMax = 1_000;
/** Later than every id and time. */
const farFuture = Number.MAX_SAFE_INTEGER;

function keysOfRoot({ path, depth }: HistoryRoot): number[] {
  const own = [path, '/'].map(ownLookupKey);
  return depth === 0 ? own : [...own, depth === 1 ? childrenLookupKey(path) : descendantLookupKey(path)];
}

function lookupKeysFor({ path, scope = 'own', znodes, roots, sessions }: HistoryQuery): number[][] {
  const keys: number[][] = [];
  if (roots !== undefined) keys.push([...new Set(roots.flatMap(keysOfRoot))]);
  if (znodes !== undefined)
    keys.push([...znodes].flatMap((one) => [ownLookupKey(one), childrenLookupKey(one)]));
  if (path !== undefined && scope === 'own') keys.push([ownLookupKey(path)]);
  if (path !== undefined && scope === 'children') keys.push([childrenLookupKey(path)]);
  if (path !== undefined && scope === 'below' && path !== '/')
    keys.push([ownLookupKey(path), descendantLookupKey(path)]);
  if (sessions !== undefined && sessions.length <= sessionKeysMax) keys.push(sessions.map(sessionLookupKey));
  return keys;
}

const structural: ReadonlySet<RecordedKind> = new Set(['create', 'delete', 'sessionEnd']);

/** Whether a change of a queried path matches the rest of the query. */
export function matches(query: HistoryQuery, change: StoredChange): boolean {
  const { path, scope = 'own', znodes, sessions, kinds, fromMs = 0, untilMs = Infinity } = query;
  if (change.atMs < fromMs || change.atMs >= untilMs) return false;
  if (sessions !== undefined && !sessions.includes(change.session)) return false;
  if (kinds !== undefined && !kinds.includes(change.kind)) return false;
  if (znodes !== undefined) return znodes.has(change.path) || structural.has(change.kind);
  return scope !== 'children' || path === undefined || structural.has(change.kind);
}

function matchesPath({ path, scope = 'own', znodes, roots }: HistoryQuery, changed: string): boolean {
  if (roots !== undefined) return changed === '/' || roots.some((root) => reaches(root, changed));
  if (znodes !== undefined) return znodes.has(changed) || znodes.has(parentPath(changed));
  if (path === undefined) return true;
  if (scope === 'children') return changed !== '/' && parentPath(changed) === path;
  return scope === 'below' ? isWithin(changed, path) : changed === path;
}

export class HistoryReader {
  private readonly segments = new Map<string, Segment>();
  private blocks: readonly WholeBlock[] = [];

  constructor(
    private readonly folder: string,
    /** The values that the files lack. */
    private readonly memory?: MemoryValues,
  ) {}

  /** A deleted file takes space as long as it is open. */
  closeDeleted(listed = listSegments(this.folder)): void {
    const names = new Set(listed.map(({ file }) => file));
    for (const [file, segment] of this.segments) {
      if (names.has(file)) continue;
      segment.close();
      this.segments.delete(file);
    }
  }

  /** Returns the files that exist now, newest first. */
  private current(): { readonly segment: Segment; readonly first: number }[] {
    const listed = listSegments(this.folder);
    this.closeDeleted(listed);
    return listed.reverse().flatMap(({ file, first }) => {
      const segment = this.opened(file);
      return segment === null ? [] : [{ segment, first }];
    });
  }

  /** Returns null if the writer has just deleted the file, because opening it would recreate it. */
  private opened(file: string): Segment | null {
    const known = this.segments.get(file);
    if (known !== undefined) return known;
    if (!existsSync(file)) return null;
    const segment = new Segment(file, true);
    this.segments.set(file, segment);
    return segment;
  }

  /** Yields the matches of each candidate block, newest first. Also yields empty lists, so that the caller can pause. */
  *find(query: HistoryQuery): Generator<FoundChanges> {
    const { before = farFuture, after = -1, kinds = recordedKinds, fromMs = 0, untilMs = farFuture } = query;
    // A client that keeps reconnecting has too many sessions to search their list for each change.
    const sessions = query.sessions && new Set(query.sessions);
    const others = { ...query, sessions: undefined };
    const isMatch = (change: StoredChange): boolean =>
      change.id > after && sessions?.has(change.session) !== false && matches(others, change);
    const isWanted = (path: string): boolean => matchesPath(query, path);
    const blocks = {
      before,
      after,
      fromMs,
      untilMs,
      isWanted,
      kinds: kindsMask(kinds),
      places: lookupKeysFor(query),
    };
    for (const { segment, first } of this.current()) {
      if (first >= before) continue;
      for (const { from, changes, isDamaged } of segment.find(blocks)) {
        const matching = changes.filter(isMatch).reverse();
        const read = matching.map((change) => ({ ...change, images: () => this.images(change.id) }));
        yield Object.assign(read, { from, isDamaged });
      }
      if (first <= after) return;
      // No block of this file may have matched.
      if (first > 0) yield Object.assign([], { from: first, isDamaged: false });
    }
  }

  /** Returns the gaps of the whole tree whose changes are unknown, newest first. */
  uncomparedGaps(): ReadChange[] {
    return [...this.find({ path: '/', kinds: ['gap'] })].flat().filter(({ before }) => before === undefined);
  }

  get(id: number): ReadChange | null {
    const change = this.blockWith(id)?.changes.find((one) => one.id === id);
    return change === undefined ? null : { ...change, images: () => this.images(id) };
  }

  /** Takes a write that was found earlier. Returns whether a later write counts it now. */
  wasThinned(id: number): boolean {
    // `get` is cached, but also returns null for a damaged block.
    if (this.get(id) !== null) return false;
    const found = [...this.find({ after: id - 1, before: id + 1 })];
    return found.every((batch) => batch.length === 0 && !batch.isDamaged) && !this.hasExpiredAfter(id - 1);
  }

  private images(id: number): Images {
    const block = this.blockWith(id);
    const change = block?.changes.find((one) => one.id === id);
    if (block === null || change === undefined) return { before: undefined, after: undefined };
    const load = (stored: StoredImage): ZnodeImage | undefined => {
      const image = imageOf(stored, block.body);
      if (!lacksValue(image)) return image;
      const data = this.memory?.get(change.path, image);
      return data && { ...image, data };
    };
    const { before, after } = change;
    try {
      return { before: before && load(before), after: after && load(after) };
    } catch (error) {
      if (error instanceof DamagedBlockError) return { before: undefined, after: undefined };
      throw error;
    }
  }

  /** Caches the most recently read blocks, because changes that are viewed together are usually in a few blocks. */
  private blockWith(id: number): WholeBlock | null {
    const cached = this.blocks.find(({ changes }) => changes.some((change) => change.id === id));
    if (cached !== undefined) return cached;
    const holder = this.current().find(({ first }) => first <= id);
    const block = holder?.segment.blockWith(id) ?? null;
    if (block !== null) this.blocks = [block, ...this.blocks].slice(0, cachedBlocksMax);
    return block;
  }

  /** The start of the history, or null before the recorder was first in sync. */
  get sinceMs(): number | null {
    const began = this.current().at(-1)?.segment.state('began') ?? null;
    return began === null ? null : Number(began);
  }

  /** The id of the newest committed change, or 0. Later changes have higher ids. */
  get newestId(): number {
    const [newest] = this.current();
    // A file is named after an id that no change has.
    return newest === undefined ? 0 : (newest.segment.committedId() ?? newest.first);
  }

  /** Whether changes with a higher id have been deleted. */
  hasExpiredAfter(id: number): boolean {
    return (this.current().at(-1)?.first ?? 0) > id + idStep;
  }

  /** Returns the start and the size of the history, or null before the recorder was first in sync. */
  kept(): { readonly sinceMs: number; readonly changes: number; readonly bytes: number } | null {
    const segments = this.current().map(({ segment }) => segment);
    const { sinceMs } = this;
    if (sinceMs === null) return null;
    return {
      sinceMs,
      changes: segments.reduce((sum, segment) => sum + (segment.span()?.count ?? 0), 0),
      bytes: segments.reduce((sum, { bytes }) => sum + bytes, 0),
    };
  }

  /** Returns the periods of a kind, or those with these keys. A period can span several files. */
  periods(kind: PeriodKind, keys?: readonly string[]): Period[] {
    const found = new Periods();
    for (const { segment } of this.current().reverse())
      for (const period of segment.periods(kind, keys)) found.add(period);
    return found.take();
  }

  /** The last transaction whose changes are all stored, or null before the first. */
  get position(): bigint | null {
    for (const { segment } of this.current()) {
      const position = segment.state('position');
      if (position !== null) return BigInt(position);
    }
    return null;
  }

  /** The position, with the time up to which the history is complete, and the console's clock minus the leader's. */
  get end(): { readonly zxid: bigint; readonly knownMs: number; readonly offsetMs: number } | null {
    for (const { segment } of this.current()) {
      const [position, known, offset] = ['position', 'known', 'offset'].map((name) => segment.state(name));
      if (position && known)
        return { zxid: BigInt(position), knownMs: Number(known), offsetMs: Number(offset) };
    }
    return null;
  }

  get exists(): boolean {
    return existsSync(this.folder);
  }

  close(): void {
    for (const segment of this.segments.values()) segment.close();
    this.segments.clear();
  }
}
