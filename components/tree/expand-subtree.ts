import { statsPageMax } from '@/lib/api/limits';
import type { ChildSummary } from '@/lib/api/znodes';
import { joinPath } from '@/lib/protocol/path';
import { openFoldersMax } from './open-folders';

const statsMax = 1_000;
const concurrency = 4;

export interface SubtreeReader {
  /** Expands a folder, and returns the names of its children. */
  readonly open: (path: string) => Promise<readonly string[]>;
  readonly stats: (path: string, names: string[]) => Promise<readonly ChildSummary[]>;
  readonly signal: AbortSignal;
}

/** Expands folders level by level, a few at a time. Returns false if a limit or an error left something out. */
export async function expandSubtrees(roots: readonly string[], reader: SubtreeReader): Promise<boolean> {
  const queue = roots.map((path) => ({ path, children: 0 }));
  let foldersLeft = openFoldersMax;
  let statsLeft = statsMax;
  let isComplete = true;
  const visit = async ({ path, children }: (typeof queue)[number]): Promise<boolean> => {
    if (foldersLeft === 0 || children > statsLeft) return false;
    foldersLeft -= 1;
    const all = await reader.open(path);
    const names = all.slice(0, statsLeft);
    statsLeft -= names.length;
    for (let start = 0; start < names.length; start += statsPageMax)
      for (const { name, stat, fault } of await reader.stats(path, names.slice(start, start + statsPageMax)))
        if (fault === null && stat?.numChildren !== 0)
          queue.push({ path: joinPath(path, name), children: stat?.numChildren ?? 0 });
    return names.length === all.length;
  };
  while (queue.length > 0 && !reader.signal.aborted) {
    const visits = queue.splice(0, concurrency).map((folder) => visit(folder).catch(() => false));
    if ((await Promise.all(visits)).includes(false)) isComplete = false;
  }
  return isComplete;
}
