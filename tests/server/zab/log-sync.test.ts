import { expect, test, vi } from 'vitest';
import { makeZxid } from '@/lib/protocol/zxid';
import { intBytes, packetTypes } from '@/server/zab/quorum-packet';
import { configOf, LeaderStage, settings, TestLearner } from './leader-stage';

/** A leader has committed 510 transactions, and has the last 500 in memory. A follower returns with the first. */

const at = (counter: number): bigint => makeZxid(1n, BigInt(counter));
const logged = (count: number, bytes: number) =>
  Array.from({ length: count }, (_, index) => ({ zxid: at(index + 2), payload: Buffer.alloc(bytes) }));

function scene() {
  const stage = new LeaderStage(configOf('1 2 3', 1n), 1, null, { snapshotSizeFactor: 0.33 });
  const other = stage.learner(2);
  const commit = (): void => {
    const zxid = stage.propose();
    stage.sync();
    other.ack(zxid);
  };
  for (let count = 0; count < 510; count += 1) commit();
  const returning = new TestLearner(stage, 3, false);
  returning.heard();
  returning.say(packetTypes.ACKEPOCH, at(1), intBytes(0));
  return { stage, other, commit, returning, read: stage.reads[0]! };
}

/** The types of the packets that were sent, without the bytes of a snapshot. */
function sentTypes(learner: TestLearner): () => number[] {
  const send = vi.spyOn(learner, 'send').mockImplementation(() => {});
  return () =>
    send.mock.calls.flatMap(([bytes]) => (bytes.includes('BenWasHere') ? [] : bytes.readInt32BE(0) || []));
}

test('the leader commits while it reads its log, and those commits follow the missing transactions', () => {
  const { stage, commit, returning, read } = scene();
  expect(read.request).toMatchObject({ after: at(1), upTo: at(11) });
  commit();
  expect([stage.takeSent().at(-1), returning.heard()]).toEqual(['commit 511', []]);
  read.done(logged(10, 40));
  const pairs = Array.from({ length: 509 }, (_, index) => [`PROPOSAL ${index + 2}`, `COMMIT ${index + 2}`]);
  expect(returning.heard()).toEqual([
    'DIFF 510',
    ...pairs.flat(),
    'NEWLEADER 0',
    'PROPOSAL 511',
    'COMMIT 511',
  ]);
});

test('each slice of the transactions waits until the link has drained', () => {
  const { returning, read } = scene();
  const drained = vi.spyOn(returning, 'whenDrained').mockImplementation(() => {});
  read.done(logged(10, 50_000));
  expect(returning.heard()).toEqual(['DIFF 510', 'PROPOSAL 2', 'COMMIT 2', 'PROPOSAL 3', 'COMMIT 3']);
  drained.mock.calls[0]![0]();
  expect(returning.heard()).toEqual(['PROPOSAL 4', 'COMMIT 4', 'PROPOSAL 5', 'COMMIT 5']);
});

test('sends a snapshot, without the packets queued so far, if the log lacks the transactions', () => {
  const { commit, returning, read } = scene();
  const sent = sentTypes(returning);
  commit();
  read.done(null);
  expect(sent()).toEqual([packetTypes.SNAP, packetTypes.NEWLEADER]);
});

test('sends a snapshot if the read takes a third of initLimit, and ignores its late result', () => {
  const { stage, other, returning, read } = scene();
  const sent = sentTypes(returning);
  stage.tick([other], Math.floor(settings.initLimitMs / 3 / (settings.tickTimeMs / 2)));
  expect([sent(), read.request.isCancelled()]).toEqual([[], false]);
  stage.tick([other]);
  expect(read.request.isCancelled()).toBe(true);
  read.done(logged(10, 40));
  expect(sent()).toEqual([packetTypes.SNAP, packetTypes.NEWLEADER, packetTypes.PING]);
});

test('the read ends with the learner’s connection', () => {
  const { returning, read } = scene();
  returning.handler.closed('it was closed', 0);
  expect(read.request.isCancelled()).toBe(true);
});
