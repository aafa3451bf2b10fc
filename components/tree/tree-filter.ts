import { wordsOf } from '@/lib/base/matches-words';
import { nameHas, nameHasWords, type Clock } from '@/lib/base/readable-names';
import { joinPath, nodeName } from '@/lib/protocol/path';
import { appendChildren, type NodeRow, type TreeInput, type TreeRow } from './tree-model';

/**
 * Computes the rows for a text in the tree's field: the matches with their ancestors. Inside a match nothing is hidden,
 * so it expands as any other znode. Pure.
 */

/** The matches that the server found, also in closed folders. */
export interface FoundZnodes {
  readonly paths: ReadonlySet<string>;
  /** By parent, the names that match or lead to a match. */
  readonly names: ReadonlyMap<string, readonly string[]>;
}

export interface TreeFilter {
  /** Parts of a name in any order, or the start of a path. */
  readonly text: string;
  readonly clock: Clock;
  readonly found: FoundZnodes | null;
  /** The ancestors of matches that the user has collapsed. */
  readonly closed: ReadonlySet<string>;
}

export interface FilteredTree {
  readonly rows: readonly TreeRow[];
  /** The matches that are not inside another one, in the order of the rows. */
  readonly matches: readonly string[];
}

export function matcherOf({ text, clock }: Pick<TreeFilter, 'text' | 'clock'>): (path: string) => boolean {
  const wanted = text.toLowerCase();
  if (text.startsWith('/')) return (path) => path.toLowerCase().startsWith(wanted);
  const words = wordsOf(wanted);
  return (path) => nameHasWords(nodeName(path), words, clock);
}

/** Returns the match that Enter opens. A name with the text as it was typed precedes those that only have its words. */
export function bestMatch(matches: readonly string[], text: string): string | undefined {
  const wanted = text.toLowerCase();
  const asTyped = /\s/.test(text) ? matches.find((path) => nameHas(nodeName(path), wanted)) : undefined;
  return asTyped ?? matches[0];
}

/** Returns the text to mark in a row's name. A typed path marks only its last name. */
export function matchIn(path: string, text: string): string {
  const wanted = text.toLowerCase();
  if (!text.startsWith('/')) return wanted;
  return path.toLowerCase().startsWith(wanted) ? wanted.slice(path.lastIndexOf('/') + 1) : '';
}

export function filteredTree(input: TreeInput, filter: TreeFilter): FilteredTree {
  const { found, closed } = filter;
  const isMatch = matcherOf(filter);
  const rows: TreeRow[] = [];
  const matches: string[] = [];
  /** A complete list is live, so it wins over an earlier search. */
  const namesIn = (parent: string): readonly string[] => {
    const { names = [], total = null } = input.folders.get(parent) ?? {};
    const more = names.length === total ? undefined : found?.names.get(parent);
    return more === undefined ? names : [...new Set([...names, ...more])];
  };
  const appendMatches = (parent: string, level: number): boolean => {
    const kept: number[] = [];
    for (const name of namesIn(parent)) {
      const path = joinPath(parent, name);
      const isLoaded = input.folders.has(path);
      const isFound = found?.paths.has(path) === true || isMatch(path);
      if (!isFound && !isLoaded && found?.names.has(path) !== true) continue;
      const expanded = isFound ? isLoaded : !closed.has(path);
      const at = rows.push({ kind: 'node', path, name, level, posInSet: 0, setSize: 0, expanded }) - 1;
      if (isFound) matches.push(path);
      if (isFound && expanded) appendChildren(rows, input, path, level + 1);
      if (!isFound && !appendMatches(path, level + 1)) rows.length = at;
      else kept.push(at);
      if (!expanded && rows.length > at) rows.length = at + 1;
    }
    kept.forEach((at, index) => {
      rows[at] = { ...(rows[at] as NodeRow), posInSet: index + 1, setSize: kept.length };
    });
    return kept.length > 0;
  };
  const { root } = input;
  const expanded = !closed.has(root);
  rows.push({
    kind: 'node',
    path: root,
    name: nodeName(root) || '/',
    level: 1,
    posInSet: 1,
    setSize: 1,
    expanded,
  });
  appendMatches(root, 2);
  return { rows: expanded ? rows : rows.slice(0, 1), matches };
}
