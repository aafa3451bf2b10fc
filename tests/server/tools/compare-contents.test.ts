import fs from 'node:fs';
import path from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import type { ZooKeeperClient } from '@/lib/client/client';
import { compareRules } from '@/lib/data/compare/rules';
import { openAcl, permissions } from '@/lib/protocol/data';
import { runBackup } from '@/server/tools/data/backup-cluster';
import { compareContents, isPart } from '@/server/tools/data/compare-contents';
import { ComparePlan } from '@/server/tools/data/plan-commands';
import { connectTo } from '@/tests/support/connect';
import { startInProcess, type InProcessServer } from '@/tests/support/in-process';
import { Lines } from '@/tests/support/lines';
import { zkDataWrites } from '@/tests/support/restore-methods';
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

/** Plans the sync of a missing znode with /dev, and applies it in a dry run and then really. */
async function firstSync(root: string) {
  const left = `127.0.0.1:${server.port}/dev`;
  const right = `127.0.0.1:${server.port}${root}`;
  const file = path.join(folder, `${path.basename(root)}.jsonl`);
  const printError = () => undefined;
  const plan = new ComparePlan(
    file,
    right,
    rules,
    { isNewOnly: false, keepsAcls: false, inheritsAcls: false },
    printError,
  );
  const onDifference = plan.add.bind(plan);
  await compareContents([left, right], { ...options, printError, onDifference }, new Lines(1));
  await plan.write(new Lines(1));
  const apply = (dryRun: boolean) =>
    zkDataWrites({ port: server.port, dir: folder }, 'apply', fs.readFileSync(file), { dryRun });
  return { dry: await apply(true), real: await apply(false) };
}

test('the plan of a first sync also creates the root', async () => {
  const { dry, real } = await firstSync('/first');
  expect(dry.output).toContain('4 changes possible, 0 left out');
  expect(real.output).toContain('4 changes made, 0 left out');
  expect((await client.getChildren('/first')).value.children.sort()).toEqual(['cache', 'db', 'only']);
});

test('a dry run leaves out the znodes whose parent is missing, like the real run', async () => {
  const { dry, real } = await firstSync('/no/parent');
  expect(dry.output).toContain('create /no/parent: not done, its parent does not exist');
  expect([dry.problems, real.problems]).toEqual([4, 4]);
});

test('a root that a data folder lacks is an empty side', async () => {
  const sides = [`127.0.0.1:${server.port}/prod/db`, `${path.join(folder, 'data')}:/none`] as const;
  const out = new Lines(1);
  await compareContents(sides, { ...options, printError: () => undefined }, out);
  expect(out.all).toEqual(['only left   /', 'only left 1, only right 0, different 0, equal 0']);
});
