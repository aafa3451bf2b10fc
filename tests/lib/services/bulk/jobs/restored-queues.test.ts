import { expect, test } from 'vitest';
import { sequenceNumberOf } from '@/lib/base/sequence-numbers';
import { aclView } from '@/lib/protocol/acl';
import { openAcl, permissions } from '@/lib/protocol/data';
import { Random } from '../../../../sim/random';
import { exported, plan } from '../../../../support/import-jobs';
import {
  expectQueuesContinue,
  itemPath,
  makeQueue,
  nextNumber,
  plantQueues,
} from '../../../../support/queue-trees';
import { completed, importOf, restoreMethods, zkDataWrites } from '../../../../support/restore-methods';
import { appDigest, superuserScene } from '../../../../support/superuser-scene';

/** Recreates seeded trees by every method, and uses them. `RESTORE_SEEDS=50` runs more seeds. */
const scene = superuserScene('restored-queues');
const seeds = Number(process.env['RESTORE_SEEDS'] ?? 1);
const make = (path: string) => scene.client.create(path, null, openAcl, 'persistent');

test.each(Object.keys(restoreMethods).map((name, index) => [name, index] as const))(
  'queues continue and ACLs are equal after: %s',
  async (name, index) => {
    for (let round = 0; round < seeds; round += 1) {
      const seed = 100 * round + index;
      const from = `/from-${seed}`;
      const to = `/to-${seed}`;
      await Promise.all([make(from), make(to)]);
      // The console can only undo the deletion of znodes that it may read and delete. A move reads its copies.
      const granted = name.startsWith('undo')
        ? permissions.READ | permissions.DELETE
        : name === 'move'
          ? permissions.READ
          : 0;
      const planted = await plantQueues(scene.client, `${from}/tree`, new Random(seed), granted);
      const identity = (round + index) % 2 === 0 ? { target: 'c' } : { target: 'app', digest: appDigest };
      const at = await restoreMethods[name]!({ ...scene, source: 'root', ...identity }, from, to);
      await expectQueuesContinue(scene.client, `${at}/tree`, planted);
    }
  },
  60_000 * seeds,
);

test('reads the number of a sequential name, whatever its prefix is', () => {
  const names = [
    '/q/n-0000000012',
    '/q/0000000012',
    '/q/node10000000012',
    '/q/n-000000012',
    '/q/1769860800000',
  ];
  expect(names.map(sequenceNumberOf)).toEqual([12, 12, 12, null, null]);
});

test('a random id has no sequence number, unless one follows it', () => {
  const uuid = '1b4e28ba-2fa1-41d2-883f-ab0552824798';
  const ids = [uuid, `job_${uuid.toUpperCase()}`, uuid.replaceAll('-', ''), `${'a'.repeat(54)}0552824798`];
  expect(ids.map((id) => sequenceNumberOf(`/q/${id}`))).toEqual([null, null, null, null]);
  const numbered = ids.flatMap((id) => [`/q/${id}0552824798`, `/q/_c_${id}-lock-0552824798`]);
  expect(new Set(numbered.map(sequenceNumberOf))).toEqual(new Set([552_824_798]));
});

test('a file without Stats gives the counter by its names, also for a parent that exists', async () => {
  await make('/names');
  await makeQueue(scene.client, '/names/old', 3, 0);
  const file = Buffer.from('/new=n-0000000041=x\n/old=n-0000000003=x\n/old=n-0000000007=x\n');
  const { counterSteps, ops } = await completed(importOf('/names', file), 'c');
  expect(ops).toMatchObject({ create: 4, counter: 2 });
  expect(counterSteps).toEqual({
    numbers: 44,
    listed: [
      { path: '/names/new', next: 42 },
      { path: '/names/old', next: 8 },
    ],
  });
  expect([
    await nextNumber(scene.client, '/names/new'),
    await nextNumber(scene.client, '/names/old'),
  ]).toEqual([42, 8]);
});

const backupOf = (...nodes: readonly object[]): Buffer =>
  Buffer.from(
    [
      { format: 'zoodeck', version: 2, root: '/' },
      ...nodes.map((node) => ({ data: null, acl: aclView(openAcl), ...node })),
      { end: true, nodes: nodes.length },
    ]
      .map((line) => `${JSON.stringify(line)}\n`)
      .join(''),
  );

test('names each counter that is too costly, and still passes the restored children where it can', async () => {
  const file = backupOf(
    { path: '', cversion: 4 },
    { path: '/consumed', cversion: 400_000 },
    { path: '/far', cversion: 9_999_999 },
    { path: itemPath('/far', 4_999_999) },
    { path: '/near', cversion: 9_999_999 },
    { path: itemPath('/near', 20) },
    { path: '/times', cversion: 1 },
    { path: '/times/at-1769860800' },
  );
  expect(await plan(importOf('/costly', file))).toMatchObject({
    counterSteps: { listed: [{ path: '/costly/near', next: 21 }] },
    counterGaps: [
      { path: '/costly/far', next: 5_000_000, why: 'limit', breaksOrder: true },
      { path: '/costly/near', next: 5_000_000, why: 'limit', breaksOrder: false },
      { path: '/costly/consumed', next: 200_000, why: 'limit', breaksOrder: false },
    ],
  });
  const dry = await zkDataWrites(scene, 'restore', file, { to: '/costly', dryRun: true });
  expect(dry.output).toMatch(/counter of \/costly\/far stays below 5,000,000: .* refused with NodeExists/);
  expect((await scene.client.exists('/costly')).value).toBeNull();
  expect([dry.problems, (await zkDataWrites(scene, 'restore', file, { to: '/costly' })).problems]).toEqual([
    1, 1,
  ]);
  expect(await nextNumber(scene.client, '/costly/near')).toBe(21);
});

test('an empty container keeps the counter 0, so that members do not delete it', async () => {
  const file = backupOf(
    { path: '', cversion: 2 },
    { path: '/empty', container: true, cversion: 8 },
    { path: '/used', container: true, cversion: 7 },
    { path: itemPath('/used', 3) },
  );
  await completed(importOf('/boxes', file), 'c');
  await zkDataWrites(scene, 'restore', file, { to: '/boxes-2' });
  for (const root of ['/boxes', '/boxes-2']) {
    expect((await scene.client.exists(`${root}/empty`)).value?.cversion).toBe(0);
    expect(await nextNumber(scene.client, `${root}/used`)).toBe(4);
  }
});

test('names an existing parent whose ACL or quota does not let the counter advance', async () => {
  const { client } = scene;
  await makeQueue(client, '/original', 9, 1);
  const file = await exported('/original', 'backup');
  const noDelete = [{ scheme: 'world', id: 'anyone', perms: permissions.READ | permissions.CREATE }];
  await client.create('/append', null, noDelete, 'persistent');
  await make('/full');
  await make('/zookeeper/quota/full');
  const quota = {
    zookeeper_limits: 'count=-1,bytes=-1=;byteHardLimit=-1;countHardLimit=2',
    zookeeper_stats: 'count=0,bytes=0',
  };
  for (const [name, text] of Object.entries(quota))
    await client.create(`/zookeeper/quota/full/${name}`, Buffer.from(text), openAcl, 'persistent');
  for (const [path, why] of [
    ['/append', 'acl'],
    ['/full', 'maybeQuota'],
  ] as const) {
    expect((await plan(importOf(path, file))).counterGaps).toEqual([
      { path, next: 9, why, breaksOrder: true },
    ]);
    await client.setACL('/original', (await client.getACL(path)).value.acl, -1);
    const restored = await zkDataWrites(scene, 'restore', await exported('/original', 'backup'), {
      to: path,
      acls: true,
    });
    expect(restored).toMatchObject({
      problems: 1,
      output: expect.stringContaining(`counter of ${path} stays below 9`),
    });
  }
});
