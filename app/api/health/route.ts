import { route } from '@/lib/services/http';
import { healthResponse } from '@/lib/api/health';
import { clock } from '@/lib/config/clock';
import { health } from '@/lib/services/health/self-monitoring/health';

/** Liveness probe. Returns the health of the console. */
export const GET = route({ auth: 'everybody', reply: healthResponse }, () => health(clock.now()));

// The launcher calls this (lib/launch/route-loader.ts), so that routes and background work share their modules.
export { prepareServices } from '@/lib/services/start';
