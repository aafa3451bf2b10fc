import type { Faults } from './faults';
import type { SimMember } from './member';
import type { World } from './world';

/**
 * The last step of a run, in which any earlier digest mismatch is a failure. One learner receives a snapshot with a
 * damaged znode, and must report a mismatch by the first digest that it gets while it serves.
 */
export async function checkDamagedSync(
  world: World,
  members: readonly SimMember[],
  faults: Faults,
  limitMs: number,
): Promise<void> {
  const learners = members.filter(({ peer }) => peer!.state !== 'LEADING');
  if (learners.length === 0) return;
  const member = world.random.pick(learners);
  faults.forcesSnapshots = true;
  member.crash('to receive a damaged snapshot');
  member.start();
  const database = member.database!;
  let isDamaged = false;
  let isReported = false;
  const beginRestore = database.beginRestore.bind(database);
  database.beginRestore = () => {
    const sink = beginRestore();
    if (member.peer === null) return sink;
    const finish = (zxid: bigint): void => {
      const slot = database.tree.nodes.find('/zookeeper');
      database.tree.nodes.setData(slot, Buffer.from('damaged'));
      database.tree.recountCrc(slot);
      database.onDigestMismatch = () => (isReported = true);
      isDamaged = true;
      sink.finish(zxid);
    };
    return { ...sink, finish };
  };
  // As an observer master, the member passes its damaged tree on, and its observers rightly report that.
  for (const other of members.filter((one) => one !== member)) {
    const fail = other.database!.onDigestMismatch;
    other.database!.onDigestMismatch = (zxid) => {
      if (!isDamaged || other.peer?.masterId !== member.serverId) fail(zxid);
    };
  }
  let hasDigest = false;
  const apply = database.apply.bind(database);
  database.apply = (txn, onPart) => {
    hasDigest ||= txn.hasDigest && member.pipeline!.isServing;
    return apply(txn, onPart);
  };
  await world.play(world.nowMs + limitMs, () => hasDigest);
  // If the quorum needed this member, it may have become the leader instead.
  if (isDamaged && hasDigest && !isReported) world.fail(`${member.name} does not notice its damaged tree`);
}
