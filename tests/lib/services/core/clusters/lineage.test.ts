import path from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { Lineage, type Origin } from '@/lib/services/core/clusters/lineage';
import { openDatabase } from '@/lib/services/core/databases/database';
import type { ZxidRegression } from '@/lib/api/overview';
import { journalMigrations } from '@/lib/store/schemas/journal-schema';
import { connectTo } from '../../../../support/connect';
import { startInProcess } from '../../../../support/in-process';
import { removeDir, tempDir } from '../../../../support/temp';

const members = [1, 2].map((port) => ({ host: 'zk', port }));
const origin = (port: number, config: string | null = null, all = 'zk:1,zk:2'): Origin => ({
  member: `zk:${port}`,
  members: all,
  config,
});

function lineageIn(db = openDatabase(':memory:', journalMigrations)) {
  const reported: ZxidRegression[] = [];
  return { db, reported, lineage: new Lineage(db, 'c', (setBack) => reported.push(setBack)) };
}

test('a lower zxid means a replaced cluster and is reported once', () => {
  const { lineage, reported } = lineageIn();
  lineage.checkZxid(0x10n, 1_000, origin(1));
  lineage.observe(0x2_0000_0005n);
  lineage.observe(0x2_0000_0004n);
  lineage.checkZxid(0x2_0000_0005n, 2_000, origin(1));
  expect(lineage.setBack).toBe(null);
  lineage.checkZxid(0x7n, 3_000, origin(1));
  lineage.checkZxid(0x8n, 4_000, origin(1));
  expect(reported).toEqual([{ at: 3_000, from: '0x200000005', to: '0x7' }]);
  expect(() => lineage.requireSame(2_999, 'The plan')).toThrow(
    /The plan dates from before .* from 0x200000005 to 0x7/,
  );
  lineage.requireSame(3_000, 'The plan');
});

test('the newest zxid and a detected regression survive a restart of the console', () => {
  const { db, lineage } = lineageIn();
  lineage.checkZxid(0x7fff_ffff_ffff_fff0n, 1_000, origin(1));
  lineage.keep();
  const second = lineageIn(db);
  second.lineage.checkZxid(0x7fff_ffff_ffff_ffefn, 2_000, origin(1));
  expect(second.reported).toHaveLength(1);
  const third = lineageIn(db);
  expect(third.lineage.setBack).toEqual({ at: 2_000, from: '0x7ffffffffffffff0', to: '0x7fffffffffffffef' });
  expect(third.reported).toEqual([]);
});

const [orders, billing] = ['a', 'b'].map(
  (name) => `server.1=${name}1:2888:3888\nserver.2=${name}2:2888:3888`,
);
const wildcard = 'server.3=0.0.0.0:2888:3888:participant;0.0.0.0:2181';

test.each([
  ['the same member', origin(1, orders), origin(1, billing), true],
  ['another member of the ensemble', origin(1, orders), origin(2, orders), true],
  ['another member, without a configuration', origin(1), origin(2), true],
  ['another ensemble', origin(1, orders), origin(2, billing), false],
  [
    'another ensemble with a wildcard',
    origin(1, `${orders}\n${wildcard}`),
    origin(2, `${billing}\n${wildcard}`),
    false,
  ],
  ['a standalone server', origin(1, orders), origin(2, ''), false],
  ['a second standalone server', origin(1, ''), origin(2, ''), false],
  ['an address that was added', origin(1, null, 'zk:1'), origin(2), false],
])(
  'a lower zxid at %s always invalidates plans, but does not always mean data loss',
  (_, before, after, isLoss) => {
    const { db, lineage } = lineageIn();
    lineage.checkZxid(0x20n, 1_000, before);
    lineage.keep();
    lineageIn(db).lineage.checkZxid(0x10n, 2_000, after);
    const restarted = lineageIn(db).lineage;
    expect(restarted.isKnownReplacedSince(1_500)).toBe(true);
    expect(restarted.lossIn(members) !== null).toBe(isLoss);
    expect(restarted.lossIn(members.slice(0, 1))).toBeNull();
  },
);

test('a lower zxid counts as data loss on the same server, but not after moving to another', async () => {
  const dir = await tempDir('lineage');
  const servers = await Promise.all(
    ['a', 'b'].map((name) => startInProcess(path.join(dir, name), { forceSync: 'no' })),
  );
  const clients = servers.map(({ port }) => connectTo(port));
  onTestFinished(async () => {
    await Promise.all(clients.map((client) => client.close()));
    await Promise.all(servers.map((server) => server.close()));
    await removeDir(dir);
  });
  const listed = servers.map(({ port }) => ({ host: '127.0.0.1', port }));
  const { lineage, reported } = lineageIn();
  await lineage.check(clients[0]!, listed);
  for (const isLoss of [false, true]) {
    lineage.observe(0x1000n);
    await lineage.check(clients[1]!, listed);
    expect(lineage.lossIn(listed) !== null).toBe(isLoss);
  }
  expect(reported).toHaveLength(2);
});

test('a write that another session sees during a check is no loss of data', async () => {
  const dir = await tempDir('lineage');
  const server = await startInProcess(dir, { forceSync: 'no' });
  const client = connectTo(server.port);
  onTestFinished(async () => {
    await client.close();
    await server.close();
    await removeDir(dir);
  });
  const listed = [{ host: '127.0.0.1', port: server.port }];
  const { lineage, reported } = lineageIn();
  await lineage.check(client, listed);
  const checking = lineage.check(client, listed);
  lineage.observe(client.lastZxid + 14n);
  await checking;
  expect(reported).toEqual([]);
  // The member never gets that write, so the next session finds the loss.
  await lineage.check(client, listed);
  expect(reported).toHaveLength(1);
});
