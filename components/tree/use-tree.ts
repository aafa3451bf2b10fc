'use client';

import { useQueryClient } from '@tanstack/react-query';
import { useCallback, useDeferredValue, useMemo } from 'react';
import { useDisplay } from '@/components/ui/display';
import { clockOf } from '@/lib/base/format';
import { longestWordOf } from '@/lib/base/matches-words';
import { ApiError } from '@/lib/api/errors';
import { ancestorPaths } from '@/lib/protocol/path';
import { useChildLists, type ChildList } from '@/lib/queries/children';
import { childrenKey } from '@/lib/queries/tree-keys';
import { useLingeringLists } from '@/lib/queries/deleted-children';
import { useRowStore } from '@/lib/queries/live';
import { usePointInTime } from '@/lib/queries/point-in-time';
import { filteredTree, matcherOf, type FilteredTree, type TreeFilter } from './tree-filter';
import { reachable, visibleRows, type Folder } from './tree-model';
import { useEntrances } from './use-entrances';

/** Above this many children, the server also filters by one word, so that results do not wait for the whole list. */
const bigFolder = 20_000;

/** A link or a command can open hundreds of folders. Only the last few request the Stats of their first rows with the list. */
const foldersWithRows = 6;

const root = '/';

export interface Tree extends FilteredTree {
  /** The text that the rows are filtered by. It lags behind fast typing. */
  readonly text: string;
  readonly folders: ReadonlyMap<string, Folder>;
  /** Where a search of the whole tree starts. */
  readonly start: string;
  /** Reloads one znode's children. An oversize list is reloaded only on the user's request. */
  readonly reload: (path: string) => void;
}

/** Returns the tree's rows, and loads each list of children when it is first needed. */
export function useTree(
  cluster: string,
  selected: string,
  expanded: ReadonlySet<string>,
  filter: Omit<TreeFilter, 'clock'>,
): Tree {
  const client = useQueryClient();
  const at = usePointInTime()?.at ?? null;
  const rows = useRowStore();
  const { zone } = useDisplay();
  const clock = useMemo(() => clockOf(zone), [zone]);
  const deferredText = useDeferredValue(filter.text);
  const text = filter.text === '' ? '' : deferredText;
  const open = useMemo(() => reachable({ root, expanded }), [expanded]);
  const whole = useChildLists(
    client,
    cluster,
    open.map((path, index) => ({
      path,
      filter: '',
      ...(index >= open.length - foldersWithRows && { rows }),
    })),
  );
  const big = open.filter((_path, index) => (whole[index]?.data?.total ?? 0) > bigFolder).join('\0');
  const searched = useMemo(() => {
    if (text === '' || text.startsWith('/') || big === '') return [];
    const isMatch = matcherOf({ text, clock });
    // Inside a match, all children are shown.
    const outside = big.split('\0').filter((path) => ![...ancestorPaths(path), path].some(isMatch));
    return outside.map((path) => ({ path, filter: longestWordOf(text) }));
  }, [big, text, clock]);
  const found = useChildLists(client, cluster, searched);
  const listed = useFolders(open, whole, searched, found);
  const { folders, start } = useEntrances(cluster, at === null ? selected : null, listed);
  const complete = useMemo(
    () =>
      new Map(
        [...folders].flatMap(([path, { names, total, fault }]) =>
          fault === null && names.length === total ? [[path, names]] : [],
        ),
      ),
    [folders],
  );
  const lingering = useLingeringLists(at, complete);
  const { found: foundZnodes, closed } = filter;
  const shown = useMemo(() => {
    const input = { root, expanded, folders, lingering };
    if (text === '') return { rows: visibleRows(input), matches: [] };
    return filteredTree(input, { text, clock, found: foundZnodes, closed });
  }, [expanded, folders, lingering, text, clock, foundZnodes, closed]);
  const reload = useCallback(
    (path: string) => void client.invalidateQueries({ queryKey: childrenKey(cluster, path, undefined, at) }),
    [client, cluster, at],
  );
  return { ...shown, text, folders, start, reload };
}

type Result = {
  readonly data: ChildList | undefined;
  readonly error: Error | null;
  readonly isFetching: boolean;
};

function useFolders(
  open: readonly string[],
  whole: readonly Result[],
  searched: readonly { readonly path: string; readonly filter: string }[],
  found: readonly Result[],
): ReadonlyMap<string, Folder> {
  // The results are new objects on every render, but their contents are stable.
  const deps = [...whole, ...found].flatMap(({ data, error, isFetching }) => [data, error, isFetching]);
  const signature = deps.map(identity).join();
  return useMemo(() => {
    const folders = new Map(open.map((path, index) => [path, folderOf(whole[index])]));
    searched.forEach(({ path }, index) => {
      const result = found[index];
      const own = folders.get(path);
      // Until the server's filtered list arrives, the loaded names are filtered locally.
      if (result?.data !== undefined && own !== undefined && own.names.length < (own.total ?? 0)) {
        folders.set(path, folderOf(result));
      }
    });
    return folders;
    // oxlint-disable-next-line react/exhaustive-deps -- the signature spells out what `whole` and `found` hold
  }, [open, searched, signature]);
}

const identities = new WeakMap<object, number>();
let nextIdentity = 1;

/** Returns a stable id for an object, so that any number of values fit in one entry of a dependency list. */
function identity(value: unknown): string {
  if (typeof value !== 'object' || value === null) return String(value);
  let known = identities.get(value);
  if (known === undefined) identities.set(value, (known = nextIdentity++));
  return String(known);
}

function folderOf(result: Result | undefined): Folder {
  const { data, error = null, isFetching = true } = result ?? {};
  return {
    names: data?.names ?? [],
    total: data?.total ?? null,
    matching: data?.matching ?? null,
    loading: isFetching,
    fault: error === null ? null : rowErrorOf(error),
  };
}

function rowErrorOf(error: Error): { code: string; message: string } {
  return { code: error instanceof ApiError ? error.code : 'INTERNAL', message: error.message };
}
