import { route } from '@/lib/services/http';
import { healthResponse } from '@/lib/api/health';
import { clock } from '@/lib/config/clock';
import { installServices } from '@/lib/config/host';
import { prepareServices } from '@/lib/services/start';
import { health } from '@/lib/services/health/self-monitoring/health';

/** Liveness probe. Returns the health of the console. */
export const GET = route({ auth: 'everybody', reply: healthResponse }, () => health(clock.now()));

// The launcher starts the services from here (lib/launch/route-loader.ts), so that they share their modules with the routes.
installServices({ prepareServices });
