import path from 'node:path';
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest';
import type { ZooKeeperClient } from '@/lib/client/client';
import { compareRules } from '@/lib/data/compare/rules';
import { openAcl, permissions } from '@/lib/protocol/data';
import { runBackup } from '@/server/tools/data/backup-cluster';
import { compareContents, isPart } from '@/server/tools/data/compare-contents';
import { ComparePlan } from '@/server/tools/data/compare-plan';
import { runApply, type ApplyOptions } from '@/server/tools/data/plan-commands';
import { connectTo } from '@/tests/support/connect';
import { startInProcess, type InProcessServer } from '@/tests/support/in-process';
import { Lines } from '@/tests/support/lines';
import { makeQueue, nextNumber } from '@/tests/support/queue-trees';
import { startTcpProxy } from '@/tests/support/tcp-proxy';
import { removeDir, tempDir } from '@/tests/support/temp';

/** Two subtrees with known differences, read from a running server, its data folder and a backup. */

const trees: Readonly<Record<string, Readonly<Record<string, string>>>> = {
  dev: { db: '{"host":"dev-db","pool":5}', cache: 'size=10\nttl=5', only: 'here', host: 'a' },
  prod: { db: '{"pool": 5, "host": "prod-db"}', cache: 'size=20\nttl=5', extra: 'there', host: 'b' },
};
let folder: string;
let server: InProcessServer;
let client: ZooKeeperClient;

beforeAll(async () => {
  folder = await tempDir('compare-contents');
  server = await startInProcess(path.join(folder, 'data'), { forceSync: 'no' });
  client = connectTo(server.port);
  for (const [name, values] of Object.entries(trees)) {
    await client.create(`/${name}`, null, openAcl, 'persistent');
    for (const [key, value] of Object.entries(values))
      await client.create(`/${name}/${key}`, Buffer.from(value), openAcl, 'persistent');
  }
  await client.create('/dev/live', null, openAcl, 'ephemeral');
});
afterAll(async () => {
  client.close();
  await server.close();
  await removeDir(folder);
});

const rules = compareRules(['/host'], ['dev-db=prod-db']);
const options = {
  isJson: false,
  hasAll: false,
  hasAcls: true,
  hasLayout: false,
  rules,
  credentials: [],
  upTo: (1n << 63n) - 1n,
};

async function compared(left: string, right: string): Promise<string[]> {
  const out = new Lines(1);
  const reported = await compareContents([left, right], { ...options, printError: () => undefined }, out);
  expect(reported).toEqual({ differences: 3, isPartial: false });
  return out.all;
}

test('subtrees of a cluster, of a data folder and of a backup have the same differences', async () => {
  const dev = `127.0.0.1:${server.port}/dev`;
  const prod = `127.0.0.1:${server.port}/prod`;
  const expected = [
    'different   /cache: value',
    'only left   /only',
    'only right  /extra',
    'only left 1, only right 1, different 1, equal 2',
  ];
  expect((await compared(dev, prod)).sort()).toEqual([...expected].sort());
  const data = path.join(folder, 'data');
  expect((await compared(`${data}:/dev`, prod)).sort()).toEqual([...expected].sort());
  const file = path.join(folder, 'prod.jsonl.gz');
  await runBackup(
    ['/prod'],
    { server: `127.0.0.1:${server.port}`, auth: [], pace: 5_000, file, name: '' },
    new Lines(1),
  );
  expect((await compared(dev, file)).sort()).toEqual([...expected].sort());
  expect([data, `${data}:/dev`, dev, `127.0.0.1:${server.port}`].map(isPart)).toEqual([
    false,
    true,
    true,
    false,
  ]);
});

test('a missing root is an empty side, two are an error, and a closed one is not missing', async () => {
  const at = (znode: string) => `127.0.0.1:${server.port}${znode}`;
  const complaints: string[] = [];
  const printError = (text: string) => void complaints.push(text);
  const compare = (left: string, right: string) =>
    compareContents([at(left), at(right)], { ...options, printError }, new Lines(1));
  await expect(compare('/typo', '/new')).rejects.toThrow(`Neither ${at('/typo')} nor ${at('/new')} exists.`);
  expect(await compare('/typo', '/prod')).toEqual({ differences: 4, isPartial: false });
  expect(complaints).toContain(`The znode ${at('/typo')} does not exist.`);
  complaints.length = 0;
  expect(await compare('/dev/db', '/new')).toEqual({ differences: 1, isPartial: false });
  expect(complaints).toEqual([`The znode ${at('/new')} does not exist.`, '--ignore /host matches nothing.']);
  await client.create('/closed', null, [{ ...openAcl[0]!, perms: permissions.WRITE }], 'persistent');
  expect(await compare('/closed', '/prod')).toEqual({ differences: 0, isPartial: true });
});

/** Plans the sync of `root` with `from`, and returns the file. */
async function planOf(from: string, root: string): Promise<string> {
  const sides = [`127.0.0.1:${server.port}${from}`, `127.0.0.1:${server.port}${root}`] as const;
  const file = path.join(folder, `${path.basename(root)}.jsonl`);
  const printError = () => undefined;
  const plan = new ComparePlan(file, sides, {
    isNewOnly: false,
    includeAcls: false,
    rules,
    auth: [],
    warn: printError,
  });
  const listeners = { onDifference: plan.add.bind(plan), onPair: plan.notePair.bind(plan) };
  await compareContents(sides, { ...options, printError, ...listeners }, new Lines(1));
  await plan.write(new Lines(1));
  return file;
}

async function applied(file: string, given: Partial<ApplyOptions> = {}) {
  const out = new Lines(1);
  const problems = await runApply(file, { auth: [], pace: 5_000, ...given }, out);
  return { problems, output: out.all.join('\n') };
}

const dryAndReal = async (file: string) => ({
  dry: await applied(file, { dryRun: true }),
  real: await applied(file),
});

test('the plan of a first sync also creates the root, on its own server without --server', async () => {
  const { dry, real } = await dryAndReal(await planOf('/dev', '/first'));
  expect(dry.output).toContain('4 changes possible, 0 left out');
  expect(real.output).toContain('4 changes made, 0 left out');
  expect((await client.getChildren('/first')).value.children.sort()).toEqual(['cache', 'db', 'only']);
});

test('the missing parents of a plan’s root are created', async () => {
  const { dry, real } = await dryAndReal(await planOf('/dev', '/no/parent'));
  expect(dry.output).toContain('create the missing parent /no');
  expect(real.output).toContain('created the missing parent /no');
  expect([dry.problems, real.problems]).toEqual([0, 0]);
  expect((await client.getChildren('/no/parent')).value.children).toHaveLength(3);
});

test('a dry run leaves out the znodes whose parent was deleted since, like the real run', async () => {
  await client.create('/gone', null, openAcl, 'persistent');
  const file = await planOf('/dev', '/gone');
  await client.delete('/gone', -1);
  const { dry, real } = await dryAndReal(file);
  expect(dry.output).toContain('create /gone/db: not done, its parent does not exist');
  expect([dry.problems, real.problems]).toEqual([3, 3]);
});

test('a plan runs at another address of its ensemble', async () => {
  const proxy = await startTcpProxy(server.port);
  onTestFinished(() => proxy.stop());
  const { output } = await applied(await planOf('/dev', '/proxied'), { server: `127.0.0.1:${proxy.port}` });
  expect(output).toContain('4 changes made, 0 left out');
});

test('a plan is refused at another ensemble, also if that has the same paths', async () => {
  const other = await startInProcess(path.join(folder, 'other'), { forceSync: 'no' });
  const there = connectTo(other.port);
  onTestFinished(async () => {
    there.close();
    await other.close();
  });
  await client.create('/site', null, openAcl, 'persistent');
  const file = await planOf('/dev', '/site');
  const apply = () => applied(file, { server: `127.0.0.1:${other.port}` });
  await expect(apply()).rejects.toThrow('nothing shows that it is the same ensemble');
  await there.create('/site', null, openAcl, 'persistent');
  await expect(apply()).rejects.toThrow('its /site is another znode');
  expect((await there.getChildren('/site')).value.children).toEqual([]);
});

test('a plan keeps the counter of an empty id generator', async () => {
  await client.create('/counted', null, openAcl, 'persistent');
  await makeQueue(client, '/counted/ids', 7, 0);
  expect((await applied(await planOf('/counted', '/recounted'))).problems).toBe(0);
  expect(await nextNumber(client, '/recounted/ids')).toBe(7);
});

test('a root that a data folder lacks is an empty side', async () => {
  const sides = [`127.0.0.1:${server.port}/prod/db`, `${path.join(folder, 'data')}:/none`] as const;
  const out = new Lines(1);
  await compareContents(sides, { ...options, printError: () => undefined }, out);
  expect(out.all).toEqual(['only left   /', 'only left 1, only right 0, different 0, equal 0']);
});
