import { useQuery } from '@tanstack/react-query';
import type { ApiDescription } from '@/lib/api/description';
import { request } from './fetcher';
import { apiPaths } from './paths';

export const useDescription = (locale: string) =>
  useQuery({
    queryKey: ['description', locale],
    queryFn: ({ signal }) => request<ApiDescription>(apiPaths.description(locale), { signal }),
    staleTime: Infinity,
  });
