import { JuteWriter } from '@/lib/jute/writer';
import { formatZxid, makeZxid } from '@/lib/protocol/zxid';
import type { QuorumConfig } from '@/server/quorum/contract';
import type { LoggedTxn } from './contract';
import type { LearnerHandler } from './learner-handler';
import type { MasterOptions } from './options';
import { packetBytes, packetTypes, writePacket } from './quorum-packet';
import { chooseSync, type SyncPlan, type TxnPlan } from './sync-choice';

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
  { history, settings, logSync }: MasterOptions,
): SyncPlan {
  const isEstablished = inheritTail === null;
  const last = isEstablished ? history.lastCommitted : history.lastLogged;
  const recent = isEstablished ? [...history.recent] : [...history.recent, ...history.uncommitted];
  const [max, min] = [recent.at(-1), recent[0]].map((txn) => formatZxid(txn?.zxid ?? last));
  logSync?.(
    'Synchronizing with Learner',
    `Synchronizing with Learner sid: ${handler.serverId} maxCommittedLog=${max} minCommittedLog=${min} lastProcessedZxid=${formatZxid(last)} peerLastZxid=${formatZxid(handler.peerZxid)}`,
  );
  const { alwaysSnapshot, snapshotSizeFactor } = settings;
  const plan = chooseSync(handler.peerZxid, {
    last,
    recent,
    readsLog: snapshotSizeFactor >= 0,
    alwaysSnapshot,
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

const sliceBytes = 64 << 10;

/**
 * Sends DIFF or TRUNC and the transactions ahead of the handler's backlog, and then releases that. As with a snapshot,
 * each slice after the first waits until the link has drained.
 */
export function sendTxns(handler: LearnerHandler, plan: TxnPlan, logged: Iterable<LoggedTxn>): void {
  const txns = (function* () {
    yield* logged;
    yield* plan.txns;
  })();
  const slice = (): void => {
    const writer = new JuteWriter(4096);
    let packets = 0;
    for (; writer.size < sliceBytes; packets += 2) {
      const next = txns.next();
      if (next.done) break;
      writePair(writer, next.value);
    }
    handler.sendAhead(writer.view(), packets);
    if (writer.size < sliceBytes) handler.release();
    else handler.link.whenDrained(slice);
  };
  handler.sendAhead(packetBytes(packetTypes[plan.mode], plan.zxid));
  slice();
}

function writeProposal(writer: JuteWriter, txn: LoggedTxn): void {
  writePacket(writer, packetTypes.PROPOSAL, txn.zxid, txn.payload);
}

/** Writes PROPOSAL and COMMIT for a transaction that this learner must treat as committed. */
function writePair(writer: JuteWriter, txn: LoggedTxn): void {
  writeProposal(writer, txn);
  writePacket(writer, packetTypes.COMMIT, txn.zxid);
}
