import { gzipSync } from 'node:zlib';
import { beforeAll, expect, test } from 'vitest';
import * as node from '@/app/api/clusters/[cluster]/node/route';
import * as one from '@/app/api/clusters/[cluster]/searches/[id]/route';
import * as searches from '@/app/api/clusters/[cluster]/searches/route';
import type { SearchView } from '@/lib/api/searches';
import { Matcher, type SearchCriteria } from '@/lib/data/parser-process/match';
import { callRoute, cluster, type BodyOf } from '../../../../support/console-host';
import { serviceScene } from '../../../../support/service-scene';
import { until } from '../../../../support/wait';

serviceScene('search', (port) => [cluster('c', [port]), cluster('ro', [port], { readOnly: true })]);
beforeAll(async () => {
  for (const [path, data] of [
    ['/app', ''],
    ['/app/db', 'jdbc:mysql://Primary/orders'],
    ['/app/db/password', 'x'],
    ['/other', 'jdbc:mysql'],
  ] as const) {
    const body = { path, data: Buffer.from(data).toString('base64'), mode: 'persistent', acl: null } as const;
    await callRoute(node.POST, 'POST', 'c', { body });
  }
});

type SearchBody = BodyOf<typeof searches.POST>;
const start = (body: SearchBody, of = 'c') => callRoute(searches.POST, 'POST', of, { body });
async function search(body: SearchBody, of = 'c'): Promise<SearchView> {
  const { id } = (await start(body, of)).body;
  return until('the search ends', async () => {
    const reply = await callRoute(one.GET, 'GET', of, { params: { id } });
    return reply.body.state === 'running' ? undefined : (reply.body as SearchView);
  });
}
async function matchOf(wanted: SearchCriteria, path: string, data: Buffer | null) {
  const matcher = new Matcher(wanted);
  const match = matcher.simple(path, data, 'utf-8');
  return match === undefined ? matcher.decoding(path, data!, { schema: null, encoding: 'utf-8' }) : match;
}
const pathsOf = ({ results }: SearchView) => results.map(({ path }) => path);

test('searches names, paths or values as requested, and only below the given path', async () => {
  expect(pathsOf(await search({ path: '/', text: 'PASS', places: ['name'] }))).toEqual(['/app/db/password']);
  expect(pathsOf(await search({ path: '/', text: '/db', places: ['path'] }))).toEqual([
    '/app/db',
    '/app/db/password',
  ]);
  const values = await search({ path: '/app', text: 'primary', places: ['value'] });
  expect(values).toMatchObject({ state: 'done', read: 3, full: false, source: 'members', zxid: null });
  expect(values.results).toMatchObject([
    { path: '/app/db', places: ['value'], excerpt: 'jdbc:mysql://Primary/orders' },
  ]);
  const exact = await search({ path: '/app', text: 'primary', places: ['value'], matchCase: true });
  expect(exact.results).toEqual([]);
});

test('searches a read-only cluster, and rejects invalid search requests', async () => {
  expect(pathsOf(await search({ path: '/app', text: 'db', places: ['name'] }, 'ro'))).toEqual(['/app/db']);
  const refused = async (body: SearchBody) => {
    const reply = await start(body);
    return [reply.status, reply.body.error!.code];
  };
  expect(await refused({ path: '/app', text: '', places: ['name'] })).toEqual([400, 'BAD_REQUEST']);
  expect(await refused({ path: '/app', text: 'x', places: [] })).toEqual([400, 'BAD_REQUEST']);
  expect(await refused({ path: 'app', text: 'x', places: ['name'] })).toEqual([400, 'BAD_PATH']);
  expect(await refused({ path: '/absent', text: 'x', places: ['name'] })).toEqual([404, 'NO_NODE']);
  const { id } = (await start({ path: '/app', text: 'x', places: ['name'] })).body;
  expect(await callRoute(one.GET, 'GET', 'ro', { params: { id } })).toMatchObject({ status: 404 });
});

test('a glob matches a whole name or a part of a line, and a regular expression has groups', async () => {
  const find = async (syntax: SearchBody['syntax'], text: string, place: SearchBody['places'][number]) =>
    (await search({ path: '/app', text, syntax, places: [place], previews: true })).results;
  expect(await find('glob', 'p?ss*', 'name')).toMatchObject([{ path: '/app/db/password' }]);
  expect(await find('glob', 'p?ss', 'name')).toEqual([]);
  expect(await find('glob', '//[!a-o]*r', 'value')).toMatchObject([
    { preview: { count: 1, matches: [{ before: 'jdbc:mysql:', groups: ['//Pr'], after: 'imary/orders' }] } },
  ]);
  expect(await find('regex', '(\\w+)\\:/', 'value')).toMatchObject([
    { preview: { version: 0, kept: null, matches: [{ line: 1, groups: ['mysql:/', 'mysql'] }] } },
  ]);
  const invalid = await start({ path: '/', text: '(a', syntax: 'regex', places: ['name'] });
  expect(invalid.body.error!.message).toBe('"(a" is not a valid pattern: Unterminated group.');
});

test('a search with a bound reads nothing of a larger tree, and only a part of a subtree', async () => {
  const bounded = (path: string, readMax: number) => search({ path, text: 'db', places: ['name'], readMax });
  expect(await bounded('/', 4)).toMatchObject({ state: 'done', limited: true, read: 0, results: [] });
  expect(await bounded('/app', 2)).toMatchObject({ limited: true, read: 2, results: [{ path: '/app/db' }] });
  expect(await bounded('/app', 1)).toMatchObject({ state: 'done', limited: true, read: 1 });
  expect(await bounded('/app', 3)).toMatchObject({ limited: false, read: 3 });
});

test('an excerpt is one line around the match, without control characters', async () => {
  const wanted = { text: 'needle', places: ['value' as const], matchCase: false };
  const data = Buffer.from(`${'a'.repeat(100)}\n\u202eNEEDLE\u0007${'b'.repeat(200)}`);
  const { excerpt } = (await matchOf(wanted, '/x', data))!;
  expect(excerpt).toMatch(/^…a+ NEEDLE b+…$/);
  expect(await matchOf(wanted, '/needle', null)).toBeNull();
});

test('matches URL-decoded names and decompressed or decoded values', async () => {
  const name = '/dubbo%3A%2F%2F10.0.0.21%3A20880%2Fa';
  const find = (text: string, place: 'name' | 'value', path: string, data: Buffer | null) =>
    matchOf({ text, places: [place], matchCase: false }, path, data);
  expect(await find('10.0.0.21:20880', 'name', name, null)).toMatchObject({ places: ['name'] });
  expect(await find('%3A20880', 'name', name, null)).toMatchObject({ places: ['name'] });
  const packed = gzipSync(gzipSync('{"segment":"seg_0"}'));
  expect(await find('SEG_0', 'value', '/x', packed)).toMatchObject({ excerpt: '{"segment":"seg_0"}' });
  const gbk = Buffer.from('cfb5cdb3ceacbba4', 'hex');
  expect(await find('维护', 'value', '/x', gbk)).toMatchObject({ places: [], isUndecoded: true });
  expect(await find('absent', 'value', '/x', packed)).toBeNull();
});

test.each([false, true])('names a value that is too large to unpack (previews: %s)', async (previews) => {
  const path = `/packed-${previews}`;
  const data = gzipSync(`needle ${'x '.repeat(2_600_000)}`).toString('base64');
  await callRoute(node.POST, 'POST', 'c', { body: { path, data, mode: 'persistent', acl: null } });
  const view = await search({ path, text: 'needle', places: ['value'], previews });
  expect(view).toMatchObject({ results: [], unreadable: 1, skipped: { unreadable: [path] } });
});
