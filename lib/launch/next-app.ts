import { readFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { createRequire } from 'node:module';
import path from 'node:path';
import type next from 'next';
import type nextConfig from 'next/dist/server/config';
import type { ConsoleSettings } from '@/lib/config/settings';
import { limitHeapGrowth } from './heap-growth';

export type NextApp = ReturnType<typeof next>;

/** Creates and prepares the Next app. `root` contains `.next` and Next's package. */
export async function startNext(root: string, dev: boolean, settings: ConsoleSettings): Promise<NextApp> {
  // next.config.js reads this, because responses are not rewritten in development.
  if (dev) process.env.ZOODECK_DEV_BASE_PATH = settings.basePath;
  else limitHeapGrowth();
  // With another value from the user's environment, Next would load development code that the package lacks.
  if (!dev) Object.assign(process.env, { NODE_ENV: 'production' });
  const requireFrom = createRequire(path.join(root, 'package.json'));
  if (!dev) await setBuiltConfig(root, requireFrom);
  const create = requireFrom('next') as typeof next;
  // Next would take over all upgrade requests, and drop those that offer HTTP/2. So it gets a dummy server.
  const httpServer = createServer();
  const app = create({
    dev,
    dir: root,
    hostname: settings.host,
    port: settings.port,
    quiet: true,
    httpServer,
  });
  // Next only handles upgrades on the server that it was given. Pages in development need them.
  app.getUpgradeHandler =
    () =>
    async (...upgrade) =>
      void httpServer.emit('upgrade', ...upgrade);
  await app.prepare();
  return app;
}

/** Passes Next its build-time configuration, as its standalone server does, so that it does not read next.config.js. */
async function setBuiltConfig(root: string, requireFrom: NodeJS.Require): Promise<void> {
  const file = path.join(root, '.next', 'required-server-files.json');
  const { config } = JSON.parse(readFileSync(file, 'utf8')) as { config: object };
  process.env.__NEXT_PRIVATE_STANDALONE_CONFIG = JSON.stringify(config);
  // The first load decides whether Next prints a line about the configuration.
  const { default: loadConfig } = requireFrom('next/dist/server/config') as { default: typeof nextConfig };
  await loadConfig('phase-production-server', root);
}
