import { useSyncExternalStore } from 'react';
import { isWithin } from '@/lib/protocol/path';
import { userStore } from './user-storage';

/** The znodes that the user last copied or cut. All tabs and clusters share it. It has paths, and never values. */
export interface ZnodeClipboard {
  readonly cluster: string;
  readonly paths: readonly string[];
  readonly isCut: boolean;
}

/** An older entry is ignored, because nobody expects yesterday's cut to move a subtree. */
const keptMs = 3_600_000;
const allClusters = '*';

function parse(text: string | null): ZnodeClipboard | null {
  try {
    const { cluster, paths, isCut, at } = JSON.parse(text ?? '') as Record<string, unknown>;
    const hasPaths =
      Array.isArray(paths) && paths.length > 0 && paths.every((path) => typeof path === 'string');
    if (typeof cluster !== 'string' || !hasPaths || !(Date.now() - Number(at) < keptMs)) return null;
    return { cluster, paths, isCut: isCut === true };
  } catch {
    return null;
  }
}

const store = userStore('clipboard', parse);

export function setZnodeClipboard(content: ZnodeClipboard | null): void {
  store.write(allClusters, content === null ? '' : JSON.stringify({ ...content, at: Date.now() }));
}

/** Empties the clipboard if one of its znodes has moved away. */
export function forgetMoved({ cluster, paths }: Omit<ZnodeClipboard, 'isCut'>): void {
  const content = store.read(allClusters);
  const hasMoved = (path: string): boolean => paths.some((moved) => isWithin(path, moved));
  if (content?.cluster === cluster && content.paths.some(hasMoved)) setZnodeClipboard(null);
}

export function useZnodeClipboard(): ZnodeClipboard | null {
  return useSyncExternalStore(
    store.subscribe,
    () => store.read(allClusters),
    () => null,
  );
}
