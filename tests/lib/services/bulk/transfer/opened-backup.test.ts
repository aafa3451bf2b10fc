import { afterAll, beforeAll, expect, test } from 'vitest';
import { PUT } from '@/app/api/settings/snapshot/route';
import { consoleHost } from '@/lib/config/host';
import { openBackup } from '@/lib/data/backup/read';
import { walkForBackup } from '@/lib/data/backup/subtrees';
import { scanSnapshotsDirectly } from '@/lib/services/core/trees/snapshot-scans';
import { withTree } from '@/lib/services/core/trees/source';
import { cluster, startServices, type ServicesHost } from '../../../../support/console-host';
import { exported } from '../../../../support/import-jobs';

/** A backup that is opened as a snapshot has a whole tree, although its file covers only parts of one. */

const acl = [{ scheme: 'world', id: 'anyone', permissions: ['READ'] }];
const lines = [
  { format: 'zoodeck', version: 2, root: '/' },
  ...['/app', '/app/a', '/app/a/x', '/cfg'].map((path) => ({ path, data: '', acl })),
  { path: '/cfg/closed', unread: true },
  { end: true, nodes: 4, unread: 1 },
];

let host: ServicesHost;
beforeAll(async () => {
  host = startServices([cluster('c', [1])]);
  const request = new Request('http://127.0.0.1:3000/api/settings/snapshot?name=a.jsonl', {
    method: 'PUT',
    headers: { host: '127.0.0.1:3000', 'content-type': 'application/octet-stream' },
    body: lines.map((line) => JSON.stringify(line)).join('\n'),
  });
  expect((await PUT(request, { params: Promise.resolve({}) })).status).toBe(200);
  scanSnapshotsDirectly();
});
afterAll(() => host.stop());

test('its export covers only the subtrees that the file has in full', async () => {
  const { batches, scope } = await openBackup([await exported('/', 'backup', 'snapshot')]);
  for await (const _ of batches);
  expect(scope().roots).toEqual(['/app']);
});

test('a walk of its copy yields only the top of an excluded subtree', async () => {
  const found: [string, boolean][] = [];
  await withTree(
    consoleHost().settings.clusters.at(-1)!,
    () => false,
    async (tree) => {
      expect(tree.origin.source).toBe('recorder');
      for await (const nodes of walkForBackup(tree, { paths: ['/app'], exclude: ['/*/a'] }, { masked: 0 }))
        for (const { path, readable } of nodes) found.push([path, readable]);
    },
  );
  expect(found).toEqual([
    ['/app', true],
    ['/app/a', false],
  ]);
});
