import { JuteWriter } from '@/lib/jute/writer';
import { makeZxid } from '@/lib/protocol/zxid';
import type { QuorumConfig } from '@/server/quorum/contract';
import type { LoggedTxn } from './contract';
import type { LearnerHandler } from './learner-handler';
import type { MasterOptions } from './options';
import { packetBytes, packetTypes, writePacket } from './quorum-packet';
import { chooseSync, type SyncPlan } from './sync-choice';

/** Input for synchronizing a learner: DIFF, TRUNC or SNAP, then NEWLEADER, then the outstanding proposals. */

export interface SyncOffer {
  readonly epoch: number;
  /** The config in NEWLEADER. Learners treat it as committed once this leader is established. */
  readonly config: QuorumConfig;
  /**
   * Applies the uncommitted tail to the state. Until the leader is established, that tail is part of the history that
   * it offers. Afterwards this is null, and uncommitted proposals still need acknowledgements.
   */
  readonly inheritTail: (() => void) | null;
}

export function planLearnerSync(
  handler: LearnerHandler,
  { inheritTail }: SyncOffer,
  { history, storage, settings }: MasterOptions,
): SyncPlan {
  const diskBytesMax = Math.floor(settings.snapshotSizeFactor * storage.snapshotBytes);
  const isEstablished = inheritTail === null;
  const plan = chooseSync(handler.peerZxid, {
    last: isEstablished ? history.lastCommitted : history.lastLogged,
    recent: isEstablished ? [...history.recent] : [...history.recent, ...history.uncommitted],
    readAfter: (zxid) => (settings.snapshotSizeFactor < 0 ? null : storage.readAfter(zxid, diskBytesMax)),
    alwaysSnapshot: settings.alwaysSnapshot,
  });
  if (plan.mode === 'SNAP') return plan;
  // Apache's learners reject longer packets, although its leaders create them (closeSession with many ephemerals).
  const isTooLong = plan.txns.some(({ payload }) => payload.length > settings.packetBytesMax);
  return isTooLong ? { mode: 'SNAP' } : plan;
}

/** Returns NEWLEADER and the outstanding proposals. The stream must be flushed. */
export function endOfSync(handler: LearnerHandler, source: SyncOffer, options: MasterOptions): Buffer {
  const { inheritTail } = source;
  const outstanding = inheritTail === null && !handler.isObserver ? [...options.history.uncommitted] : [];
  const rest = new JuteWriter(4096);
  const config = Buffer.from(source.config.toText(), 'utf8');
  writePacket(rest, packetTypes.NEWLEADER, makeZxid(BigInt(source.epoch), 0n), config);
  // Outstanding proposals follow NEWLEADER. Before 3.9.3, Apache's followers fail if a proposal precedes NEWLEADER and
  // its commit follows it, and may then lose transactions (ZOOKEEPER-4394). A pending reconfig must also be the last
  // config that a learner receives.
  for (const txn of outstanding) writeProposal(rest, txn);
  return rest.view();
}

const sliceBytes = 1 << 20;

export function sendTxns(
  handler: LearnerHandler,
  plan: Exclude<SyncPlan, { mode: 'SNAP' }>,
  rest: Buffer,
  nowMs: number,
): void {
  handler.send(packetBytes(packetTypes[plan.mode], plan.zxid), nowMs);
  let writer = new JuteWriter(64 << 10);
  for (const txn of plan.txns) {
    writePair(writer, txn);
    if (writer.size < sliceBytes) continue;
    handler.send(writer.view(), nowMs);
    writer = new JuteWriter(64 << 10);
  }
  writer.raw(rest);
  handler.send(writer.view(), nowMs);
}

function writeProposal(writer: JuteWriter, txn: LoggedTxn): void {
  writePacket(writer, packetTypes.PROPOSAL, txn.zxid, txn.payload);
}

/** Writes PROPOSAL and COMMIT for a transaction that this learner must treat as committed. */
function writePair(writer: JuteWriter, txn: LoggedTxn): void {
  writeProposal(writer, txn);
  writePacket(writer, packetTypes.COMMIT, txn.zxid);
}
