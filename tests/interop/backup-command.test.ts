import { execFileSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { mkdirSync, readdirSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { gunzipSync, gzipSync } from 'node:zlib';
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest';
import type { ZooKeeperClient } from '@/lib/client/client';
import { openAcl, type Acl } from '@/lib/protocol/data';
import { formatZxid } from '@/lib/protocol/zxid';
import { startChild } from '../support/child';
import { Random } from '../sim/random';
import { connectTo } from '../support/connect';
import { memberKinds, root, startMember, type Member } from '../support/member';
import { removeDir, tempDir } from '../support/temp';

/** Runs zkData backup, restore and check-backup as processes: from Apache's server to ours and back. */

let dir: string;
let folder: string;
const servers: Member[] = [];
const clients: ZooKeeperClient[] = [];

const digest = createHash('sha1').update('ana:secret').digest('base64');
const guarded: Acl[] = [
  { perms: 31, scheme: 'digest', id: `ana:${digest}` },
  { perms: 1, scheme: 'world', id: 'anyone' },
];

beforeAll(async () => {
  dir = await tempDir('backup-command');
  folder = path.join(dir, 'backups');
  mkdirSync(folder);
  for (const kind of memberKinds) {
    const server = await startMember(kind, { config: { extendedTypesEnabled: true } });
    servers.push(server);
    const credentials = [{ scheme: 'digest', auth: Buffer.from('ana:secret') }];
    clients.push(connectTo(server.port, { credentials }));
  }
  const [client] = clients as [ZooKeeperClient];
  await client.create('/app', Buffer.from('root'), openAcl, 'persistent');
  await client.create('/app/guarded', Buffer.from([0, 255, 10]), guarded, 'persistent');
  await client.create('/app/none', null, openAcl, 'persistent');
  await client.create('/app/hour', Buffer.from('x'), openAcl, 'persistentWithTtl', 3_600_000);
  await client.create('/app/box', null, openAcl, 'container');
  await client.create('/app/box/中文 name', Buffer.from('in'), openAcl, 'persistent');
  await client.create('/app/mine', Buffer.from('gone'), openAcl, 'ephemeral');
  await client.setData('/app', Buffer.from('changed'), -1);
});
afterAll(async () => {
  for (const client of clients) client.close();
  for (const server of servers) await server.stop();
  await removeDir(dir);
});

interface Run {
  readonly code: number | string;
  readonly output: string;
}

async function zkData(...words: readonly string[]): Promise<Run> {
  const child = startChild(path.join(root, 'server/bin/zkData'), words);
  return { code: await child.exited, output: child.output() };
}
const at = (index: number): string => `127.0.0.1:${servers[index]!.port}`;

/** Returns the data, ACL and session of each znode below a path. */
async function treeOf(client: ZooKeeperClient, from: string): Promise<string[]> {
  const { data, stat } = (await client.getData(from)).value;
  const { acl } = (await client.getACL(from)).value;
  const { children } = (await client.getChildren(from)).value;
  const below = await Promise.all(children.sort().map((name) => treeOf(client, `${from}/${name}`)));
  const rights = acl.map(({ perms, scheme, id }) => `${perms}:${scheme}:${id}`).join();
  return [`${from} ${data?.toString('hex')} ${stat.ephemeralOwner} ${rights}`, ...below.flat()];
}

test('restores a backup into another cluster znode by znode, except for ephemerals', async () => {
  const auth = ['--auth', 'digest:ana:secret'];
  const made = await zkData(
    'backup',
    '/app',
    '--server',
    at(0),
    '--folder',
    folder,
    '--name',
    'prod',
    ...auth,
  );
  expect(made).toMatchObject({ code: 0 });
  const [name = ''] = readdirSync(folder);
  expect(made.output).toContain(`${path.join(folder, name)}: 7 znodes, checked`);
  const file = path.join(folder, name);

  const planned = await zkData('restore', file, '--server', at(1), '--dry-run', ...auth);
  expect(planned.code, planned.output).toBe(0);
  expect(planned.output).toContain('6 to create, 0 unchanged');
  expect(planned.output).toContain('1 left out, ephemerals, which end with their sessions: /app/mine');
  expect((await clients[1]!.exists('/app')).value).toBeNull();

  const restored = await zkData('restore', file, '--server', at(1), ...auth);
  expect(restored, restored.output).toMatchObject({ code: 0 });
  const source = (await treeOf(clients[0]!, '/app')).filter((line) => !line.startsWith('/app/mine '));
  expect(await treeOf(clients[1]!, '/app')).toEqual(source);

  // A second restore has nothing to do, and other clients' changes are not overwritten without --overwrite.
  expect((await zkData('restore', file, '--server', at(1))).output).toContain(
    '0 created, 0 replaced, 6 unchanged',
  );
  await clients[1]!.setData('/app/none', Buffer.from('new'), -1);
  const refused = await zkData('restore', file, '--server', at(1));
  expect(refused).toMatchObject({ code: 1 });
  expect(refused.output).toContain('1 with a different value or ACL: /app/none');
  expect(refused.output).toContain('Nothing was changed. Use --overwrite to replace them');
  expect((await zkData('restore', file, '--server', at(1), '--overwrite')).output).toContain('1 replaced');
  expect(await treeOf(clients[1]!, '/app')).toEqual(source);

  // Now restore in the other direction, into Apache's server.
  const back = path.join(dir, 'back.jsonl.gz');
  expect((await zkData('backup', '/app', '--server', at(1), '--file', back, ...auth)).code).toBe(0);
  const elsewhere = ['restore', back, '--server', at(0), '--to', '/back', ...auth];
  // Another path may have other users, and nothing there shows which ACL the guarded znode needs.
  expect(await zkData(...elsewhere)).toEqual({ code: 2, output: expect.stringContaining('/back/guarded') });
  expect((await clients[0]!.exists('/back')).value).toBeNull();
  expect((await zkData(...elsewhere, '--acls')).code).toBe(0);
  const moved = (await treeOf(clients[0]!, '/back')).map((line) => line.replace(/^\/back/, '/app'));
  expect(moved).toEqual(source);

  const copy = await zkData('restore', file, '--server', `${at(1)}/app`, '--to', '/copies/old', '--acls');
  expect(copy, copy.output).toMatchObject({ code: 0 });
  expect((await clients[1]!.getData('/app/copies/old/box/中文 name')).value.data?.toString()).toBe('in');
});

test('--keep removes only backups of the same series, and a damaged backup is detected', async () => {
  const other = path.join(dir, 'kept');
  mkdirSync(other);
  const old = (mark: string, day: number) => `2020-01-0${day}T000000Z_zookeeper_all_${mark}.jsonl.gz`;
  writeFileSync(path.join(other, old('00000000', 1)), 'of another');
  const make = () => zkData('backup', '--server', at(0), '--folder', other, '--keep', '2');
  const first = await make();
  expect(first.code).toBe(1);
  expect(first.output).toContain('Digests that only ADMIN may read: in the ACL of 2 znodes (--auth).');
  const [, mark = ''] = /_([0-9a-f]{8})_incomplete/.exec(readdirSync(other).at(-1)!) ?? [];
  for (const day of [2, 3]) writeFileSync(path.join(other, old(mark, day)), 'old');
  const made = await make();
  expect(made.output).toContain(`removed ${path.join(other, old(mark, 2))}`);
  expect(readdirSync(other)).toContain(old('00000000', 1));
  // The newest complete backup is kept, however many incomplete ones follow it.
  expect(readdirSync(other)).toContain(old(mark, 3));

  const good = path.join(folder, readdirSync(folder)[0]!);
  expect((await zkData('check-backup', good, '--max-age-hours', '1')).output).toMatch(
    /^good .*: 7 znodes of prod:\/app/,
  );
  const damaged = path.join(dir, 'damaged.jsonl.gz');
  writeFileSync(damaged, gzipSync(gunzipSync(readFileSync(good)).toString().replace('"aW4="', '"b3V0"')));
  const found = await zkData('check-backup', damaged);
  expect(found.code).toBe(1);
  expect(found.output).toContain('its checksum differs');
  expect(await zkData('restore', damaged, '--server', at(1))).toMatchObject({ code: 2 });
});

test('--keep keeps the last backup before a rebuild to older data and before a wipe', async () => {
  const kept = path.join(dir, 'losses');
  const rebuilt = path.join(dir, 'rebuilt');
  mkdirSync(kept);
  let server = await startMember('apache');
  onTestFinished(() => server.stop());
  /** Returns the zxid of the last create. */
  const write = async (paths: readonly string[]): Promise<bigint> => {
    const client = connectTo(server.port);
    const made = await Promise.all(paths.map((one) => client.create(one, null, openAcl, 'persistent')));
    client.close();
    return made.at(-1)!.zxid;
  };
  const children = (name: string, length: number) =>
    Array.from({ length }, (_, index) => `/app/${name}${index}`);
  let year = 2000;
  /** Files are named by the second, so each gets an earlier name before the next one is made. */
  const backUp = async (): Promise<{ file: string; output: string }> => {
    const { output } = await zkData('backup', '--server', server.address, '--folder', kept, '--keep', '1');
    const name = readdirSync(kept).sort().at(-1)!;
    const file = path.join(kept, name.replace(/^\d{4}/, String((year += 1))));
    renameSync(path.join(kept, name), file);
    return { file, output };
  };
  const restart = async (dataDir?: string): Promise<void> => {
    await server.stop();
    server = await startMember('apache', { port: server.port, dataDir });
  };
  const early = await write(['/app', ...children('a', 20)]);
  await write(children('b', 5));
  const first = await backUp();
  await server.halt();
  const built = await zkData(
    'recover',
    'build',
    server.dataDir,
    '--at',
    formatZxid(early),
    '--out',
    rebuilt,
    '--members',
    '1',
  );
  expect(built.code, built.output).toBe(0);
  await restart(
    path.join(rebuilt, readdirSync(rebuilt, { withFileTypes: true }).find((one) => one.isDirectory())!.name),
  );
  // The zxid, the number of znodes and the parent's cversion are all higher than in the first backup.
  await write(children('c', 10));
  const second = await backUp();
  expect(second.output).toContain(`kept ${first.file}: made before the tree went back to older data`);
  expect((await zkData('check-backup', kept)).code).toBe(0);
  await restart();
  await backUp();
  const last = await backUp();
  expect(last.output).toContain(
    `kept ${second.file}: made before the tree was emptied or replaced (32 znodes before, 1 after)`,
  );
  const backups = () =>
    readdirSync(kept)
      .filter((name) => name.endsWith('.gz'))
      .sort();
  expect(backups()).toEqual([first, second, last].map(({ file }) => path.basename(file)));
  const checked = await zkData('check-backup', kept);
  expect(checked).toEqual({ code: 1, output: expect.stringContaining(`suspect ${last.file}: 1 znode`) });
  expect(checked.output).toContain(`The newest backup lacks most of the data in ${second.file}.`);
  // The data returns. A later cleanup is not that loss, although as few znodes remain.
  await write(['/app', ...children('d', 40)]);
  const full = await backUp();
  const client = connectTo(server.port);
  await Promise.all(children('d', 35).map((one) => client.delete(one, -1)));
  client.close();
  await backUp();
  const cleaned = await backUp();
  const warned = await zkData('check-backup', kept);
  expect(warned).toEqual({ code: 0, output: expect.stringContaining(`good ${cleaned.file}: 7 znodes`) });
  expect(warned.output).toContain(`warning: Most of the znodes in ${full.file} have been deleted.`);
  expect(await zkData('check-backup', kept, '--fail-on-deletions')).toEqual({
    code: 1,
    output: expect.stringContaining(`suspect ${cleaned.file}`),
  });
  await restart();
  await backUp();
  expect((await zkData('check-backup', kept)).code).toBe(1);
  for (const { file } of [first, second, full, cleaned]) rmSync(file);
  await backUp();
  expect(readdirSync(kept)).toHaveLength(1);
});

test('invalid options, a missing subtree and a full disk each fail with a reason and no file', async () => {
  const fails = async (...words: string[]) => {
    const { code, output } = await zkData('backup', '--server', at(0), ...words);
    expect(code, output).toBe(2);
    return output;
  };
  expect(await fails()).toContain('Specify either --folder or --file.');
  expect(await fails('--folder', '/nowhere')).toContain(
    'The folder /nowhere does not exist; create it, or mount its disk.',
  );
  expect(await fails('/missing', '--folder', folder)).toContain('There is no znode /missing.');
  const small = path.join(dir, 'small');
  mkdirSync(small);
  execFileSync('mount', ['-t', 'tmpfs', '-o', 'size=64k', 'tmpfs', small]);
  try {
    const random = new Random(16);
    const noise = Buffer.from(Array.from({ length: 200_000 }, () => random.int(0, 255)));
    await clients[0]!.create('/noise', noise, openAcl, 'persistent');
    expect(await fails('/noise', '--folder', small)).toContain(`There is no space left in ${small}.`);
    expect(readdirSync(small)).toEqual([]);
  } finally {
    execFileSync('umount', [small]);
  }
});

test('writes a backup to standard output for another program', async () => {
  const piped = path.join(dir, 'piped.jsonl.gz');
  const command = `"$0" backup /app --server ${at(0)} --auth digest:ana:secret --file - > "$1"`;
  const child = startChild('sh', ['-c', command, path.join(root, 'server/bin/zkData'), piped]);
  expect(await child.exited, child.output()).toBe(0);
  expect((await zkData('check-backup', piped)).output).toContain('7 znodes');
});
