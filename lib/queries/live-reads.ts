import type { StatView } from '@/lib/api/common';
import { ApiError, isApiError } from '@/lib/api/errors';
import type { ChildrenResponse, NodeResponse } from '@/lib/api/znodes';
import { nodeName, parentPath } from '@/lib/protocol/path';
import { api } from './api';

/**
 * The reads behind a user's watches. They use the tree's routes, so roles, ACLs and masks apply. Each returns null for
 * a missing znode and undefined for one that may not be read, and throws if a later attempt may succeed.
 */
export interface WatchReads {
  /** The paths must have the same parent. */
  readonly stats: (paths: readonly string[]) => Promise<(StatView | null | undefined)[]>;
  readonly node: (
    path: string,
  ) => Promise<Pick<NodeResponse, 'stat' | 'data' | 'dataOmitted'> | null | undefined>;
  readonly children: (
    path: string,
    limit: number,
  ) => Promise<Pick<ChildrenResponse, 'stat' | 'total' | 'names'> | null | undefined>;
}

function missingOrRefused(error: unknown): null | undefined {
  if (isApiError(error, 'NO_NODE')) return null;
  if ((['FORBIDDEN', 'NO_AUTH', 'TOO_LARGE'] as const).some((code) => isApiError(error, code)))
    return undefined;
  throw error;
}

export function watchReads(cluster: string): WatchReads {
  const node: WatchReads['node'] = (path) =>
    api('GET clusters/[cluster]/node', { cluster, query: { path } }).then(
      (answer) => ('isWay' in answer ? undefined : answer),
      missingOrRefused,
    );
  return {
    node,
    children: (path, limit) =>
      api('GET clusters/[cluster]/children', { cluster, query: { path, limit } }).catch(missingOrRefused),
    async stats(paths) {
      const [first] = paths;
      if (first === undefined) return [];
      if (first === '/') return [(await node(first))?.stat];
      const body = { path: parentPath(first), names: paths.map(nodeName) };
      const answer = await api('POST clusters/[cluster]/stats', { cluster, body }).catch(missingOrRefused);
      if (answer === null || answer === undefined) return paths.map(() => answer);
      return answer.children.map(({ stat, fault }) => {
        if (stat !== null) return stat;
        if (fault === null || fault.code === 'NO_AUTH') return undefined;
        if (fault.code === 'NO_NODE') return null;
        throw new ApiError('DISCONNECTED', fault.message);
      });
    },
  };
}
