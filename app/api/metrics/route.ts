import { rawRoute } from '@/lib/services/http';
import { completeResponse, replyHeaders } from '@/lib/services/core/http/compressed';
import { scrape } from '@/lib/services/health/self-monitoring/metrics';

export const GET = rawRoute('people', async (request) =>
  completeResponse(request, await scrape(), replyHeaders('text/plain; version=0.0.4; charset=utf-8')),
);
