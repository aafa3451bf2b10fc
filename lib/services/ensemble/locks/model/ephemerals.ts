import { nodeName, parentPath } from '@/lib/protocol/path';
import type { HeldLock } from './deadlocks';
import { recognise } from './names';
import { type Candidate, queuesOf } from './queue';

/** Finds all locks, elections and groups in a member's list of ephemerals by owner. */
export function locksAmong(
  ephemerals: ReadonlyMap<bigint, readonly string[]>,
  /** Maps a server path to a console path, or to null if the console does not show it. */
  shown: (path: string) => string | null,
): HeldLock[] {
  const parents = new Map<string, Candidate[]>();
  for (const [owner, paths] of ephemerals) {
    for (const serverPath of paths) {
      const path = shown(serverPath);
      if (path === null) continue;
      const name = nodeName(path);
      if (recognise(name) === null) continue;
      const parent = parentPath(path);
      parents.getOrInsert(parent, []).push({ name, owner, createdAt: null });
    }
  }
  return [...parents].flatMap(([path, candidates]) => queuesOf(candidates).map((queue) => ({ path, queue })));
}
