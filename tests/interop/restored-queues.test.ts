import { writeFileSync } from 'node:fs';
import path from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import * as changes from '@/app/api/clusters/[cluster]/changes/route';
import { nextSequence } from '@/lib/base/sequence-numbers';
import { openAcl, permissions } from '@/lib/protocol/data';
import { formatSessionId } from '@/lib/protocol/session-id';
import { startChild } from '../support/child';
import { callRoute } from '../support/console-host';
import { exported } from '../support/import-jobs';
import { root } from '../support/member';
import { runKazoo } from '../support/python';
import { itemPath, makeQueue, worldAcl } from '../support/queue-trees';
import { recordedConsole } from '../support/recorded-console';
import { completed, restoreMethods, zkDataWrites } from '../support/restore-methods';
import { removeDir, tempDir } from '../support/temp';
import { until } from '../support/wait';

/** Uses recreated queues and locks on Apache's members, with a recorder. */
const scene = recordedConsole('apache', {}, undefined, 'c');
let dir: string;
beforeAll(async () => void (dir = await tempDir('restored-queues')));
afterAll(() => removeDir(dir));

const port = (): number => scene.ensemble.members[0]!.port;
const make = (at: string) => scene.client.create(at, null, openAcl, 'persistent');

async function undoRecordedDeletion(from: string): Promise<string> {
  const other = scene.ensemble.client();
  const remove = async (at: string): Promise<void> => {
    for (const name of (await other.getChildren(at)).value.children) await remove(`${at}/${name}`);
    await other.delete(at, -1);
  };
  await other.sync('/');
  await remove(`${from}/tree`);
  await scene.untilCaughtUp();
  await completed(
    { kind: 'undoChanges', path: from, session: formatSessionId(other.status.sessionId!) },
    'c',
  );
  return from;
}

test('kazoo’s queues and locks continue after every method of recreating them', async () => {
  const methods = [
    ...Object.values(restoreMethods),
    (_: unknown, from: string) => undoRecordedDeletion(from),
  ];
  const kazoo = (step: string, roots: readonly string[]) =>
    runKazoo('restored.py', [`127.0.0.1:${port()}`, step, ...roots]);
  await kazoo(
    'fill',
    methods.map((_, at) => `/from-${at}/tree`),
  );
  const roots: string[] = [];
  for (const [at, method] of methods.entries()) {
    await make(`/to-${at}`);
    await scene.client.setACL(`/from-${at}/tree`, worldAcl(permissions.READ | permissions.DELETE), -1);
    await scene.untilCaughtUp();
    roots.push(
      `${await method({ source: 'c', target: 'c', port: port(), dir }, `/from-${at}`, `/to-${at}`)}/tree`,
    );
  }
  const used = (await kazoo('use', roots)).trim().split('\n');
  expect(used.map((line) => JSON.parse(line))).toEqual(
    roots.map((at) => ({ root: at, items: [4, 5, 6, 7, 8, 9], lock: 4 })),
  );
});

test('the history has one row for a job’s step and none for its transactions, and an earlier point can be restored', async () => {
  await make('/history');
  await makeQueue(scene.client, '/history/queue', 500, 1);
  await scene.untilCaughtUp();
  const from = { cluster: 'c', paths: ['/history/queue'] };
  const copy = await completed({ kind: 'copyTree', from, to: '/history/copy', into: false }, 'c');
  await zkDataWrites({ port: port(), dir }, 'restore', await exported('/history/queue', 'backup'), {
    to: '/history/restored',
  });
  await scene.untilCaughtUp();
  const rows = async (at: string) =>
    (await callRoute(changes.GET, 'GET', 'c', { query: { by: 'all', path: at, limit: 1 } })).body.changes;
  expect(await rows('/history/copy')).toMatchObject([{ kind: 'counter', job: copy.id }]);
  // The recorder omits znodes that were never visible, so a long step cannot flood the history.
  expect(await rows('/history/restored/zoodeck-advance-counter')).toEqual([]);
  const undone = await completed({ kind: 'undoChanges', path: '/history', from: copy.plannedAt }, 'c');
  expect(undone).toMatchObject({ left: [], ops: { create: 0, delete: 4 } });
});

test('zkData restore continues after kill -9, and a consumer never sees another child', async () => {
  const { client } = scene;
  const frozen = worldAcl(permissions.READ);
  await makeQueue(client, '/killed', 20_000, 1);
  await client.setACL('/killed', frozen, -1);
  await scene.untilCaughtUp();
  const backup = await exported('/killed', 'backup');
  const file = path.join(dir, 'killed.jsonl.gz');
  writeFileSync(file, backup);
  const words = ['restore', file, '--server', `127.0.0.1:${port()}`, '--to', '/again', '--pace', '2000'];
  const child = startChild(path.join(root, 'server/bin/zkData'), [...words, '--acls']);
  const seen = new Set<string>();
  await until('the counter is advancing', async () => {
    if ((await client.exists('/again')).value === null) return undefined;
    const { children, stat } = (await client.getChildren('/again')).value;
    for (const name of children) seen.add(`/again/${name}`);
    return nextSequence(stat) > 1_000 ? true : undefined;
  }).finally(() => child.kill());
  expect([...seen]).toEqual([itemPath('/again', 19_999)]);
  expect((await client.getACL('/again')).value.acl).toHaveLength(2);
  expect(
    await zkDataWrites({ port: port(), dir }, 'restore', backup, { to: '/again', acls: true }),
  ).toMatchObject({
    problems: 0,
  });
  await client.sync('/again');
  const { acl, stat } = (await client.getACL('/again')).value;
  expect([acl, nextSequence(stat), stat.numChildren]).toEqual([frozen, 20_000, 1]);
});
