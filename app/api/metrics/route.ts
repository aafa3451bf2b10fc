import { rawRoute } from '@/lib/services/http';
import { scrape } from '@/lib/services/health/self-monitoring/metrics';

export const GET = rawRoute(
  'people',
  async () =>
    new Response(await scrape(), {
      headers: { 'content-type': 'text/plain; version=0.0.4; charset=utf-8', 'cache-control': 'no-store' },
    }),
);
