import { expect, test, vi } from 'vitest';
import { makeZxid, zxidNone } from '@/lib/protocol/zxid';
import { intBytes, packetTypes } from '@/server/zab/quorum-packet';
import { configOf, LeaderStage, TestLearner } from './leader-stage';

test('a joining follower receives uncommitted proposals after NEWLEADER', () => {
  const stage = new LeaderStage(configOf('1 2 3', 1n));
  stage.learner(2);
  stage.propose();
  expect(stage.learner(3).heard()).toEqual([
    'LEADERINFO 0',
    'DIFF 0',
    'NEWLEADER 0',
    'PROPOSAL 1',
    'UPTODATE 4294967295',
  ]);
});

test('commits during a snapshot precede NEWLEADER, where Apache’s learners begin to compare digests', () => {
  const stage = new LeaderStage(configOf('1 2 3', 1n));
  const other = stage.learner(2);
  const joining = new TestLearner(stage, 3, false);
  const drained = vi.spyOn(joining, 'whenDrained').mockImplementation(() => {});
  const send = vi.spyOn(joining, 'send').mockImplementation(() => {});
  const first = stage.propose();
  joining.say(packetTypes.ACKEPOCH, zxidNone, intBytes(0));
  const second = stage.propose();
  stage.sync();
  other.ack(first);
  // The snapshot's only slice is not a packet.
  send.mockReset().mockImplementationOnce(() => {});
  drained.mock.calls[0]![0]();
  expect(joining.heard()).toEqual(['LEADERINFO 0', 'INFORM 1', 'NEWLEADER 0', 'PROPOSAL 2']);
  joining.ack(makeZxid(1n, 0n));
  joining.ack(second);
  expect(joining.heard()).toEqual(['UPTODATE 4294967295', 'COMMIT 2']);
});
