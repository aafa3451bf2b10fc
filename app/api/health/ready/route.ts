import { rawRoute } from '@/lib/services/http';
import { healthResponse } from '@/lib/api/health';
import { clock } from '@/lib/config/clock';
import { health } from '@/lib/services/health/self-monitoring/health';

/** Readiness probe. Returns 200 if the console can serve requests, or else 503 with the same body. */
export const GET = rawRoute('everybody', () => {
  const body = healthResponse.parse(health(clock.now()));
  return Response.json(body, { status: body.ready ? 200 : 503, headers: { 'cache-control': 'no-store' } });
});
