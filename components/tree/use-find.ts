'use client';

import {
  useEffect,
  useMemo,
  useRef,
  useState,
  type ChangeEvent,
  type ClipboardEvent,
  type KeyboardEvent,
  type RefObject,
} from 'react';
import { isComposing } from '@/components/ui/composition';
import { shortcutOf } from '@/components/ui/shortcuts';
import { ancestorPaths, isWithin } from '@/lib/protocol/path';
import { bestMatch, type FoundZnodes } from './tree-filter';
import { withExpanded, withoutSubtree } from './tree-model';
import { useExpandSubtree } from './use-expand-subtree';
import type { Expansion } from './use-expanded';
import { useTree, type Tree } from './use-tree';

export interface FindOptions {
  readonly cluster: string;
  readonly selected: string;
  readonly expansion: Expansion;
  readonly filter: string;
  readonly onFilter: (filter: string) => void;
  readonly onSelect: (path: string) => void;
}

const noPaths: ReadonlySet<string> = new Set();

/**
 * Returns the tree as filtered by the search field, and handles the keys that move between field and tree.
 * `pane` contains both.
 */
export function useFind(options: FindOptions, pane: RefObject<HTMLElement | null>) {
  const { cluster, selected, expansion, filter, onFilter, onSelect } = options;
  // A name may end in a space.
  const text = filter.trimStart().startsWith('/') ? filter.trimStart() : filter.trim();
  const [found, setFound] = useState<FoundZnodes | null>(null);
  const [collapsed, setCollapsed] = useState({ text, paths: noPaths });
  const closed = collapsed.text === text ? collapsed.paths : noPaths;
  const tree = useTree(cluster, selected, expansion.expanded, { text, found, closed });
  const [jumps, setJumps] = useState(0);
  /** Used as the tree's `key`. Remounting it after a jump, or when filtering starts or ends, scrolls to the selected znode. */
  const viewKey = `${jumps} ${tree.text === ''}`;
  const wanted = useRef<'tree' | 'match' | null>(null);
  useEffect(() => {
    if (wanted.current === 'tree') pane.current?.querySelector<HTMLElement>('[role=tree]')?.focus();
  }, [viewKey, pane]);
  const jumpTo = (path: string): void => {
    wanted.current = 'tree';
    setCollapsed({ text, paths: noPaths });
    onSelect(path);
    setJumps(jumps + 1);
  };
  const first = useMemo(
    () => (tree.text === text ? bestMatch(tree.matches, text) : undefined),
    [tree.text, tree.matches, text],
  );
  useEffect(() => {
    if (wanted.current === 'match' && first !== undefined) jumpTo(first);
  });
  const clear = (shown: string): void => {
    onFilter('');
    if (shown !== '') expansion.expand(ancestorPaths(shown));
  };
  const open = (typed: string): void => {
    const path = typed.replace(/\/+$/, '') || '/';
    clear(path);
    jumpTo(path);
  };
  const field = {
    value: filter,
    onChange({ target }: ChangeEvent<HTMLInputElement>): void {
      wanted.current = null;
      if (target.value === '') clear(selected);
      else onFilter(target.value);
    },
    onFocus: (): void => void (wanted.current = null),
    onBlur: (): void => void (wanted.current === 'match' && (wanted.current = null)),
    onPaste(event: ClipboardEvent<HTMLInputElement>): void {
      const pasted = event.clipboardData.getData('text').trim();
      const { selectionStart, selectionEnd } = event.currentTarget;
      if (!pasted.startsWith('/') || selectionStart !== 0 || selectionEnd !== filter.length) return;
      event.preventDefault();
      open(pasted);
    },
    onKeyDown(event: KeyboardEvent): void {
      if (isComposing(event) || (event.key !== 'Enter' && event.key !== 'ArrowDown')) return;
      event.preventDefault();
      if (text === '') pane.current?.querySelector<HTMLElement>('[role=tree]')?.focus();
      else if (event.key === 'Enter' && text.startsWith('/')) open(text);
      else if (first === undefined) wanted.current = 'match';
      else jumpTo(first);
    },
  };
  const onKeyDown = (event: KeyboardEvent): void => {
    const isInTree = (event.target as Element).matches('[role=tree]');
    if (isInTree && shortcutOf(event, 'tree') === 'treeFind') {
      event.preventDefault();
      const input = pane.current?.querySelector<HTMLInputElement>('[type=search]');
      input?.focus();
      return input?.select();
    }
    if (event.key !== 'Escape' || filter === '' || event.defaultPrevented || isComposing(event)) return;
    if (!isInTree && !(event.target as Element).matches('[type=search]')) return;
    event.preventDefault();
    wanted.current = isInTree ? 'tree' : null;
    clear(selected);
  };
  const view = useFolding(options, tree, closed, (paths) => setCollapsed({ text, paths }));
  return { text, tree, viewKey, field, view, onKeyDown, setFound };
}

function useFolding(
  { cluster, expansion }: FindOptions,
  tree: Tree,
  closed: ReadonlySet<string>,
  setClosed: (paths: ReadonlySet<string>) => void,
) {
  const subtree = useExpandSubtree(cluster, expansion.expand);
  /** The ancestors of matches are open only while the text is there. */
  const isAncestor = (path: string): boolean =>
    tree.text !== '' && !tree.matches.some((match) => isWithin(path, match));
  return {
    onExpand(paths: readonly string[]): void {
      setClosed(new Set([...closed].filter((path) => !paths.includes(path))));
      expansion.expand(paths.flatMap((path) => (isAncestor(path) ? [] : [...ancestorPaths(path), path])));
    },
    onExpandSubtree(path: string): void {
      setClosed(withoutSubtree(closed, path));
      void subtree.start(isAncestor(path) ? tree.matches.filter((match) => isWithin(match, path)) : [path]);
    },
    onCollapse(path: string): void {
      subtree.stop();
      if (isAncestor(path)) setClosed(withExpanded(closed, [path]));
      else expansion.collapse(path);
    },
    onCollapseAll(): void {
      subtree.stop();
      expansion.collapseAll();
    },
  };
}
