'use client';

import { useQueryClient } from '@tanstack/react-query';
import { useParams } from 'next/navigation';
import { parseAsArrayOf, parseAsString, useQueryState } from 'nuqs';
import { useCallback, useEffect, useEffectEvent, useMemo, useState } from 'react';
import { isApiError } from '@/lib/api/errors';
import { ancestorPaths, isWithin } from '@/lib/protocol/path';
import type { OwnMove } from '@/lib/queries/own-moves';
import { childrenKey } from '@/lib/queries/tree-keys';
import { foldersForUrl } from './open-folders';
import { withExpanded, withoutSubtree } from './tree-model';

export interface Expansion {
  readonly expanded: ReadonlySet<string>;
  readonly expand: (paths: readonly string[]) => void;
  readonly collapse: (path: string) => void;
  readonly collapseAll: () => void;
  /** Expands at a subtree's new path what was expanded at its old one. */
  readonly move: (from: string, to: string) => void;
}

/**
 * Keeps the expanded paths in the URL. Selecting a path expands its ancestors. `start` is expanded initially, and an
 * empty list in the URL returns to that state.
 */
export function useExpanded(path: string, start: string, moves: readonly OwnMove[]): Expansion {
  const [inUrl, setInUrl] = useQueryState(
    'open',
    parseAsArrayOf(parseAsString, ',').withOptions({ history: 'replace', throttleMs: 300 }),
  );
  const implied = impliedBy(path, start);
  const [linked] = useState(() => new Set(foldersForUrl(inUrl ?? [], implied)));
  const [expanded, setExpanded] = useState<ReadonlySet<string>>(() => new Set([...implied, ...linked]));
  const isReset = inUrl?.length === 0;
  const [shown, setShown] = useState({ path, isReset });
  if (path !== shown.path || isReset !== shown.isReset) {
    setShown({ path, isReset });
    if (isReset) setExpanded(implied);
    else if (path !== shown.path) setExpanded(withExpanded(expanded, ['/', ...ancestorPaths(path)]));
  }
  const [first] = useState({ expanded, path });
  const write = useEffectEvent((folders: string[] | null) => {
    // Even an unchanged list would render the page again.
    if (JSON.stringify(folders) !== JSON.stringify(inUrl)) void setInUrl(folders);
  });
  useEffect(() => {
    if (expanded === first.expanded && path === first.path) return;
    const rest = foldersForUrl([...expanded], impliedBy(path, start));
    write(rest.length === 0 ? null : [...rest]);
  }, [expanded, first, path, start]);
  const expand = useCallback(
    (paths: readonly string[]) => setExpanded((prev) => withExpanded(prev, paths)),
    [],
  );
  const collapse = useCallback((at: string) => setExpanded((prev) => withoutSubtree(prev, at)), []);
  const collapseAll = useCallback(() => setExpanded(new Set(['/'])), []);
  useCollapseMissing(linked, collapse);
  const move = (from: string, to: string): void =>
    setExpanded(
      (prev) => new Set([...prev].map((at) => (isWithin(at, from) ? to + at.slice(from.length) : at))),
    );
  // A znode is collapsed while it is being moved, or its children would disappear one by one.
  const open = useMemo(
    () =>
      moves.reduce((rest, { from, isRunning }) => (isRunning ? withoutSubtree(rest, from) : rest), expanded),
    [expanded, moves],
  );
  return { expanded: open, expand, collapse, collapseAll, move };
}

function impliedBy(path: string, start: string): ReadonlySet<string> {
  return new Set(['/', ...ancestorPaths(start), start, ...ancestorPaths(path)]);
}

/** Collapses the folders of the first URL that no longer exist. They have no row, so the user could never close them. */
function useCollapseMissing(linked: ReadonlySet<string>, collapse: (path: string) => void): void {
  const client = useQueryClient();
  const cluster = decodeURIComponent(useParams<{ cluster: string }>().cluster);
  useEffect(() => {
    const unread = new Set(linked);
    return client.getQueryCache().subscribe((event) => {
      if (event.type !== 'updated' || (event.action.type !== 'error' && event.action.type !== 'success'))
        return;
      for (const path of unread) {
        const state = client.getQueryState(childrenKey(cluster, path, ''));
        if (state?.fetchStatus !== 'idle' || state.status === 'pending') continue;
        unread.delete(path);
        if (isApiError(state.error, 'NO_NODE')) collapse(path);
      }
    });
  }, [client, cluster, linked, collapse]);
}
