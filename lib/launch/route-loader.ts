import { once } from 'node:events';
import { createServer, request, type IncomingMessage } from 'node:http';
import type { Socket } from 'node:net';
import { duplexPair } from 'node:stream';
import { installedServices, pageHeader, type Services } from '@/lib/config/host';
import { builtBasePath } from './built-base-path.ts';
import type { NextApp } from './next-app';

/** This route installs the services when it is loaded. */
const route = '/api/health';

/**
 * Makes Next load the services, which takes too long to do while the console serves. The request travels in memory, and
 * Next answers OPTIONS itself, so no handler runs before the services are prepared.
 */
export async function loadServices(app: NextApp): Promise<Services> {
  const [near, far] = duplexPair();
  const handle = app.getRequestHandler();
  createServer((...exchange) => void handle(...exchange)).emit('connection', far);
  const sent = request({
    createConnection: () => near as Socket,
    method: 'OPTIONS',
    path: builtBasePath + route,
    headers: { [pageHeader]: route },
  });
  const [response] = (await once(sent.end(), 'response')) as [IncomingMessage];
  await once(response.resume(), 'end');
  near.destroy();
  far.destroy();
  const services = installedServices();
  if (services === undefined)
    throw new Error(`The console's services could not be loaded: ${route} answered ${response.statusCode}.`);
  return services;
}
