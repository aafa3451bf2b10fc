import fs from 'node:fs';
import path from 'node:path';
import { gunzipSync } from 'node:zlib';
import { beforeEach, expect, test } from 'vitest';
import * as schedule from '@/app/api/clusters/[cluster]/backups/[id]/route';
import * as backups from '@/app/api/clusters/[cluster]/backups/route';
import * as exportRun from '@/app/api/clusters/[cluster]/exports/[id]/route';
import * as exportRuns from '@/app/api/clusters/[cluster]/exports/route';
import type { BackupSchedule } from '@/lib/api/backups';
import { exportFormats } from '@/lib/api/transfer';
import { backupEntries } from '@/lib/config/backup-schema';
import { openAcl } from '@/lib/protocol/data';
import { defaultBackupFolder } from '@/lib/services/bulk/backups/schedules';
import { runCheckBackup } from '@/server/tools/data/backup-check';
import { runBackup } from '@/server/tools/data/backup-cluster';
import { LineOutput } from '@/lib/command/output';
import { callRoute, cluster } from '../../../../support/console-host';
import { exported, plan, run } from '../../../../support/import-jobs';
import { zkDataWrites } from '../../../../support/restore-methods';
import { serviceScenePerTest } from '../../../../support/service-scene';
import { removeDir, tempDir } from '../../../../support/temp';
import { nextSecond, until } from '../../../../support/wait';

/** A backup that could not read znodes or digests is not good, unless it excludes them. */

const scene = serviceScenePerTest('incomplete', (port) => [cluster('c', [port])]);

const owner = { scheme: 'digest', id: 'owner:AAAAAAAAAAAAAAAAAAAAAAAAAAA=', perms: 31 };
const gaps = ['/app/closed', '/app/*/guard*'];
let dir: string;

beforeEach(async () => {
  const { client } = scene;
  for (const one of ['/app', '/app/a']) await client.create(one, Buffer.from('v'), openAcl, 'persistent');
  await client.create('/app/closed', Buffer.from('v'), [owner], 'persistent');
  await client.create(
    '/app/a/guarded',
    Buffer.from('v'),
    [owner, { ...openAcl[0]!, perms: 1 }],
    'persistent',
  );
  dir = await tempDir('incomplete');
  return () => removeDir(dir);
});

async function printed<Result>(command: (out: LineOutput) => Promise<Result>): Promise<[Result, string]> {
  const file = path.join(dir, 'printed');
  const fd = fs.openSync(file, 'w');
  try {
    return [await command(new LineOutput(fd)), fs.readFileSync(file, 'utf8')];
  } finally {
    fs.closeSync(fd);
  }
}

async function zkDataBackup(exclude: readonly string[]): Promise<string> {
  const file = path.join(dir, 'backup.jsonl.gz');
  const options = { server: `127.0.0.1:${scene.server.port}`, auth: [], pace: 1_000_000, name: 'c' };
  await printed((out) => runBackup(['/app'], { ...options, file, exclude }, out));
  return file;
}

const settled = (after?: BackupSchedule) =>
  until('the backup ends', async () => {
    const [found] = (await callRoute(backups.GET, 'GET', 'c')).body.schedules;
    return found!.running === null && found!.last !== null && found!.last.at !== after?.last!.at
      ? found
      : undefined;
  });

const settings = () => ({
  name: 'app',
  paths: ['/app'],
  when: 'manually',
  timeZone: 'UTC',
  keep: 3,
  folder: defaultBackupFolder(),
});

test('an incomplete backup is a problem until a complete one is made', async () => {
  await callRoute(backups.POST, 'POST', 'c', { body: settings() });
  const first = await settled();
  expect(first).toMatchObject({
    last: { unread: 2, gaps: ['/app/closed', '/app/a/guarded'] },
    problem: { kind: 'incomplete', lastGoodAt: null },
    files: [{ complete: false }],
  });

  const params = { id: first.id };
  await callRoute(schedule.PUT, 'PUT', 'c', { params, body: { ...settings(), exclude: gaps } });
  await nextSecond();
  await callRoute(schedule.POST, 'POST', 'c', { params, body: {} });
  expect(await settled(first)).toMatchObject({
    exclude: gaps,
    last: { unread: 0 },
    problem: null,
    files: [
      { complete: true, nodes: 2 },
      { complete: false, kept: null },
    ],
  });
});

test.each([
  ['app/x', 'the path does not start with /'],
  ['/app/a*b', '* must be a whole name'],
  ['/*', 'nothing of /app would be saved'],
  ['/apple/x', 'it is not below a saved path'],
])('the API, zoodeck.yaml and zkData refuse to exclude %s', async (pattern, reason) => {
  const message = `${pattern} cannot be excluded: ${reason}`;
  const body = { ...settings(), exclude: [pattern] };
  expect((await callRoute(backups.POST, 'POST', 'c', { body })).body.error!.message).toContain(message);
  expect(backupEntries.safeParse([body]).error!.issues[0]!.message).toContain(message);
  await expect(zkDataBackup([pattern])).rejects.toThrow(message);
});

test.each([
  [[], 1, /^incomplete .*1 znode could not be read, the digests in the ACL of 1 znode/],
  [[gaps[0]!], 1, /^incomplete .*the digests.*\n.* is incomplete at \/app\/a\/guarded\./],
  [[gaps[1]!], 1, /^incomplete .*1 znode could not be read/],
  [gaps, 0, /^good .*excluding \/app\/closed/],
])('check-backup and restore fail for each gap that %j does not declare', async (exclude, faults, line) => {
  const file = await zkDataBackup(exclude);
  expect(await printed((out) => runCheckBackup([file], {}, out))).toEqual([
    faults,
    expect.stringMatching(line),
  ]);
  for (const dryRun of [true, false]) {
    const { problems } = await zkDataWrites(
      { port: scene.server.port, dir },
      'restore',
      fs.readFileSync(file),
      { to: '/copy', acls: true, dryRun },
    );
    expect(Math.sign(problems)).toBe(faults);
  }
  expect((await scene.client.exists('/copy/a')).value).not.toBeNull();
});

test('a version 1 file that only counts its unreadable znodes is incomplete', async () => {
  const file = path.join(dir, 'old.jsonl');
  const text = (await exported('/app', 'jsonl')).toString();
  fs.writeFileSync(file, text.replace(/,"unreadablePaths":\[.*\]/, '').replace('owner:x', owner.id));
  expect((await printed((out) => runCheckBackup([file], {}, out)))[0]).toBe(1);
  const restored = await zkDataWrites({ port: scene.server.port, dir }, 'restore', fs.readFileSync(file), {
    to: '/copy',
    acls: true,
  });
  expect(restored.problems).toBe(1);
});

test('a restore deletes no excluded subtree, even a later one, and neither does a release that ignores exclude', async () => {
  const { client } = scene;
  const make = async (paths: string[]) => {
    for (const one of paths) await client.create(one, null, openAcl, 'persistent');
  };
  await make(['/app/tmp', '/app/tmp/x']);
  const file = fs.readFileSync(await zkDataBackup([...gaps, '/app/tmp/**']));
  const pruning = (content: Buffer) =>
    plan({ kind: 'import', path: '/app', file: content.toString('base64'), overwrite: true, prune: true });
  const text = gunzipSync(file).toString();
  expect(text).not.toContain('/tmp/x');
  expect(await pruning(Buffer.from(text.replace(/,"exclude":\[.*?\]|,"sha256":"\w+"/g, '')))).toMatchObject({
    items: 0,
  });

  await make(['/app/b', '/app/b/guards', '/app/b/guards/x', '/app/b/new']);
  const planned = await pruning(file);
  expect(planned).toMatchObject({ items: 1, left: [{ path: '/app/b', why: 'aboveStaying' }] });
  expect(await run(planned, 'app')).toMatchObject({ state: 'done', faultCount: 0 });
  expect((await client.getChildren('/app/b')).value.children).toEqual(['guards']);
});

test.each(exportFormats)('an export as %s names what it could not read', async (format) => {
  const { id } = (await callRoute(exportRuns.POST, 'POST', 'c', { body: { paths: ['/app'] } })).body;
  const file = await exported(`/app&id=${id}`, format);
  const hidden = format === 'backup' || format === 'jsonl' ? ['/app/a/guarded'] : [];
  expect((await callRoute(exportRun.GET, 'GET', 'c', { params: { id } })).body).toMatchObject({
    state: 'done',
    complete: false,
    nodes: 3,
    unread: 1,
    leftOut: { count: 1, first: [{ path: '/app/closed', why: 'unreadable' }] },
    hiddenAcls: { count: hidden.length, first: hidden },
  });
  const copy = await plan({
    kind: 'import',
    path: '/copy',
    file: file.toString('base64'),
    overwrite: false,
    prune: false,
  });
  expect(copy.left).toContainEqual(expect.objectContaining({ path: '/copy/closed', why: 'unread' }));
});
