import { keepPreviousData, useQuery } from '@tanstack/react-query';
import { apiQuery } from './api';
import type { RouteQuery } from './routes';

export type AccessParams = RouteQuery<'GET access'>;

export function useAccess(query: AccessParams) {
  return useQuery({
    ...apiQuery('GET access', { query }),
    placeholderData: keepPreviousData,
  });
}
