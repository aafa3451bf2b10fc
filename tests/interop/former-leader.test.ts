import { spawnSync } from 'node:child_process';
import path from 'node:path';
import { expect, test } from 'vitest';
import { openAcl } from '@/lib/protocol/data';
import { formatZxid } from '@/lib/protocol/zxid';
import { findSource } from '@/server/source/find';
import { noLimit } from '@/server/source/replay';
import type { ServerFiles } from '@/server/source/source';
import { findUncertainEnds } from '@/server/source/uncertain-ends';
import { MemberFolder } from '../server/source/histories';
import { temporaryFolder } from '../server/storage/folders';
import { root } from '../support/member';
import { startEnsemble } from '../support/test-ensemble';
import { until } from '../support/wait';

/** Apache does not truncate the log of a former leader that rejoins by a snapshot. */

const zkData = (...args: string[]) =>
  spawnSync(path.join(root, 'server/bin/zkData'), args, { encoding: 'utf8' });

test('a delete that only the leader logged is neither built nor listed', async () => {
  const ensemble = await startEnsemble({ kinds: ['apache', 'apache', 'apache'], isSteady: true });
  const leader = await ensemble.leader();
  const others = ensemble.members.filter((member) => member !== leader);
  const owner = ensemble.client([leader.id]);
  await owner.create('/owner', Buffer.from('value'), openAcl, 'persistent');
  const kept = await ensemble.settled();
  for (const member of others) member.suspend();
  await until(
    'the followers have stopped',
    () => others.every(({ isSuspended }) => isSuspended) || undefined,
  );
  const deletion = owner.delete('/owner', -1).catch((error: unknown) => error);
  await until(
    'the leader has logged the delete',
    () => zkData('log', '--json', leader.dataDir).stdout.includes('"type":"delete"') || undefined,
  );
  await Promise.all(ensemble.members.map((member) => member.kill()));
  await owner.close();
  expect(await deletion).toBeInstanceOf(Error);

  await Promise.all(others.map((member) => member.start()));
  await ensemble.allServing();
  const client = ensemble.client(others.map(({ id }) => id));
  // More writes than the leader keeps in memory, so that it sends a snapshot.
  await Promise.all(
    Array.from({ length: 900 }, (_, index) => client.create(`/n${index}`, null, openAcl, 'persistent')),
  );
  await leader.start();
  await leader.serving();
  await ensemble.client([leader.id]).setData('/owner', Buffer.from('still there'), -1);
  await ensemble.settled();
  await Promise.all(ensemble.members.map((member) => member.kill()));

  const build = (member: typeof leader, at: string) => {
    const { status, stdout } = zkData('recover', 'build', member.dataDir, '--at', at, '--dry-run', '--json');
    return { status, ...JSON.parse(stdout) };
  };
  const [last, dropped] = [kept, kept + 1n].map(formatZxid) as [string, string];
  const inGap = formatZxid((kept | 0xffff_ffffn) + 2n);
  expect(build(leader, inGap)).toMatchObject({
    status: 1,
    error: { lastReachableZxid: last, message: expect.stringContaining('another member') },
  });
  const state = { status: 0, zxid: last, znodes: build(others[0]!, last).znodes, isUncertain: false };
  expect(build(leader, dropped)).toMatchObject({ ...state, warnings: [{ kind: 'dropped' }] });
  expect(build(others[0]!, inGap)).toMatchObject({ status: 0, warnings: [] });
  const { stdout, stderr } = zkData('history', leader.dataDir, '/owner');
  expect(stdout).toMatch(/^.* created \/owner: value\n.* set \/owner: not known -> still there.*\n$/);
  expect(stderr).toContain(`Transaction ${dropped} did not take effect`);
});

test('only the last ten minutes of a long epoch are uncertain, even with a snapshot of its last entry', async () => {
  const member = new MemberFolder(temporaryFolder());
  const session = member.openSession();
  member.create('/busy', '', session);
  // One write per second, and more than the reader keeps in memory.
  for (let count = 0; count < 20_100; count += 1) member.set('/busy', '', session);
  await member.snapshot();
  const { dataDir, steps } = member;
  const files = (await findSource(dataDir)) as ServerFiles;
  const end = { from: steps.at(-600)!.zxid, to: steps.at(-1)!.zxid };
  expect(await findUncertainEnds(files, 0n, noLimit)).toMatchObject([end]);
  expect(await findUncertainEnds(files, 0n, end.from)).toMatchObject([end]);
  expect(await findUncertainEnds(files, 0n, steps[9]!.zxid)).toEqual([]);
});
