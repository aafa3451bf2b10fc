import { readFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { createRequire } from 'node:module';
import path from 'node:path';
import type next from 'next';
import type nextConfig from 'next/dist/server/config';
import type { ConsoleSettings } from '@/lib/config/settings';

export type NextApp = ReturnType<typeof next>;

/** Next, ready to answer what the console's server hands to it. `root` holds `.next`, and Next among its packages. */
export async function startNext(root: string, dev: boolean, settings: ConsoleSettings): Promise<NextApp> {
  // What next.config.js builds for; nothing is rewritten in development.
  if (dev) process.env.ZOODECK_DEV_BASE_PATH = settings.basePath;
  const requireFrom = createRequire(path.join(root, 'package.json'));
  if (!dev) await setBuiltConfig(root, requireFrom);
  const create = requireFrom('next') as typeof next;
  // Next would take every request to upgrade, and so drop those of clients that offer HTTP/2: it gets a server that is none.
  const httpServer = createServer();
  const app = create({
    dev,
    dir: root,
    hostname: settings.host,
    port: settings.port,
    quiet: true,
    httpServer,
  });
  // Where it was given a server, Next answers only the upgrades that arrive there. Pages in development wait for one.
  app.getUpgradeHandler =
    () =>
    async (...upgrade) =>
      void httpServer.emit('upgrade', ...upgrade);
  await app.prepare();
  return app;
}

/** Next takes the configuration it was built with from here, as its standalone server does, and reads no next.config.js. */
async function setBuiltConfig(root: string, requireFrom: NodeJS.Require): Promise<void> {
  const file = path.join(root, '.next', 'required-server-files.json');
  const { config } = JSON.parse(readFileSync(file, 'utf8')) as { config: object };
  process.env.__NEXT_PRIVATE_STANDALONE_CONFIG = JSON.stringify(config);
  // Whoever loads it first decides whether a line about it is printed.
  const { default: loadConfig } = requireFrom('next/dist/server/config') as { default: typeof nextConfig };
  await loadConfig('phase-production-server', root);
}
