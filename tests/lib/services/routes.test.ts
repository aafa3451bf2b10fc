import { readFileSync } from 'node:fs';
import path from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { requestBytesMax } from '@/lib/services/core/http/request-body';
import { cluster, startServices, type ServicesHost } from '../../support/console-host';
import { api, bodies, routeFiles, routes } from '../../support/routes';

/** Rules for all routes, which are discovered on disk. A new route is either covered or fails here until it is declared. */

/** Routes that are not GET but change nothing in the cluster. */
const harmless = [
  'PUT clusters/[cluster]/saved-watches',
  'DELETE clusters/[cluster]/saved-watches',
  'PUT clusters/[cluster]/saved-watches/seen',
  'POST settings/reload',
  'PUT me/password',
  'POST settings/users',
  'PUT settings/users/[name]',
  'DELETE settings/users/[name]',
  'DELETE settings/watches/[id]',
  'POST settings/clusters',
  'PUT settings/clusters/[id]',
  'DELETE settings/clusters/[id]',
  'PUT settings/clusters/[id]/identity',
  'POST settings/bundled/start',
  'POST settings/bundled/stop',
  'PUT settings/snapshot',
  'DELETE settings/snapshot',
  'POST settings/connection-test',
  'POST tokens',
  'DELETE tokens/[id]',
  'POST login',
  'POST logout',
  'POST mcp',
  'POST zstd',
  'POST clusters/[cluster]/protobuf',
  'PUT clusters/[cluster]/protobuf',
  'DELETE clusters/[cluster]/protobuf',
  'PUT clusters/[cluster]/encodings',
  'POST clusters/[cluster]/stats',
  'POST clusters/[cluster]/values',
  'POST clusters/[cluster]/digest',
  'POST clusters/[cluster]/acl/lockout',
  'POST clusters/[cluster]/advice',
  'POST clusters/[cluster]/jobs/[id]/effects',
  'POST clusters/[cluster]/exports',
  'DELETE clusters/[cluster]/exports/[id]',
  'POST clusters/[cluster]/lock-scans',
  'DELETE clusters/[cluster]/lock-scans/[id]',
  'POST clusters/[cluster]/acl-scans',
  'DELETE clusters/[cluster]/acl-scans/[id]',
  'POST clusters/[cluster]/ensemble',
  'POST clusters/[cluster]/backups',
  'PUT clusters/[cluster]/backups/[id]',
  'POST clusters/[cluster]/backups/[id]',
  'DELETE clusters/[cluster]/backups/[id]',
  'POST clusters/[cluster]/backups/[id]/retention',
  'DELETE clusters/[cluster]/backups/[id]/run',
  'DELETE clusters/[cluster]/backups/[id]/files/[name]',
  'PUT clusters/[cluster]/recorder',
  'POST settings/archive',
  'POST settings/archive/takeover',
  'POST settings/storage/deletions',
  'PUT clusters/[cluster]/recovery-retention',
  'POST clusters/[cluster]/recovery-builds',
  'DELETE clusters/[cluster]/recovery-builds/[id]',
  'POST clusters/[cluster]/readers',
  'POST clusters/[cluster]/kerberos',
  'POST clusters/[cluster]/logs',
  'POST clusters/[cluster]/alert-targets/[id]/test',
  'POST clusters/[cluster]/silences',
  'PUT clusters/[cluster]/acknowledged-loss',
  'DELETE clusters/[cluster]/acknowledged-loss',
  'POST clusters/[cluster]/restarts/[id]/close',
  'POST clusters/[cluster]/client-names',
  'PUT clusters/[cluster]/client-labels',
  'POST clusters/[cluster]/checks',
  'POST clusters/[cluster]/checks/preview',
  'PUT clusters/[cluster]/checks/[id]',
  'DELETE clusters/[cluster]/checks/[id]',
  'POST clusters/[cluster]/notes',
  'PUT clusters/[cluster]/notes/[id]',
  'DELETE clusters/[cluster]/notes/[id]',
  'POST clusters/[cluster]/notes/[id]',
  'POST clusters/[cluster]/sessions',
  'POST clusters/[cluster]/watches',
  'POST clusters/[cluster]/sizes',
  'DELETE clusters/[cluster]/sizes/[id]',
  'POST clusters/[cluster]/comparisons',
  'PUT clusters/[cluster]/comparisons/[id]',
  'DELETE clusters/[cluster]/comparisons/[id]',
  'POST clusters/[cluster]/saved-comparisons',
  'PUT clusters/[cluster]/saved-comparisons/[id]',
  'POST clusters/[cluster]/saved-comparisons/[id]',
  'DELETE clusters/[cluster]/saved-comparisons/[id]',
  'POST clusters/[cluster]/searches',
  'DELETE clusters/[cluster]/searches/[id]',
  'PUT clusters/[cluster]/events/[stream]',
];

const writing = routes.filter(({ method }) => method !== 'GET');

let host: ServicesHost;
beforeAll(() => {
  host = startServices([cluster('ro', [1], { readOnly: true })]);
});
afterAll(() => host.stop());

async function call(
  { id, method, handler }: (typeof routes)[number],
  headers: Record<string, string> = {},
  text?: string,
): Promise<[number, string | undefined]> {
  const known = bodies[id];
  const body = text ?? (known === null || known === undefined ? undefined : JSON.stringify(known));
  const request = new Request('http://127.0.0.1:3000/api/x?path=/a', {
    method,
    headers: { host: '127.0.0.1:3000', 'content-type': 'application/json', ...headers },
    body,
  });
  const params = Promise.resolve({ cluster: 'ro', stream: 'unknown', id: 'unknown' });
  const response = await handler(request, { params });
  const reply = (await response.json()) as { error?: { code: string } };
  return [response.status, reply.error?.code];
}

test('finds the routes, and every non-GET route has a declared body', () => {
  expect(routes.length).toBeGreaterThan(15);
  expect(writing.map(({ id }) => id).sort()).toEqual(Object.keys(bodies).sort());
});

test('no writing method is declared with clusterGet', () => {
  const silent = routeFiles.filter((file) =>
    /(POST|PUT|PATCH|DELETE) = clusterGet/.test(readFileSync(path.join(api, file), 'utf8')),
  );
  expect(silent).toEqual([]);
});

test.each(routes)('$id rejects cross-origin requests', async (route) => {
  for (const headers of [
    { origin: 'http://evil.example' },
    { origin: 'null' },
    { 'sec-fetch-site': 'cross-site' },
    { 'sec-fetch-site': 'same-site' },
  ] as Record<string, string>[]) {
    expect(await call(route, headers), JSON.stringify(headers)).toEqual([403, 'BAD_ORIGIN']);
  }
});

test.each(writing)('$id accepts only JSON of limited size', async (route) => {
  if (bodies[route.id] === null) return;
  expect(await call(route, { 'content-type': 'text/plain' })).toEqual([400, 'BAD_REQUEST']);
  expect(await call(route, {}, '{"path":')).toEqual([400, 'BAD_REQUEST']);
  expect(await call(route, {}, '{"__proto__":{"path":"/a"}}')).toEqual([400, 'BAD_REQUEST']);
  const long = JSON.stringify({ path: 'x'.repeat(requestBytesMax) });
  expect(await call(route, {}, long)).toEqual([413, 'TOO_LARGE']);
});

test.each(writing.filter(({ id }) => !harmless.includes(id)))(
  '$id is rejected on a read-only cluster',
  async (route) => {
    expect(await call(route)).toEqual([403, 'READ_ONLY_CLUSTER']);
  },
);
