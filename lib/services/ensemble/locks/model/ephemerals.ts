import type { HeldLock } from './deadlocks';
import { recognise } from './names';
import { type Candidate, queuesOf } from './queue';

/** All locks, elections and groups among a cluster's ephemerals, which one member lists with their owners. */
export function locksAmong(
  ephemerals: ReadonlyMap<bigint, readonly string[]>,
  /** The path as the console has it; null for one that it does not show. */
  shown: (path: string) => string | null,
): HeldLock[] {
  const parents = new Map<string, Candidate[]>();
  for (const [owner, paths] of ephemerals) {
    for (const serverPath of paths) {
      const path = shown(serverPath);
      if (path === null) continue;
      const cut = path.lastIndexOf('/');
      const name = path.slice(cut + 1);
      if (recognise(name) === null) continue;
      const parent = path.slice(0, cut) || '/';
      const candidates = parents.get(parent) ?? [];
      parents.set(parent, candidates);
      candidates.push({ name, owner, createdAt: null });
    }
  }
  return [...parents].flatMap(([path, candidates]) => queuesOf(candidates).map((queue) => ({ path, queue })));
}
