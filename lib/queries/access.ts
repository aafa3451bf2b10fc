import { keepPreviousData, useQuery } from '@tanstack/react-query';
import type { AccessResponse } from '@/lib/api/access';
import { request } from './fetcher';
import { apiPaths } from './paths';

export interface AccessParams {
  readonly user?: string | undefined;
  readonly groups?: string | undefined;
  readonly cluster?: string | undefined;
  readonly right?: string | undefined;
  readonly path?: string | undefined;
}

export function useAccess(params: AccessParams) {
  const query = { ...params };
  return useQuery({
    queryKey: ['access', query],
    queryFn: ({ signal }) => request<AccessResponse>(apiPaths.access(query), { signal }),
    placeholderData: keepPreviousData,
  });
}
