import { gunzipSync } from 'node:zlib';
import { describe, expect, onTestFinished, test } from 'vitest';
import * as exportRoute from '@/app/api/clusters/[cluster]/export/route';
import { exportFormats } from '@/lib/api/transfer';
import type { ZooKeeperClient } from '@/lib/client/client';
import { openBackup } from '@/lib/data/backup/read';
import { importParts } from '@/lib/data/imports/file-parts';
import { BackupScope } from '@/lib/data/backup/scope';
import { commonAncestorOf, topmost } from '@/lib/data/subtree/roots';
import { openAcl } from '@/lib/protocol/data';
import { isWithin, parentPath } from '@/lib/protocol/path';
import { Random } from '../../../../sim/random';
import { cluster } from '../../../../support/console-host';
import { exported, plan, run } from '../../../../support/import-jobs';
import { asUser, loginWith } from '../../../../support/people';
import { zkDataWrites } from '../../../../support/restore-methods';
import { serviceScene } from '../../../../support/service-scene';
import { removeDir, tempDir } from '../../../../support/temp';

/** An import with `prune` deletes exactly what is new inside the saved paths. `SCOPE_SEEDS=50` runs more. */

const seeds = Number(process.env['SCOPE_SEEDS'] ?? 2);

async function make(client: ZooKeeperClient, paths: readonly string[]): Promise<void> {
  for (const path of paths) await client.create(path, Buffer.from('v'), openAcl, 'persistent');
}

async function pathsIn(client: ZooKeeperClient, path: string): Promise<string[]> {
  const { children } = (await client.getChildren(path)).value;
  return [
    path,
    ...(await Promise.all(children.map((name) => pathsIn(client, `${path}/${name}`)))).flat(),
  ].sort();
}

const exportOf = (paths: readonly string[], format: string) => exported(paths.join('&path='), format);

/** Removes what release 1.0.0 did not write. */
function asReleased(file: Buffer, format: string): Buffer {
  const text = (format === 'backup' ? gunzipSync(file) : file).toString();
  return Buffer.from(text.replace(/,"paths":\[.*?\]|,"sha256":"\w+"|^# Covers only.*\n/gm, ''));
}

const pruning = (path: string, file: Buffer, subtree?: string) =>
  plan({ kind: 'import', path, subtree, file: file.toString('base64'), overwrite: true, prune: true });

describe('with all permissions', () => {
  const scene = serviceScene('scope', (port) => [cluster('c', [port])]);

  const files = [
    ...exportFormats.map((format) => [format, 'this release'] as const),
    ...['backup', 'jsonl', 'yaml', 'properties'].map((format) => [format, '1.0.0'] as const),
  ];
  test.each(files)('a %s file of %s deletes only inside its saved paths', async (format, release) => {
    for (let seed = 0; seed < seeds; seed += 1) {
      const random = new Random(seed * 100 + files.findIndex((one) => one.join() === `${format},${release}`));
      const tree = [`/${format}-${release.at(0)}-${seed}`];
      const grow = (names: readonly string[], count: number): string[] => {
        const from = tree.length;
        while (tree.length < from + count) {
          const path = `${random.pick(tree)}/${random.pick(names)}`;
          if (!tree.includes(path)) tree.push(path);
        }
        return tree.slice(from);
      };
      grow(['a', 'ab', 'b'], 14);
      await make(scene.client, tree);
      const saved = topmost([1, 2, 3].map(() => random.pick(tree.slice(1))));
      const file = await exportOf(saved, format);
      const added = grow(['a', 'abc', 'new'], 14);
      await make(scene.client, added);

      const planned = await pruning(
        commonAncestorOf(saved),
        release === '1.0.0' ? asReleased(file, format) : file,
      );
      if (planned.items > 0) await run(planned, planned.path.split('/').at(-1));
      const isDeleted = (path: string) => added.includes(path) && saved.some((root) => isWithin(path, root));
      expect(await pathsIn(scene.client, tree[0]!), `seed ${seed}`).toEqual(
        tree.filter((path) => !isDeleted(path)).sort(),
      );
    }
  });

  test('a subtree above the saved paths keeps their siblings, and one beside them is refused', async () => {
    await make(scene.client, ['/s', '/s/a', '/s/a/b', '/s/a/other', '/s/x', '/s/between']);
    const file = await exportOf(['/s/a/b', '/s/x'], 'backup');
    await make(scene.client, ['/s/a/b/new', '/s/x/new']);
    await run(await pruning('/s/a', file, '/a'), 'a');
    expect(await pathsIn(scene.client, '/s')).toEqual([
      '/s',
      '/s/a',
      '/s/a/b',
      '/s/a/other',
      '/s/between',
      '/s/x',
      '/s/x/new',
    ]);
    await expect(pruning('/s/between', file, '/between')).rejects.toThrow('it has no znode /between');
  });

  test('paths that do not fit into the first line are derived from the other lines', async () => {
    const paths = Array.from({ length: 90 }, (_, index) => `/long/${String(index).padEnd(900, 'x')}`);
    await make(scene.client, ['/long', '/long/other', ...paths]);
    const file = await exportOf(paths, 'backup');
    expect((await openBackup([file])).head.paths).toBeUndefined();
    await make(scene.client, [`${paths[7]}/new`]);
    expect((await pruning('/long', file)).ops).toEqual({ create: 0, set: 0, acl: 0, delete: 1 });
  });

  test('zkData restore creates the parents between the saved paths, and changes no existing one', async () => {
    const { client, server } = scene;
    const dir = await tempDir('scope');
    onTestFinished(() => removeDir(dir));
    const lost = ['/z/a', '/z/a/b', '/z/a/b/c', '/z/a/b/c/d', '/z/x', '/z/x/y'];
    await make(client, ['/z', ...lost, '/z/kept', '/z/kept/k']);
    const file = await exportOf(['/z/a/b/c', '/z/x/y', '/z/kept/k'], 'backup');
    const before = await pathsIn(client, '/z');
    for (const content of [file, asReleased(file, 'backup')]) {
      for (const path of lost.toReversed()) await client.delete(path, -1);
      const result = await zkDataWrites({ port: server.port, dir }, 'restore', content, { overwrite: true });
      expect(result).toMatchObject({ problems: 0, output: expect.stringContaining('6 created, 0 replaced') });
      expect(await pathsIn(client, '/z')).toEqual(before);
      expect((await client.getData(parentPath('/z/kept/k'))).value.data?.toString()).toBe('v');
    }
  });
});

describe('with a role that hides znodes', () => {
  const paths = ['/apps', '/apps/*/config/**', '/apps/shop', '/vault/*/**'];
  const roles = [{ name: 'team', who: ['user:ann'], on: { paths }, can: ['read'] }];
  const scene = serviceScene('scope-roles', (port) => [cluster('c', [port])], loginWith(roles));

  function exportAsAnn(path: string, format: string): Promise<Response> {
    const headers = { host: '127.0.0.1:3000', ...asUser('ann') };
    const request = new Request(`http://127.0.0.1:3000/api?path=${path}&format=${format}`, { headers });
    return exportRoute.GET(request, { params: Promise.resolve({ cluster: 'c' }) });
  }

  test('no format covers what the role hid', async () => {
    await make(scene.client, [
      '/apps',
      '/apps/shop',
      '/apps/shop/config',
      '/apps/shop/config/a',
      '/apps/shop/secret',
      '/apps/pay',
      '/apps/pay/config',
    ]);
    for (const format of exportFormats) {
      const file = Buffer.from(await (await exportAsAnn('/apps', format)).arrayBuffer());
      let roots: string[] = [];
      for await (const { end } of importParts(file, {})) if (end) ({ roots } = new BackupScope(end.scope));
      expect(roots.sort(), format).toEqual(['/pay/config', '/shop/config']);
    }
  });

  test('a zip of which nothing can be read is an error', async () => {
    await make(scene.client, ['/vault']);
    await scene.client.create(
      '/vault/key',
      null,
      [{ scheme: 'ip', id: '192.0.2.1', perms: 31 }],
      'persistent',
    );
    const response = await exportAsAnn('/vault', 'zip');
    expect([response.status, (await response.json()).error.message]).toEqual([
      403,
      'The zip would be empty, because /vault/key is masked or may not be read.',
    ]);
  });
});
