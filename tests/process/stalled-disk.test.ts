import path from 'node:path';
import { afterAll, afterEach, beforeAll, expect, test } from 'vitest';
import type { ZooKeeperClient } from '@/lib/client/client';
import { openAcl } from '@/lib/protocol/data';
import { analyseLog } from '@/lib/services/ensemble/logs/analyse';
import { MixedEnsemble, type EnsembleMember } from '../support/ensemble-members';
import { StalledCalls, type FileOperation } from '../support/stalled-calls';
import { removeDir, tempDir } from '../support/temp';
import { until } from '../support/wait';

/** Real members whose file operations stall for ten seconds, which is twice their syncLimit. `tests/sim` has every kind. */

const stallMs = 10_000;
let home: string;
let calls: StalledCalls;
let ensemble: MixedEnsemble;
let leader: EnsembleMember;
let writer: ZooKeeperClient;

beforeAll(async () => {
  home = await tempDir('stalled-disk');
  calls = await StalledCalls.create(home);
  ensemble = await MixedEnsemble.start({
    kinds: ['zoodeck', 'zoodeck', 'zoodeck'],
    home,
    env: calls.env,
    config: { syncLimit: 10, initLimit: 120, snapCount: 100, preAllocSize: 64 },
    configOf: (id) => ({ 'autopurge.purgeInterval': id === 3 ? '2s' : 0, 'autopurge.snapRetainCount': 30 }),
  });
  leader = ensemble.member(3);
  writer = ensemble.client([2], 30_000);
  await writer.create('/value', null, openAcl, 'persistent');
  // A leader sends from its logs up to a third of its snapshot's size.
  await writer.create('/large', Buffer.alloc(500_000), openAcl, 'persistent');
});
afterEach(() => calls.release());
afterAll(async () => {
  await ensemble.stop();
  await removeDir(home);
});

const fileOf = ({ dataDir }: EnsembleMember, name: string): string => path.join(dataDir, 'version-2', name);
const write = (count: number) =>
  Promise.all(Array.from({ length: count }, () => writer.setData('/value', Buffer.from('x'), -1)));
const uptimeMs = async (): Promise<number> =>
  Number(/^zk_uptime\t(\d+)/m.exec(await leader.word('mntr'))![1]);

/** The leader answers reads and words all the time, keeps its session by pings, and commits with its followers. */
async function expectServing(): Promise<void> {
  const reader = ensemble.client([3]);
  const idle = ensemble.client([3], 6_000);
  await idle.create('/lock-', null, openAcl, 'ephemeralSequential');
  const before = leader.output().length;
  const endMs = (await uptimeMs()) + stallMs;
  const isOver = async (): Promise<true | undefined> => {
    await Promise.all([reader.getData('/value'), write(1)]);
    expect(await leader.word('dirs')).toMatch(/^datadir_size: \d+/);
    return (await uptimeMs()) > endMs || undefined;
  };
  await until('the stall has lasted', isOver, 6 * stallMs);
  expect(leader.output().slice(before)).not.toMatch(/no longer|Expiring session/);
  expect([await leader.role(), (await leader.zxid())! >> 32n]).toEqual(['leader', 1n]);
  for (const client of [reader, idle]) client.close();
}

test.each<[FileOperation, string]>([
  ['open', 'log.'],
  ['resize', 'log.'],
  ['write', 'log.'],
  ['sync', '.snapshot.'],
  ['rename', 'snapshot.'],
  ['list', ''],
  ['remove', ''],
])('a leader serves, and logs the hang, while %s waits for version-2/%s', async (operation, name) => {
  const before = leader.output().length;
  await calls.stall(operation, fileOf(leader, name));
  await until('the call waits', async () => (await write(60)) && (calls.isHit || undefined));
  await expectServing();
  const hangs =
    leader
      .output()
      .slice(before)
      .match(/^.* The disk does not respond\. .*/gm) ?? [];
  expect(hangs.join('\n')).toContain(path.dirname(fileOf(leader, 'log')));
  expect(analyseLog(hangs.join('\n'), Date.now()).messages).toMatchObject([{ kind: 'slowDisk' }]);
});

test('a leader serves while it waits to read its log, and then sends the follower’s transactions from there', async () => {
  const follower = ensemble.member(1);
  await write(200);
  await ensemble.settled();
  await follower.halt();
  await write(700);
  await calls.stall('read', fileOf(leader, 'log.'));
  const before = leader.output().length;
  await follower.start();
  await until('the call waits', () => calls.isHit || undefined);
  await expectServing();
  await calls.release();
  await follower.serving();
  await ensemble.settled();
  expect(
    leader
      .output()
      .slice(before)
      .match(/Sending \w+/g),
  ).toEqual(['Sending DIFF']);
});

test('a member answers words while it saves an epoch, and acknowledges that epoch only afterwards', async () => {
  const follower = ensemble.member(1);
  await follower.halt();
  await follower.wipe();
  await calls.stall('rename', fileOf(follower, 'snapshot.1'));
  await follower.start();
  await until('the snapshot waits', () => calls.isHit || undefined);
  await calls.stall('rename', fileOf(follower, 'currentEpoch'));
  await until('the epoch waits', () => calls.isHit || undefined);
  await expectServing();
  expect(await follower.word('ruok')).toBe('imok');
  expect(await leader.word('mntr')).toContain('zk_synced_followers\t1\n');
  await calls.release();
  expect(await follower.serving()).toBe('follower');
});
