import fs from 'node:fs';
import { expect, test } from 'vitest';
import { MemberFolder } from '../source/histories';
import { temporaryFolder } from '../storage/folders';
import { fileOf, inspectAll, setEpoch } from './recover-members';

/** Its snapshot began at 0x100000002, and has the later writes of /app. Those have a log of their own. */
async function withLateWrites(count: number): Promise<MemberFolder> {
  const member = new MemberFolder(temporaryFolder(), 1, false);
  const session = member.openSession();
  member.create('/app', 'first', session);
  member.rollLog();
  for (let done = 0; done < count; done += 1) member.set('/app', `late ${done}`, session);
  fs.renameSync(await member.snapshot(), fileOf(member, 'snapshot.100000002'));
  return setEpoch(member, 1);
}

test('of snapshots with one zxid and no logs, the one with the latest write is built from', async () => {
  const members = await Promise.all([1, 3, 2].map(withLateWrites));
  for (const { log } of members.flatMap(({ steps }) => steps)) fs.rmSync(log, { force: true });
  const { steps } = await inspectAll(members);
  expect(steps.filter(({ kind }) => kind === 'build')).toMatchObject([{ members: [1] }]);
});

test.each([
  ['is whole with all its logs', { losesLog: false, hasLaterSnapshot: false }, 'start'],
  ['is whole if only an old log is gone', { losesLog: true, hasLaterSnapshot: true }, 'start'],
  [
    'must not lead if no log has a write of its snapshot',
    { losesLog: true, hasLaterSnapshot: false },
    'build',
  ],
])('a member that went on in the next epoch %s', async (_, { losesLog, hasLaterSnapshot }, action) => {
  const ahead = setEpoch(await withLateWrites(1), 2);
  ahead.create('/next', '', ahead.newEpoch().openSession());
  if (hasLaterSnapshot) await ahead.snapshot();
  if (losesLog) fs.rmSync(fileOf(ahead, 'log.100000003'));
  const behind = await Promise.all([0, 0].map(withLateWrites));
  fs.writeFileSync(fileOf(behind[0]!, 'acceptedEpoch'), '2');
  expect((await inspectAll([ahead, ...behind])).action).toBe(action);
});
