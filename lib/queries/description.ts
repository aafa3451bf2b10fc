import { useQuery } from '@tanstack/react-query';
import type { ApiDescription } from '@/lib/api/description';
import { apiQuery } from './api';
import type { RouteQuery } from './routes';

export const useDescription = (lang: RouteQuery<'GET openapi.json'>['lang']) =>
  useQuery({
    ...apiQuery('GET openapi.json', { query: { lang } }),
    // The route's schema does not describe OpenAPI itself.
    select: (document) => document as unknown as ApiDescription,
    staleTime: Infinity,
  });
