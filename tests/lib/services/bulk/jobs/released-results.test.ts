import { expect, test } from 'vitest';
import * as commands from '@/app/api/clusters/[cluster]/jobs/[id]/commands/route';
import * as items from '@/app/api/clusters/[cluster]/jobs/[id]/items/route';
import * as report from '@/app/api/clusters/[cluster]/jobs/[id]/report/route';
import type { CommandList } from '@/lib/api/commands';
import type { JobItemRow, JobView } from '@/lib/api/jobs';
import { planCommandsMax } from '@/lib/api/limits';
import { aclView } from '@/lib/protocol/acl';
import { openAcl, permissions } from '@/lib/protocol/data';
import { Random } from '@/tests/sim/random';
import { callRoute } from '@/tests/support/console-host';
import { exported, plan, run } from '@/tests/support/import-jobs';
import { itemPath, makeQueue, worldAcl } from '@/tests/support/queue-trees';
import { superuserScene } from '@/tests/support/superuser-scene';

/** The results of jobs that scripts rely on, and that no schema describes. */
const scene = superuserScene('released-results');
const { READ, CREATE, DELETE, ADMIN } = permissions;

const planTransfer = (kind: 'copyTree' | 'moveTree', from: string, to: string): Promise<JobView> =>
  plan({ kind, from: { cluster: 'c', paths: [from] }, to, into: false });

const commandsOf = async ({ id }: JobView): Promise<CommandList> =>
  (await callRoute(commands.GET, 'GET', 'c', { params: { id } })).body;

async function itemsOf(job: JobView, query: Record<string, string | number> = {}): Promise<JobItemRow[]> {
  const { body } = await callRoute(items.GET, 'GET', 'c', { params: { id: job.id }, query });
  return [
    ...body.items,
    ...(body.more ? await itemsOf(job, { ...query, after: body.items.at(-1)!.seq }) : []),
  ];
}

async function reportedOps({ id }: JobView, query: string): Promise<string[]> {
  const request = new Request(`http://127.0.0.1:3000/api?${query}`, { headers: { host: '127.0.0.1:3000' } });
  const response = await report.GET(request, { params: Promise.resolve({ cluster: 'c', id }) });
  return (await response.text())
    .trim()
    .split('\n')
    .slice(1)
    .map((line) => /\w+/.exec(line)![0]);
}

test('the move of a queue has commands, and lists its counter unless steps are excluded', async () => {
  await makeQueue(scene.client, '/q', 5, 1);
  const job = await planTransfer('moveTree', '/q', '/q2');
  expect(await commandsOf(job)).toEqual({
    commands: [
      ['create', '/q2'],
      expect.arrayContaining(['create', itemPath('/q2', 4)]),
      ['delete', '-v', '0', itemPath('/q', 4)],
      ['delete', '-v', '0', '/q'],
    ],
    why: null,
    omittedSteps: ['counter'],
  });
  const changes = ['create', 'create', 'delete', 'delete'];
  const all = changes.toSpliced(2, 0, 'counter');
  expect([await reportedOps(job, ''), await reportedOps(job, 'steps=false')]).toEqual([all, changes]);
  for (const limit of [1, 2, 3, 4, 5]) {
    expect((await itemsOf(job, { limit })).map(({ op }) => op)).toEqual(all);
    expect((await itemsOf(job, { limit, steps: 'false' })).map(({ op }) => op)).toEqual(changes);
  }
});

test('a counter does not count towards the limit of commands', async () => {
  await makeQueue(scene.client, '/full', planCommandsMax + 5, planCommandsMax - 1);
  const job = await planTransfer('copyTree', '/full', '/full2');
  expect([job.ops.counter, (await commandsOf(job)).commands.length]).toEqual([1, planCommandsMax]);
});

test('no commands delete the sources of children that an ACL would refuse', async () => {
  await makeQueue(scene.client, '/closed', 5, 1);
  await scene.client.setACL('/closed', worldAcl(READ | DELETE), -1);
  const job = await planTransfer('moveTree', '/closed', '/closed2');
  expect(await commandsOf(job)).toEqual({ commands: [], why: 'finishSteps' });
});

test.each([
  [1, 20, READ | CREATE | DELETE | ADMIN | permissions.WRITE],
  [2, 30, READ],
  [3, 1_050, READ],
])('aclTree numbers its items from 0, and changes each znode once (seed %i)', async (seed, size, perms) => {
  const random = new Random(seed);
  const paths = [`/acl${seed}`];
  while (paths.length < size) paths.push(`${random.pick(paths)}/n${paths.length}`);
  const denied = random.pick(paths.slice(1));
  const before = (path: string) => worldAcl(path === denied ? READ | CREATE : READ | ADMIN);
  await Promise.all(paths.map((path) => scene.client.create(path, null, before(path), 'persistent')));
  const job = await plan({ kind: 'aclTree', paths: [paths[0]!], acl: aclView(worldAcl(perms)) });
  const rows = await itemsOf(job, { op: 'acl' });
  expect(rows.map(({ seq }) => seq)).toEqual([...paths.keys()]);
  expect([rows.at(perms === READ ? -2 : 0)!.path, rows.at(-1)!.path]).toEqual([paths[0], denied]);
  expect(await run(job, `acl${seed}`, true)).toMatchObject({ done: size - 1, faultCount: 1 });
  const stats = await Promise.all(paths.map((path) => scene.client.exists(path)));
  expect(stats.map(({ value }) => value!.aversion)).toEqual(paths.map((path) => Number(path !== denied)));
});

test('an import numbers its ACL changes alike if they lock the console out', async () => {
  await scene.client.create('/locked', null, worldAcl(READ), 'persistent');
  const file = (await exported('/locked', 'jsonl')).toString('base64');
  await scene.client.setACL('/locked', openAcl, -1);
  const job = await plan({ kind: 'import', path: '/locked', file, overwrite: true, prune: false });
  expect(await itemsOf(job)).toMatchObject([{ op: 'acl', seq: 2_199_023_255_552 }]);
});

test('a parent that may expire takes no number from the plan, and is listed first if it returns', async () => {
  await scene.client.create('/source', null, openAcl, 'persistent');
  await makeQueue(scene.client, '/emptied', 1, 0);
  const job = await planTransfer('copyTree', '/source', '/emptied/copy');
  const planned = { seq: 0, path: '/emptied/copy' };
  expect(await itemsOf(job)).toMatchObject([planned]);
  await scene.client.delete('/emptied', -1);
  expect(await run(job)).toMatchObject({ state: 'done', done: 2 });
  expect(await itemsOf(job, { limit: 1, op: 'create' })).toMatchObject([{ path: '/emptied' }, planned]);
  expect(await reportedOps(job, '')).toEqual(['create', 'create']);
});
