import {
  keepPreviousData,
  queryOptions,
  useMutation,
  useQuery,
  useQueryClient,
  type QueryClient,
  type UseQueryResult,
} from '@tanstack/react-query';
import { ApiError, isApiError } from '@/lib/api/errors';
import type { CreateNodeRequest, NodeResponse, SetAclRequest, SetDataRequest } from '@/lib/api/znodes';
import { parentPath } from '@/lib/protocol/path';
import { api, apiQuery } from './api';
import { nodeAddress, type NodeReading } from './node-address';
import { usePointInTime } from './point-in-time';
import { childrenKey, listsKey, nodeKey } from './tree-keys';

/** The reason for a change, which the journal stores. */
export interface WithReason {
  readonly reason?: string;
}

/** Whether the read failed because the znode is only an ancestor of the paths that the user may see. */
export const isAncestorOnlyError = (error: unknown): boolean =>
  isApiError(error, 'FORBIDDEN') && error.details['isWay'] === true;

export async function readNode(
  cluster: string,
  path: string,
  how: NodeReading,
  signal?: AbortSignal,
): Promise<NodeResponse> {
  const node = await api('GET clusters/[cluster]/node', { ...nodeAddress(cluster, path, how), signal });
  if ('isWay' in node) throw new ApiError('FORBIDDEN', `Your roles grant only znodes below ${path}.`, node);
  return node;
}

/** `full` also loads values that are omitted by default for their size. `reveal` also loads masked values. */
export function nodeQuery(cluster: string, path: string, full = false, sync = false, reveal = false) {
  return queryOptions({
    queryKey: [...nodeKey(cluster, path), { full, sync, reveal }] as const,
    queryFn: ({ signal }) => readNode(cluster, path, { full, sync, reveal }, signal),
    staleTime: Number.POSITIVE_INFINITY,
    // Errors such as NO_AUTH and NO_NODE are final. Live events trigger a refetch when the znode changes.
    retry: (failures, error) => failures < 2 && isApiError(error, 'TIMEOUT'),
  });
}

/** A znode at a point in time never changes, so it is never refetched. */
function pastNodeQuery(cluster: string, path: string, at: number, full: boolean, reveal: boolean) {
  return queryOptions({
    queryKey: ['nodeAt', cluster, at, path, { full, reveal }] as const,
    queryFn: ({ signal }) => readNode(cluster, path, { full, reveal, at }, signal),
    staleTime: Number.POSITIVE_INFINITY,
    retry: false,
  });
}

export function useNode(
  cluster: string,
  path: string,
  how: { readonly full: boolean; readonly sync: boolean; readonly reveal: boolean },
  /** Shown until the live znode has been read. */
  known?: NodeResponse,
): UseQueryResult<NodeResponse> {
  const at = usePointInTime()?.at ?? null;
  const now = useQuery({
    ...nodeQuery(cluster, path, how.full, how.sync, how.reveal),
    enabled: at === null,
    placeholderData: known,
  });
  const past = useQuery({
    ...pastNodeQuery(cluster, path, at ?? 0, how.full, how.reveal),
    enabled: at !== null,
  });
  return at === null ? now : past;
}

export function invalidateNode(client: QueryClient, cluster: string, path: string): Promise<unknown> {
  return Promise.all([
    client.invalidateQueries({ queryKey: nodeKey(cluster, path) }),
    client.invalidateQueries({ queryKey: childrenKey(cluster, path) }),
  ]);
}

export function useSetData(cluster: string) {
  const client = useQueryClient();
  return useMutation({
    mutationFn: ({ reason, ...body }: SetDataRequest & WithReason) =>
      api('PUT clusters/[cluster]/data', { cluster, body, reason }),
    onSettled: (_answer, _error, body) => client.invalidateQueries({ queryKey: nodeKey(cluster, body.path) }),
  });
}

export function useSetAcl(cluster: string) {
  const client = useQueryClient();
  return useMutation({
    mutationFn: ({ reason, ...body }: SetAclRequest & WithReason) =>
      api('PUT clusters/[cluster]/acl', { cluster, body, reason }),
    onSettled: (_answer, _error, body) => client.invalidateQueries({ queryKey: nodeKey(cluster, body.path) }),
  });
}

/** Computes the digest id for a user and password. Neither is cached. */
export function useDigest(cluster: string) {
  return useMutation({
    mutationFn: (body: { user: string; password: string }) =>
      api('POST clusters/[cluster]/digest', { cluster, body }),
    gcTime: 0,
  });
}

export function createModesQuery(cluster: string, path: string) {
  return queryOptions({
    ...apiQuery('GET clusters/[cluster]/create-modes', { cluster, query: { path } }),
    // The response has the parent's ACL, which no watch reports.
    staleTime: 0,
    gcTime: 0,
  });
}

/** Returns the ancestors of the path that do not exist. Disabled while `path` is null. */
export function missingParentsQuery(cluster: string, path: string | null) {
  return queryOptions({
    ...apiQuery(
      'GET clusters/[cluster]/missing-parents',
      path === null ? null : { cluster, query: { path } },
    ),
    staleTime: 0,
    placeholderData: keepPreviousData,
  });
}

export const useMissingParents = (cluster: string, path: string | null) =>
  useQuery(missingParentsQuery(cluster, path));

export function useCreateNode(cluster: string) {
  const client = useQueryClient();
  return useMutation({
    mutationFn: ({ reason, ...body }: CreateNodeRequest & WithReason) =>
      api('POST clusters/[cluster]/node', { cluster, body, reason }),
    onSettled: (_answer, _error, { path, parents }) => {
      // The topmost new parent changes the children of a znode further up, so all lists are invalidated.
      if (parents === true) return client.invalidateQueries({ queryKey: listsKey(cluster, null) });
      return invalidateNode(client, cluster, parentPath(path));
    },
  });
}
