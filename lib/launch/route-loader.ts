import { readFile } from 'node:fs/promises';
import { createRequire } from 'node:module';
import path from 'node:path';
import { setImmediate } from 'node:timers/promises';
import { builtRoutesIn, type BuiltRoute } from './addresses';

/**
 * Next loads the code of a route or page at its first request, all at once, which would block every other request for up
 * to half a second. This does most of that work beforehand.
 */

/** It exports the start of the services, and so imports most of the modules that routes share. */
const commonRoute = '/api/health';

/** As in lib/services/start.ts. */
interface Services {
  prepareServices(): Promise<void>;
}

interface CommonEntry {
  readonly routeModule: { ensureUserland(): Promise<void>; readonly userland: Services };
}

export class RouteLoader {
  private readonly build: string;
  private readonly require: NodeJS.Require;
  /** The routes that are not loaded yet, with their loading if it has begun. */
  private readonly waiting: Map<BuiltRoute, Promise<void> | null>;

  /** `root` contains `.next`. */
  constructor(root: string) {
    this.build = path.join(root, '.next');
    this.require = createRequire(path.join(root, 'package.json'));
    this.waiting = new Map(builtRoutesIn(root).map((route) => [route, null]));
  }

  /** Running modules cannot be divided, so call this before the console serves. */
  async loadServices(): Promise<Services> {
    const { routeModule } = this.require(this.matching(commonRoute)[0]!.file) as CommonEntry;
    await routeModule.ensureUserland();
    return routeModule.userland;
  }

  /** Compiles the chunks that a URL needs one at a time, and serves other requests in between. */
  async compile(url: string): Promise<void> {
    for (const route of this.matching(url.split('?', 1)[0]!)) {
      // Next reports a file that cannot be loaded.
      const loading = this.waiting.get(route) ?? this.compileChunks(route).catch(() => undefined);
      this.waiting.set(route, loading);
      await loading;
      this.waiting.delete(route);
    }
  }

  private matching(pathname: string): BuiltRoute[] {
    return [...this.waiting.keys()].filter(({ pattern }) => pattern.test(pathname));
  }

  private async compileChunks({ file }: BuiltRoute): Promise<void> {
    for (const [, name] of (await readFile(file, 'utf8')).matchAll(/\.c\("(server\/chunks\/[^"]+)"\)/g)) {
      this.require(path.join(this.build, name!));
      await setImmediate();
    }
  }
}
