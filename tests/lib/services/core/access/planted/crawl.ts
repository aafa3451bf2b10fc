import { jobs } from '@/lib/services/bulk/jobs/lifecycle/registry';
import type { JsonSchema } from '@/lib/services/entry/openapi/example';
import { bodies } from '../../../../../support/routes';
import { clusters, credential, namedSecrets, valueStart, vaults, type UserName, type World } from './world';

/** Calls the routes of the OpenAPI document and the tools that MCP lists, so that a new one is searched too. */

export interface Operation {
  readonly id: string;
  readonly query: readonly { name: string; required: boolean; schema: JsonSchema; example?: unknown }[];
  readonly example: unknown;
}

interface Described {
  readonly parameters: readonly (Operation['query'][number] & { in: string })[];
  readonly requestBody?: { content: { 'application/json': { example: unknown } } };
}

export async function operationsOf(world: World): Promise<Operation[]> {
  const { paths } = await world.json('op', 'GET openapi.json');
  return Object.entries<Record<string, Described>>(paths).flatMap(([path, methods]) =>
    Object.entries(methods).map(([method, { parameters, requestBody }]) => ({
      id: `${method.toUpperCase()} ${path.slice('/api/'.length).replaceAll('{', '[').replaceAll('}', ']')}`,
      query: parameters.filter((one) => one.in === 'query'),
      example: requestBody?.content['application/json'].example,
    })),
  );
}

const places = ['/app', credential, ...vaults, ...vaults.map((vault) => `${vault}/a`)];
/** The newest stored things of each kind. A crawl follows each change of permissions, so older ones have had theirs. */
const idsMax = 12;

function paramsOf({ ids }: World, { id: route }: Operation): Record<string, string>[] {
  const kind = /([a-z-]+)\/\[(id|stream|name)\]/.exec(route)?.[1];
  if (kind === undefined)
    return route.includes('[cluster]') ? clusters.map((cluster) => ({ cluster })) : [{}];
  const known = ids[kind]?.slice(-idsMax) ?? [
    { cluster: 'main', id: 'unknown', name: 'unknown', stream: 'unknown' },
  ];
  if (!route.endsWith('[seq]')) return known.map((one) => ({ ...one }));
  return known.flatMap((one) =>
    jobs()
      .store.items.page(one.id, { limit: 4 })
      .map(({ seq }) => ({ ...one, seq: String(seq) })),
  );
}

/** One query for each place, and one for each choice that a parameter offers. */
function queriesOf({ query }: Operation): string[] {
  const given: Record<string, unknown> = { path: '/app', by: 'all', below: '1', node: '/a', watch: '/app' };
  const base = Object.fromEntries(
    query.flatMap(({ name, required, example }) =>
      required || name in given ? [[name, String(given[name] ?? example)]] : [],
    ),
  );
  const choicesOf = ({ name, schema }: Operation['query'][number]): readonly unknown[] =>
    ({
      path: places,
      node: ['/b', ...vaults.map((vault) => `${vault.slice('/app'.length)}/a`)],
      q: [valueStart],
    })[name] ??
    schema.enum ??
    [];
  const variants = query.flatMap((one) => choicesOf(one).map((value) => ({ [one.name]: String(value) })));
  const reveals = query.some(({ name }) => name === 'reveal')
    ? places.map((path) => ({ path, reveal: '1' }))
    : [];
  return [
    ...new Set(
      [{}, ...variants, ...reveals].map((more) => new URLSearchParams({ ...base, ...more }).toString()),
    ),
  ];
}

export async function crawlReads(
  world: World,
  name: UserName,
  operations: readonly Operation[],
): Promise<void> {
  world.ids['changes'] = [];
  for (const cluster of clusters) {
    const query = `by=all&limit=${idsMax / 2}`;
    const { changes } = await world.json('op', 'GET ./changes', { params: { cluster }, query });
    world.ids['changes'].push(...changes.map(({ id }: { id: number }) => ({ cluster, id: String(id) })));
  }
  for (const operation of operations.filter(({ id }) => id.startsWith('GET ')))
    for (const params of paramsOf(world, operation))
      for (const query of queriesOf(operation)) await world.ask(name, operation.id, { params, query });
}

/** Aims each other route at a masked znode. This ends a run, because it changes and deletes things. */
export async function crawlWrites(
  world: World,
  name: UserName,
  operations: readonly Operation[],
): Promise<void> {
  const path = JSON.stringify(credential);
  for (const operation of operations.filter(({ id }) => !id.startsWith('GET '))) {
    const example = JSON.stringify(bodies[operation.id] ?? operation.example ?? null);
    const body = JSON.parse(example.replaceAll(/"\/(a|zoodeck-example)"/g, path));
    for (const params of paramsOf(world, operation).slice(-2))
      await world.ask(name, operation.id, { params, body });
    if (operation.id === 'POST logout') world.logOut(name);
  }
}

export async function crawlTools(world: World, name: UserName): Promise<void> {
  const call = async (method: string, params: object) => {
    const headers = { accept: 'application/json, text/event-stream' };
    return (await world.json(name, 'POST mcp', { headers, body: { jsonrpc: '2.0', id: 1, method, params } }))
      .result;
  };
  for (const { name: tool, inputSchema } of (await call('tools/list', {})).tools) {
    const takes = inputSchema.properties ?? {};
    for (const path of 'path' in takes ? [...places, '/app/cfg', ...Object.keys(namedSecrets)] : ['/app']) {
      const given = {
        cluster: 'main',
        path,
        text: world.random.pick([valueStart, 'q', 'password']),
        otherCluster: 'other',
        otherPath: path,
        action: 'delete',
        reason: 'test',
      };
      const input = Object.fromEntries(Object.entries(given).filter(([key]) => key in takes));
      const { isError } = await call('tools/call', { name: tool, arguments: input });
      if (isError !== true) world.covered.add(`tool ${tool}`);
    }
  }
}
