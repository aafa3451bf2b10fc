import { skipToken, useMutation, useQuery, useQueryClient } from '@tanstack/react-query';
import { useEffect, useMemo } from 'react';
import type { DeclareEncoding } from '@/lib/api/encodings';
import type { Encoding } from '@/lib/base/encodings';
import { encodingFinder, type EncodingAt } from '@/lib/data/values/encodings';
import { codecOf, utf8Codec, type TextCodec } from '@/lib/data/values/text-codec';
import { api, apiQuery } from './api';
import { readValuesAgain } from './outdated-values';
import { nodeKey } from './tree-keys';

/** The encodings that are declared for a cluster's subtrees, which all users share. A znode's response has its own. */

export const encodingsQuery = (cluster: string) => apiQuery('GET clusters/[cluster]/encodings', { cluster });

export const useDeclarations = (cluster: string) => useQuery(encodingsQuery(cluster));

/** Null until the declarations have loaded. No text may be encoded for a write before that. */
export function useEncodingAt(cluster: string): EncodingAt | null {
  const paths = useDeclarations(cluster).data?.paths;
  return useMemo(() => (paths === undefined ? null : encodingFinder(paths)), [paths]);
}

/** For display only, because it falls back to UTF-8 if the declarations cannot be read. Null while they load. */
export function useShownEncoding(cluster: string, path: string): Encoding | null {
  const { data, errorUpdateCount } = useDeclarations(cluster);
  return data === undefined && errorUpdateCount === 0 ? null : encodingFinder(data?.paths ?? [])(path);
}

/**
 * For a review: reads the declarations again, because no watch reports that another user has changed them. Returns false
 * until `used` is known to be current, and meanwhile has the znode read again, whose draft then follows.
 */
export function useIsCurrentEncoding(cluster: string, path: string, used: Encoding): boolean {
  const client = useQueryClient();
  const { data, isFetchedAfterMount, isError } = useQuery({
    ...encodingsQuery(cluster),
    refetchOnMount: 'always',
  });
  const isOutdated = isFetchedAfterMount && !isError && encodingFinder(data?.paths ?? [])(path) !== used;
  useEffect(() => {
    if (isOutdated) void client.invalidateQueries({ queryKey: nodeKey(cluster, path) });
  }, [isOutdated, client, cluster, path]);
  return isFetchedAfterMount && !isOutdated;
}

/** Null until the encoder has loaded. */
export function useCodec(encoding: Encoding | null): TextCodec | null {
  const { data = null } = useQuery({
    queryKey: ['codec', encoding],
    queryFn: encoding === null || encoding === 'utf-8' ? skipToken : () => codecOf(encoding),
    staleTime: Infinity,
  });
  return encoding === 'utf-8' ? utf8Codec : data;
}

/** Resolves when the values on screen have been read again. */
export function useDeclareEncoding(cluster: string) {
  const client = useQueryClient();
  return useMutation({
    mutationFn: (body: DeclareEncoding) => api('PUT clusters/[cluster]/encodings', { cluster, body }),
    onSuccess: () => readValuesAgain(client),
  });
}
