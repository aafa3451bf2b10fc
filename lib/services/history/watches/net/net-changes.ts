import { registeredName } from '@/lib/api/applications/registered-name';
import type { StoredChange } from '@/lib/data/history/changes';
import { isEphemeral } from '@/lib/protocol/owners';
import { parentPath } from '@/lib/protocol/path';

/**
 * Reduces a stretch of the history to one entry for each znode. Two adjacent stretches can be joined, and the result
 * does not depend on where they were divided. A znode that exists neither before nor after is only counted, so a night
 * of locks needs little memory. Pure.
 */

export interface NetZnode {
  readonly path: string;
  readonly firstId: number;
  readonly lastId: number;
  readonly atMs: number;
  readonly existed: boolean;
  readonly exists: boolean;
  readonly wasDeleted: boolean;
  readonly isEphemeral: boolean;
  /** False if the history has dropped writes just before the first change, so that the state at the start is unknown. */
  readonly isOldKnown: boolean;
  readonly oldVersion: number | undefined;
  readonly version: number | undefined;
}

export interface Passing {
  readonly count: number;
  /** The newest of their deletions, newest first. */
  readonly ids: readonly number[];
}

const passingIdsMax = 100;
const passingParentsMax = 1_000;
const departedMax = { each: 5, folders: 10_000 };
export const gapsMax = 3;
const adjacentMs = 5_000;

const startOf = ({ sinceMs, atMs }: StoredChange): number => sinceMs ?? atMs;

function netOf({ id, kind, atMs, before, after, thinned }: StoredChange, path: string): NetZnode {
  const wasDeleted = kind === 'delete' || kind === 'sessionEnd';
  const oldVersion = before?.stat.version;
  const version = after?.stat.version;
  return {
    path,
    firstId: id,
    lastId: id,
    atMs,
    wasDeleted,
    oldVersion,
    version,
    existed: kind !== 'create' && before !== null,
    exists: !wasDeleted,
    isEphemeral: kind === 'sessionEnd' || isEphemeral((after ?? before)?.stat.ephemeralOwner ?? 0n),
    isOldKnown: !(kind === 'set' && thinned > (version ?? Infinity) - (oldVersion ?? 0) - 1),
  };
}

function joined(older: NetZnode, newer: NetZnode): NetZnode {
  const { firstId, existed, isOldKnown, oldVersion } = older;
  return {
    ...newer,
    firstId,
    existed,
    isOldKnown,
    oldVersion,
    wasDeleted: older.wasDeleted || newer.wasDeleted,
  };
}

function addPassing(all: Map<string, Passing>, path: string, { count, ids }: Passing): void {
  const known = all.get(path) ?? { count: 0, ids: [] };
  const isOlder = known.ids.length === passingIdsMax && (ids[0] ?? 0) < known.ids.at(-1)!;
  const newest = isOlder ? known.ids : [...known.ids, ...ids].sort((one, other) => other - one);
  all.set(path, { count: known.count + count, ids: newest.slice(0, passingIdsMax) });
}

const depthOf = (path: string): number => (path === '/' ? 0 : path.split('/').length - 1);

/** Merges the counts of the deepest paths into their parents, until at most `max` paths are left. */
export function lifted(passing: ReadonlyMap<string, Passing>, max: number): Map<string, Passing> {
  if (passing.size <= max) return new Map(passing);
  const deepest = Math.max(...passing.keys().map(depthOf));
  const fewer = new Map<string, Passing>();
  for (const [path, one] of passing)
    addPassing(fewer, depthOf(path) === deepest ? parentPath(path) : path, one);
  return lifted(fewer, max);
}

export class NetChanges {
  readonly znodes = new Map<string, NetZnode>();
  /** The znodes that came and went, by their parents or a higher ancestor. */
  passing = new Map<string, Passing>();
  /** The last registrations that came and went in each folder, newest first. Each has the ids of its deletion. */
  readonly departed = new Map<string, readonly NetZnode[]>();
  /** The newest gaps whose net changes are unknown, newest first. One beyond `gapsMax` is kept, to show that more exist. */
  gaps: StoredChange[] = [];

  /** Only passing znodes whose path `isCounted` are counted. */
  constructor(private readonly isCounted: (path: string) => boolean = () => true) {}

  /** Takes changes newest first. `path` is relative to the chroot. */
  addOlder(change: StoredChange, path: string): void {
    if (change.kind !== 'gap') {
      const own = netOf(change, path);
      const newer = this.znodes.get(path);
      return this.put(newer === undefined ? own : joined(own, newer));
    }
    // With one-time watches, a gap can count missed creations and deletions of children. Two of them make one znode.
    if (change.thinned > 0 && this.isCounted(path))
      this.pass(path, { count: Math.ceil(change.thinned / 2), ids: [] });
    else if (change.before !== null) this.addOlderGap(change);
  }

  /** Takes the stretch that follows this one. */
  addNewer(newer: NetChanges): void {
    for (const znode of newer.znodes.values()) {
      const older = this.znodes.get(znode.path);
      this.put(older === undefined ? znode : joined(older, znode));
    }
    for (const [path, passing] of newer.passing) this.pass(path, passing);
    for (const znode of [...newer.departed.values()].flat()) this.depart(znode);
    const older = this.gaps;
    this.gaps = [...newer.gaps];
    for (const gap of older) this.addOlderGap(gap);
  }

  /** Merges adjacent gaps, because one interruption can leave a gap for the recorder and one for each watch. */
  private addOlderGap(gap: StoredChange): void {
    const newer = this.gaps.at(-1);
    if (newer === undefined || startOf(newer) - gap.atMs > adjacentMs) {
      if (this.gaps.length <= gapsMax) this.gaps.push(gap);
      return;
    }
    const sinceMs = Math.min(startOf(newer), startOf(gap));
    this.gaps[this.gaps.length - 1] = { ...newer, sinceMs, path: newer.path === gap.path ? gap.path : '/' };
  }

  private put(znode: NetZnode): void {
    const { path, existed, exists, lastId } = znode;
    if (existed || exists) return void this.znodes.set(path, znode);
    this.znodes.delete(path);
    if (this.isCounted(path)) this.pass(parentPath(path), { count: 1, ids: [lastId] });
    if (registeredName(path, znode.isEphemeral) !== null)
      this.depart({ ...znode, firstId: lastId, existed: true });
  }

  private depart(znode: NetZnode): void {
    const folder = parentPath(znode.path);
    const known = this.departed.get(folder);
    if (known === undefined && this.departed.size >= departedMax.folders) return;
    const newest = [...(known ?? []), znode].sort((one, other) => other.lastId - one.lastId);
    this.departed.set(folder, newest.slice(0, departedMax.each));
  }

  private pass(path: string, passing: Passing): void {
    addPassing(this.passing, path, passing);
    if (this.passing.size > passingParentsMax) this.passing = lifted(this.passing, passingParentsMax / 2);
  }
}
