import { Random } from '../../sim/random';
import { Input, jsonOf, type Known, type Schema } from './inputs';
import { hostileFiles, hostileValues } from './payloads';
import type { Scene } from './scene';

/** Sends generated requests to every operation of `/api/openapi.json`, and to every MCP tool. */

interface Described {
  readonly parameters: readonly { name: string; in: 'path' | 'query'; required: boolean; schema: Schema }[];
  readonly requestBody?: { readonly content: { readonly 'application/json': { readonly schema: Schema } } };
}

export interface Operation {
  readonly name: string;
  readonly method: string;
  readonly path: string;
  readonly query: Schema;
  readonly body: Schema | undefined;
  readonly tool?: string;
}

/** Node rejects a longer request line. */
const queryCharsMax = 5_000;
const bodyCharsMax = 15_000_000;

export async function discover(scene: Scene): Promise<Operation[]> {
  const { json: api } = await scene.send('the description', 'GET', '/api/openapi.json');
  const routes = Object.entries(api.paths as Record<string, Record<string, Described>>).flatMap(
    ([path, methods]) =>
      Object.entries(methods).map(([verb, { parameters, requestBody }]): Operation => {
        const inQuery = parameters.filter((one) => one.in === 'query');
        const query = {
          type: 'object',
          properties: Object.fromEntries(inQuery.map(({ name, schema }) => [name, schema])),
          required: inQuery.filter(({ required }) => required).map(({ name }) => name),
        };
        const method = verb.toUpperCase();
        return {
          name: `${method} ${path}`,
          method,
          path,
          query,
          body: requestBody?.content['application/json'].schema,
        };
      }),
  );
  const list = JSON.stringify({ jsonrpc: '2.0', id: 1, method: 'tools/list' });
  const { json: mcp } = await scene.send('the tools', 'POST', '/api/mcp', list);
  const tools = (mcp.result.tools as { name: string; inputSchema: Schema }[]).map(
    ({ name, inputSchema }) => ({
      name: `tool ${name}`,
      method: 'POST',
      path: '/api/mcp',
      query: { type: 'object' },
      body: inputSchema,
      tool: name,
    }),
  );
  return [...routes, ...tools];
}

const encoded = (value: unknown): string =>
  encodeURIComponent(Buffer.from(typeof value === 'string' ? value : jsonOf(value)).toString());

function queryText(query: unknown): string {
  if (typeof query !== 'object' || query === null) return `?${encoded(query)}`;
  const pairs = Object.entries(query).flatMap(([name, value]) =>
    value === undefined ? [] : [value].flat().map((one) => `${name}=${encoded(one)}`),
  );
  return pairs.length === 0 ? '' : `?${pairs.join('&')}`;
}

/** Some valid values that a schema cannot express. */
function knownValues(root: string): Record<string, readonly string[]> {
  const paths = [root, `${root}/left`, `${root}/right`, `${root}/new`];
  const znodes = [...paths, ...paths, ...Object.keys(hostileValues).map((name) => `${root}/left/${name}`)];
  return {
    path: znodes,
    paths: znodes,
    to: paths,
    node: ['/wide.json', '/keys.yaml'],
    cluster: ['main'],
    ignore: ['#$.nodes[*].port', '/a/**'],
    substitute: ['a=b', '#$.k1: 1=2'],
    json: ['$.nodes[0]'],
    when: ['daily at 02:30', '0 3 * * *'],
    timeZone: ['UTC'],
    scheme: ['world'],
    id: ['anyone'],
    sameAs: ['main'],
    ageBelow: ['5m'],
    can: ['read'],
    clusters: ['main'],
  };
}

export interface RouteOptions {
  readonly seed: number;
  readonly cases: number;
  /** Whether requests include files that take a long time to parse. */
  readonly withFiles: boolean;
}

/** A round has its own subtree, because its requests may delete or lock it. */
export async function fuzzRoutes(
  scene: Scene,
  operations: readonly Operation[],
  options: RouteOptions,
): Promise<void> {
  const { seed, cases, withFiles } = options;
  const random = new Random(seed);
  const root = `/seed-${seed}`;
  await scene.plant(root);
  const values = knownValues(root);
  /** By resource, such as `jobs`, the newest id that a reply had. */
  const ids = new Map<string, string>();
  const files = withFiles ? Object.values(hostileFiles) : [hostileValues['deep.json']!];
  const known: Known = {
    valuesOf: (name) => values[name] ?? (ids.has(`${name}s`) ? [ids.get(`${name}s`)] : []),
    files,
    pinned: scene.pinned,
  };
  const send = async (
    { name, method, path, query, body, tool }: Operation,
    isValid: boolean,
  ): Promise<void> => {
    const resource = path.split('/')[path.includes('{cluster}') ? 4 : 2]!;
    const names = [...path.matchAll(/\{(\w+)\}/g)].map(([, one]) => one!);
    const inPath = new Input(
      {
        type: 'object',
        required: names,
        properties: Object.fromEntries(names.map((one) => [one, { type: 'string' }])),
      },
      random,
      {
        ...known,
        valuesOf: (one) => [one === 'cluster' ? 'main' : one === 'id' ? (ids.get(resource) ?? '1') : '1'],
      },
      queryCharsMax,
    );
    const inQuery = new Input(query, random, known, queryCharsMax);
    const inBody = body && new Input(body, random, known, bodyCharsMax);
    const hasQuery = Object.keys(query.properties ?? {}).length > 0;
    const changed =
      inBody !== undefined && random.chance(0.9) ? inBody : hasQuery && random.chance(0.9) ? inQuery : inPath;
    if (!isValid) changed.mutate();
    const params = Object(inPath.value) as Record<string, unknown>;
    const target =
      path.replace(/\{(\w+)\}/g, (_, one: string) => encoded(params[one]) || '-') + queryText(inQuery.value);
    const call = {
      jsonrpc: '2.0',
      id: 1,
      method: 'tools/call',
      params: { name: tool, arguments: inBody?.value },
    };
    // Routes that take a file have no schema for it.
    const file = /^P/.test(method) ? random.pick(files)() : undefined;
    const sent = inBody === undefined ? file : jsonOf(tool === undefined ? inBody.value : call);
    const { status, json } = await scene.send(
      `${name}, ${changed.change} (seed ${seed})`,
      method,
      target,
      sent,
    );
    if (status === 200 && method === 'POST' && json?.id !== undefined) ids.set(resource, String(json.id));
  };
  for (let round = 0; round < cases; round += 1)
    for (const operation of random.shuffled(operations)) await send(operation, round % 5 === 0);
}
