'use client';

import { useQueryClient, type UseQueryResult } from '@tanstack/react-query';
import { useEffect, useMemo, useState } from 'react';
import { useClusterDrafts } from '@/components/editing/use-draft';
import type { SaveTarget } from '@/components/editing/use-save';
import { isApiError } from '@/lib/api/errors';
import type { NodeResponse } from '@/lib/api/znodes';
import { placeholderBytesMax } from '@/lib/queries/folder-placeholder';
import { childrenQuery } from '@/lib/queries/children';
import { useCluster } from '@/lib/queries/clusters';
import { drafts } from '@/lib/queries/drafts';
import { knownNode } from '@/lib/queries/known-node';
import { useLive, useLiveNode, useRowStore } from '@/lib/queries/live';
import { watchKey } from '@/lib/queries/live-client';
import { withNewMask } from '@/lib/queries/masks';
import { usePointInTime } from '@/lib/queries/point-in-time';
import { nodeKey } from '@/lib/queries/tree-keys';
import { useNode } from '@/lib/queries/znodes';
import { isValueRecord } from './value/value-record';

export interface ShownNode {
  readonly query: UseQueryResult<NodeResponse>;
  /** The last successful read. It stays on screen after a deletion or an error, unless the ACL now denies access. */
  readonly node: NodeResponse | undefined;
  readonly readError: Error | null;
  readonly gone: boolean;
  readonly hasDrafts: boolean;
  readonly target: SaveTarget;
  readonly sync: boolean;
  readonly setSync: (sync: boolean) => void;
  readonly loadFull: () => void;
  readonly reveal: () => void;
}

const answers = ['FORBIDDEN', 'NO_AUTH', 'NO_NODE'] as const;

/** A query without data drops its error during each refresh. An error that describes the znode must stay on screen. */
function useReadError(path: string, { error, isPending, errorUpdateCount }: UseQueryResult): Error | null {
  const [last, setLast] = useState({ path, error });
  const isRefreshing = isPending && errorUpdateCount > 0 && last.path === path;
  if (isRefreshing && answers.some((code) => isApiError(last.error, code))) return last.error;
  if (last.path !== path || last.error !== error) setLast({ path, error });
  return error;
}

/** Returns the znode as its row has just shown it. */
function useKnownNode(path: string): NodeResponse | undefined {
  const { client, rows } = useLive();
  return useMemo(() => {
    const isWatched = client.getState().watches.get(watchKey({ path, mode: 'node' }))?.active === true;
    return knownNode(rows, path, isWatched);
  }, [client, rows, path]);
}

/** A longer list is only read when it is shown. */
const earlyChildrenMax = 1_000;

/** Requests a folder's children together with the folder, if its row suggests that it opens on them. */
function useEarlyChildren(cluster: string, path: string): void {
  const client = useQueryClient();
  const rows = useRowStore();
  const at = usePointInTime()?.at ?? null;
  useEffect(() => {
    const { stat, fault } = rows.get(path) ?? {};
    if (!stat || fault !== null || stat.dataLength > placeholderBytesMax) return;
    if (stat.numChildren === 0 || stat.numChildren > earlyChildrenMax) return;
    const query = childrenQuery(client, cluster, path, '', at, rows);
    // A list that has failed may be oversize, so it is not requested again.
    if (client.getQueryState(query.queryKey)?.error) return;
    void client.prefetchQuery(query);
    // Only a preload: the tab loads its code again, and reports a failure.
    void import('./children/children-tab').catch(() => undefined);
  }, [client, rows, cluster, path, at]);
}

/** No watch reports a change of an ACL. So a znode that is opened again is shown at once, and read again. */
function useExpiry(cluster: string, path: string): void {
  const client = useQueryClient();
  useEffect(
    () => () => void client.invalidateQueries({ queryKey: nodeKey(cluster, path), refetchType: 'none' }),
    [client, cluster, path],
  );
}

/** Reads the znode of the pane, and keeps it up to date. */
export function useShownNode(cluster: string, path: string): ShownNode {
  const [full, setFull] = useState<string | null>(null);
  const [sync, setSync] = useState(false);
  /** The value is masked again as soon as the user leaves the znode. */
  const [revealed, setRevealed] = useState<string | null>(null);
  if (revealed !== null && revealed !== path) setRevealed(null);
  const how = { full: full === path, sync, reveal: revealed === path };
  const known = useKnownNode(path);
  const query = useNode(cluster, path, how, Object.values(how).includes(true) ? undefined : known);
  useEarlyChildren(cluster, path);
  useExpiry(cluster, path);
  const { rows } = useLive();
  const shownRows = useRowStore();
  useEffect(() => query.data && shownRows.noteAcl(query.data), [shownRows, query.data]);
  const isRead = query.isSuccess && !query.isPlaceholderData;
  // A Stat that arrived during the first read could not be compared with the znode yet, so it is compared now.
  useEffect(() => (isRead ? rows.recheck(path) : undefined), [rows, path, isRead]);
  // Watches the znode itself, because its tree row may be off screen or removed before its delete event arrives.
  useLiveNode(path);
  const readError = useReadError(path, query);
  const gone = isApiError(readError, 'NO_NODE');
  const keys = useClusterDrafts(cluster).filter((key) => key.path === path);
  const draft = keys.find(({ part }) => part === 'value');
  // A merge needs the current value, however large it is.
  if (draft !== undefined && full !== path && query.data?.dataOmitted === 'tooLarge') setFull(path);
  const [last, setLast] = useState(query.data);
  const isDenied = isApiError(readError, 'NO_AUTH');
  const current = isDenied ? undefined : query.data;
  if (current !== undefined && current !== last) setLast(current);
  // NO_AUTH proves that the cached ACL is outdated.
  // The last read is dropped, unless a draft needs it, and then only its ACL is.
  if (isDenied && last?.path === path && (keys.length === 0 || last.acl !== null))
    setLast(keys.length === 0 ? undefined : { ...last, acl: null });
  const drafted = useMemo(() => {
    const record = gone && draft !== undefined ? drafts.read(draft) : null;
    if (!isValueRecord(record)) return undefined;
    return { ...record.znode, encoding: record.znode.encoding ?? 'utf-8', data: record.base.content };
  }, [gone, draft]);
  const read = current ?? (last?.path === path ? last : undefined);
  // A deleted znode's omitted value can no longer be revealed or loaded, so the copy in its draft is used instead.
  const latest = read?.dataOmitted === null ? read : (drafted ?? read);
  const info = useCluster(cluster);
  const node = useMemo(
    () => (latest === undefined || how.reveal ? latest : withNewMask(info, latest)),
    [info, latest, how.reveal],
  );
  const reread = async (): Promise<NodeResponse | null> => {
    const { data, error } = await query.refetch();
    if (error !== null && !isApiError(error, 'NO_NODE')) throw error;
    return error === null ? data! : null;
  };
  return {
    query,
    node,
    readError,
    gone,
    hasDrafts: keys.length > 0,
    target: { current: gone ? null : (node ?? null), reread },
    sync,
    setSync,
    loadFull: () => setFull(path),
    reveal: () => setRevealed(path),
  };
}
