import { keepPreviousData, queryOptions, skipToken } from '@tanstack/react-query';
import { joinPath } from '@/lib/protocol/path';
import { api } from './api';

const shownMax = 10;
/** The server's filter matches anywhere in a name. The prefix matches are picked from this many results. */
const readMax = 200;

/** Paths under `parent` whose name starts with `prefix`, for completing a path as it is typed. */
export function completionQuery(
  cluster: string,
  completion: { readonly parent: string; readonly prefix: string } | null,
) {
  return queryOptions({
    queryKey: ['completion', cluster, completion?.parent, completion?.prefix],
    queryFn:
      completion === null
        ? skipToken
        : async ({ signal }) => {
            const { parent, prefix } = completion;
            const query = { path: parent, filter: prefix, limit: readMax };
            const { names } = await api('GET clusters/[cluster]/children', { cluster, query, signal });
            const lower = prefix.toLowerCase();
            return names
              .filter((name) => name.toLowerCase().startsWith(lower))
              .slice(0, shownMax)
              .map((name) => joinPath(parent, name));
          },
    retry: false,
    placeholderData: keepPreviousData,
  });
}
