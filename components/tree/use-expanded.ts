'use client';

import { parseAsArrayOf, parseAsString, useQueryState } from 'nuqs';
import { useCallback, useEffect, useRef, useState } from 'react';
import { truncateForUrl } from '@/lib/base/url-limit';
import { ancestorPaths } from '@/lib/protocol/path';
import { withExpanded, withoutSubtree } from './tree-model';

export interface Expansion {
  readonly expanded: ReadonlySet<string>;
  readonly expand: (paths: readonly string[]) => void;
  readonly collapse: (path: string) => void;
  readonly collapseAll: () => void;
}

/** Keeps the expanded paths in the URL. Selecting a path expands its ancestors. `start` is expanded initially. */
export function useExpanded(path: string, start: string): Expansion {
  const [inUrl, setInUrl] = useQueryState(
    'open',
    parseAsArrayOf(parseAsString, ',').withDefault([]).withOptions({ history: 'replace', throttleMs: 300 }),
  );
  const [expanded, setExpanded] = useState<ReadonlySet<string>>(
    () => new Set(['/', ...ancestorPaths(start), start, ...inUrl, ...ancestorPaths(path)]),
  );
  const [shownPath, setShownPath] = useState(path);
  if (path !== shownPath) {
    setShownPath(path);
    setExpanded(withExpanded(expanded, ['/', ...ancestorPaths(path)]));
  }
  const first = useRef(true);
  useEffect(() => {
    if (first.current) {
      first.current = false;
      return;
    }
    const implied = new Set(['/', start, ...ancestorPaths(start), ...ancestorPaths(path)]);
    const rest = [...expanded].filter((other) => !implied.has(other));
    void setInUrl(rest.length === 0 ? null : [...truncateForUrl(rest)]);
  }, [expanded, path, start, setInUrl]);
  const expand = useCallback(
    (paths: readonly string[]) => setExpanded((prev) => withExpanded(prev, paths)),
    [],
  );
  const collapse = useCallback((at: string) => setExpanded((prev) => withoutSubtree(prev, at)), []);
  const collapseAll = useCallback(() => setExpanded(new Set(['/'])), []);
  return { expanded, expand, collapse, collapseAll };
}
