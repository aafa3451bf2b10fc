import { route, type RouteHandler } from '@/lib/services/http';
import { z } from 'zod';
import { consoleHost } from '@/lib/config/host';
import { TimeSlice } from '@/lib/data/subtree/time-slice';
import { needsLogin } from '@/lib/services/core/access/person';
import { knownClusters } from '@/lib/services/core/clusters/find';
import { openApiOf, type DescribedRoute } from '@/lib/services/entry/openapi/document';

const methods = ['GET', 'POST', 'PUT', 'PATCH', 'DELETE'];

/** Maps the file of each route to a function that loads it, so new routes are included automatically. */
const modules = import.meta.glob<Readonly<Record<string, RouteHandler | undefined>>>('/app/api/**/route.ts');

/** Yields to the event loop between routes: there are many, and each takes a few milliseconds to load. */
async function allRoutes(): Promise<DescribedRoute[]> {
  const routes: DescribedRoute[] = [];
  const slice = new TimeSlice();
  for (const [file, load] of Object.entries(modules)) {
    await slice.yieldIfDue();
    const path = file.slice('/app/api/'.length, -'/route.ts'.length);
    const handlers = await load();
    for (const method of methods) {
      const handler = handlers[method];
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
