import { readdirSync } from 'node:fs';
import { writeFile } from 'node:fs/promises';
import path from 'node:path';
import { gzipSync } from 'node:zlib';
import { afterAll, beforeAll, expect, test } from 'vitest';
import type { ImportNode } from '@/lib/data/imports/imported';
import { withStaged, type ImportFile } from '@/lib/services/bulk/transfer/stage';
import { cluster, startServices, type ServicesHost } from '../../../../support/console-host';

/** Files that are fully parsed and staged before an import is planned. */

let host: ServicesHost;
beforeAll(() => {
  host = startServices([cluster('c', [1])]);
});
afterAll(() => host.stop());

const own = (...lines: unknown[]) => Buffer.from(lines.map((line) => JSON.stringify(line)).join('\n'));
const head = { format: 'zoodeck', version: 1 };
const acl = [{ scheme: 'world', id: 'anyone', permissions: ['READ'] }];
const node = (path: string, data: string | null = 'AAE=') => ({ path, data, acl });

const nodesOf = (file: ImportFile): Promise<ImportNode[]> =>
  withStaged(file, {}, async ({ staging }) => [...staging.pages()].flat());
const faultOf = (file: Buffer, name?: string): Promise<string> =>
  withStaged(file, { name }, async () => 'none').catch((error: Error) => error.message);

test('a version 1 backup preserves bytes and ACLs, and distinguishes null from empty', async () => {
  const file = own(head, node(''), node('/a', null), node('/b', ''), { end: true, nodes: 3, unreadable: 0 });
  for (const one of [file, gzipSync(file)]) {
    const nodes = await nodesOf(one);
    expect(nodes.map(({ path, data }) => [path, data?.toString('hex') ?? null])).toEqual([
      ['', '0001'],
      ['/a', null],
      ['/b', ''],
    ]);
    expect(nodes[0]?.acl).toEqual(acl);
  }
  const unknown = own(head, { ...node('/a'), acl: [] }, { end: true, nodes: 1, unreadable: 0 });
  expect((await nodesOf(unknown))[0]?.acl).toBeNull();
});

test('a file stored as it is becomes one znode named after the file, whatever its content', async () => {
  const files = [own(head, node('')), gzipSync('a=1'), Buffer.from('a: !x 1')];
  for (const file of files) {
    const stored = withStaged(file, { name: 'some.yml', asItIs: true }, async ({ staging }) => [
      ...staging.pages(),
    ]);
    expect((await stored).flat()).toEqual([{ path: '/some.yml', data: file, acl: null }]);
  }
});

test('rejects a truncated backup, a newer version or invalid paths, naming the file and line', async () => {
  expect(await faultOf(own(head, node('/a')), 'a.jsonl')).toBe(
    'a.jsonl cannot be imported: its end is missing: it was cut off.',
  );
  expect(await faultOf(own(head, node('/a'), { end: true, nodes: 2 }))).toMatch('its last line says 2');
  expect(await faultOf(own({ ...head, version: 3 }, { end: true, nodes: 0 }), 'a.jsonl')).toMatch(
    'a.jsonl has an error in line 1: it has version 3',
  );
  for (const at of ['/a/../b', 'a', '/', '/a//b', '/a\u0000']) {
    expect(await faultOf(own(head, node(at), { end: true, nodes: 1 })), at).toMatch('in line 2');
  }
  expect(await faultOf(own(head, node('/a'), node('/a'), { end: true, nodes: 2 }))).toMatch(
    'in line 3: "/a" appears twice',
  );
  expect(await faultOf(own(head, { ...node('/a'), data: '***' }, { end: true, nodes: 1 }))).toMatch(
    'in line 2',
  );
  expect(await faultOf(Buffer.from(' \n'))).toMatch('it is empty');
  expect(await faultOf(Buffer.from('caf\u0081', 'latin1'))).toMatch('line 1: it is not UTF-8 text');
  expect(readdirSync(path.join(host.dataDir, 'console', 'uploads'))).toEqual([]);
});

test('staging returns parents first for any file order, and knows which paths it contains', async () => {
  const paths = ['/a/b', '/a-c', '/a/b/c', '', '/a', '/a b', '/é/x'];
  const unread = { path: '/hidden', unread: true };
  const file = own({ ...head, version: 2 }, ...paths.map((at) => node(at)), unread, {
    end: true,
    nodes: 7,
    unread: 1,
  });
  const onDisk = path.join(host.dataDir, 'backup');
  await writeFile(onDisk, file);
  await withStaged(onDisk, {}, async ({ staging }) => {
    const found = [...staging.pages()].flat().map((one) => one.path);
    expect(found).toEqual(['', '/a', '/a/b', '/a/b/c', '/a b', '/a-c', '/é/x']);
    expect(['', '/a', '/é', '/a/b/c'].map((at) => staging.has(at))).toEqual([true, true, true, true]);
    expect(['/b', '/a/c', '/a/b/c/d'].map((at) => staging.has(at))).toEqual([false, false, false]);
    expect(['/hidden', '/hidden/below', '/hidden2', '/a'].map((at) => staging.isUnread(at))).toEqual([
      true,
      true,
      false,
      false,
    ]);
    expect([...staging.unread()]).toEqual(['/hidden']);
  });
});
