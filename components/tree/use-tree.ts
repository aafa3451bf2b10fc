'use client';

import { useQueryClient } from '@tanstack/react-query';
import { useCallback, useDeferredValue, useMemo } from 'react';
import { useDisplay } from '@/components/ui/display';
import { clockOf } from '@/lib/base/format';
import { ApiError } from '@/lib/api/errors';
import { useChildLists, type ChildList } from '@/lib/queries/children';
import { childrenKey, listsKey } from '@/lib/queries/tree-keys';
import { useLingeringLists } from '@/lib/queries/deleted-children';
import { usePointInTime } from '@/lib/queries/point-in-time';
import { countRows, reachable, visibleRows, type Folder, type TreeCounts, type TreeRow } from './tree-model';

/** Above this many children, the server also applies the filter, so that results do not wait for the whole list. */
const bigFolder = 20_000;

export interface Tree {
  readonly rows: readonly TreeRow[];
  readonly counts: TreeCounts;
  readonly folders: ReadonlyMap<string, Folder>;
  /** Reloads one znode's children. An oversize list is reloaded only on the user's request. */
  readonly reload: (path: string) => void;
  readonly reloadAll: () => void;
}

/** Returns the tree's rows, and loads each list of children when it is first needed. */
export function useTree(cluster: string, root: string, expanded: ReadonlySet<string>, filter: string): Tree {
  const client = useQueryClient();
  const at = usePointInTime()?.at ?? null;
  const { zone } = useDisplay();
  const deferredFilter = useDeferredValue(filter.trim());
  const open = useMemo(() => reachable({ root, expanded }), [root, expanded]);
  const whole = useChildLists(
    client,
    cluster,
    useMemo(() => open.map((path) => ({ path, filter: '' })), [open]),
  );
  const big = open.filter((_path, index) => (whole[index]?.data?.total ?? 0) > bigFolder).join('\0');
  const searched = useMemo(
    () =>
      deferredFilter === '' || big === ''
        ? []
        : big.split('\0').map((path) => ({ path, filter: deferredFilter })),
    [big, deferredFilter],
  );
  const found = useChildLists(client, cluster, searched);
  const folders = useFolders(open, whole, searched, found);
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
  const input = useMemo(
    () => ({ root, expanded, folders, lingering, filter: deferredFilter, clock: clockOf(zone) }),
    [root, expanded, folders, lingering, deferredFilter, zone],
  );
  const rows = useMemo(() => visibleRows(input), [input]);
  const counts = useMemo(() => countRows(rows, input), [rows, input]);
  const reload = useCallback(
    (path: string) => void client.invalidateQueries({ queryKey: childrenKey(cluster, path, undefined, at) }),
    [client, cluster, at],
  );
  const reloadAll = useCallback(
    () => void client.invalidateQueries({ queryKey: listsKey(cluster, at) }),
    [client, cluster, at],
  );
  return { rows, counts, folders, reload, reloadAll };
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
    const folders = new Map(open.map((path, index) => [path, folderOf(whole[index], '')]));
    searched.forEach(({ path, filter }, index) => {
      const result = found[index];
      const own = folders.get(path);
      // Until the server's filtered list arrives, the loaded names are filtered locally.
      if (result?.data !== undefined && own !== undefined && own.names.length < (own.total ?? 0)) {
        folders.set(path, folderOf(result, filter));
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

function folderOf(result: Result | undefined, serverFilter: string): Folder {
  const { data, error = null, isFetching = true } = result ?? {};
  return {
    names: data?.names ?? [],
    total: data?.total ?? null,
    matching: data?.matching ?? null,
    serverFilter,
    loading: isFetching,
    fault: error === null ? null : rowErrorOf(error),
  };
}

function rowErrorOf(error: Error): { code: string; message: string } {
  return { code: error instanceof ApiError ? error.code : 'INTERNAL', message: error.message };
}
