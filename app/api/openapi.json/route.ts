import { route, type RouteHandler } from '@/lib/services/http';
import { z } from 'zod';
import { consoleHost } from '@/lib/config/host';
import { TimeSlice } from '@/lib/data/subtree/time-slice';
import { needsLogin } from '@/lib/services/core/access/person';
import { knownClusters } from '@/lib/services/core/clusters/find';
import { openApiOf, type DescribedRoute } from '@/lib/services/entry/openapi/document';

const methods = ['GET', 'POST', 'PUT', 'PATCH', 'DELETE'];

/** The result of the bundler's `require.context`: all matching modules, so new routes are included automatically. */
interface Modules {
  keys(): string[];
  (name: string): Readonly<Record<string, RouteHandler | undefined>>;
}
type Bundler = { context(folder: string, isDeep: boolean, names: RegExp): Modules };

/** Yields to the event loop between routes: there are many, and each takes a few milliseconds to load. */
async function allRoutes(): Promise<DescribedRoute[]> {
  const modules = (require as unknown as Bundler).context('..', true, /route\.ts$/);
  const routes: DescribedRoute[] = [];
  const slice = new TimeSlice();
  for (const file of modules.keys()) {
    await slice.yieldIfDue();
    const path = file.replace(/^\.\//, '').replace(/\/route\.ts$/, '');
    for (const method of methods) {
      const handler = modules(file)[method];
      if (handler !== undefined) routes.push({ path, method, spec: handler.spec });
    }
  }
  return routes;
}

const query = z.object({
  lang: z.enum(['en', 'zh-CN']).catch('en').default('en').describe('The language of the summaries'),
});

export const GET = route(
  { auth: 'people', query, reply: z.record(z.string(), z.unknown()) },
  async (input) => {
    const { settings, version } = consoleHost();
    return {
      ...openApiOf(await allRoutes(), {
        version,
        locale: input.query.lang,
        url: settings.access.publicUrl ?? settings.basePath,
        needsLogin: needsLogin(),
        cluster: knownClusters()[0]?.id,
      }),
    };
  },
);
