'use client';

import { useQueries } from '@tanstack/react-query';
import { useMemo, useState } from 'react';
import { isApiError } from '@/lib/api/errors';
import { ancestorPaths, nodeName, parentPath, pathError } from '@/lib/protocol/path';
import { nodeQuery } from '@/lib/queries/znodes';
import type { Folder } from './tree-model';

/**
 * An ACL may deny the list of a znode's children, and still allow one of them. Such a child is an entrance: the tree knows
 * it only because the user has opened a path through it.
 */

const openedMax = 20;

interface Entrances {
  /** The same folders. One that may not be listed has the names of its entrances. */
  readonly folders: ReadonlyMap<string, Folder>;
  /** Where a search starts: the root or, if the ACL denies its list, the readable entrance that was used last. */
  readonly start: string;
}

const isClosed = (folder: Folder | undefined): boolean =>
  folder?.fault?.code === 'NO_AUTH' && folder.names.length === 0;

/** `selected` is null at a past point in time, because the entrances are read from the present tree. */
export function useEntrances(
  cluster: string,
  selected: string | null,
  listed: ReadonlyMap<string, Folder>,
): Entrances {
  const [opened, setOpened] = useState<readonly string[]>([]);
  const ancestors = selected === null || pathError(selected) !== null ? [] : ancestorPaths(selected);
  const own = [...ancestors, selected ?? '/'].filter(
    (path) => ancestors.length > 0 && path !== '/' && isClosed(listed.get(parentPath(path))),
  );
  if (own.some((path, index) => opened[index] !== path))
    setOpened([...new Set([...own, ...opened])].slice(0, Math.max(openedMax, own.length)));
  const wanted = selected === null ? [] : opened;
  const results = useQueries({ queries: wanted.map((path) => nodeQuery(cluster, path)) });
  const readable = wanted.filter((_, index) => {
    const { data, isError } = results[index]!;
    return !isError && data !== undefined && data.dataOmitted !== 'noAuth';
  });
  // A denial proves that the znode exists.
  const existing = wanted
    .filter((_, index) => results[index]!.isSuccess || isApiError(results[index]!.error, 'NO_AUTH'))
    .sort()
    .join('\0');
  const folders = useMemo(() => {
    if (existing === '') return listed;
    const all = new Map(listed);
    for (const path of existing.split('\0')) {
      const parent = parentPath(path);
      const folder = all.get(parent);
      if (folder !== undefined && isClosed(listed.get(parent)))
        all.set(parent, { ...folder, names: [...folder.names, nodeName(path)] });
    }
    return all;
  }, [listed, existing]);
  return { folders, start: (isClosed(listed.get('/')) ? readable[0] : undefined) ?? '/' };
}
