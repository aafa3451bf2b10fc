import { zxidCounter, zxidEpoch, zxidNone } from '@/lib/protocol/zxid';
import type { LoggedTxn } from './contract';

/**
 * How a leader synchronizes a learner (Apache's LearnerHandler.syncFollower): DIFF sends the missing transactions,
 * TRUNC first removes those that the leader lacks, and SNAP replaces everything. Pure.
 */
export type SyncPlan = TxnPlan | { readonly mode: 'SNAP' };

export interface TxnPlan {
  readonly mode: 'DIFF' | 'TRUNC';
  /** The packet's zxid: the leader's last one for DIFF, or the last one to keep for TRUNC. */
  readonly zxid: bigint;
  /** If set, the transactions up to this one come from the log files. SNAP replaces the plan if they cannot. */
  readonly logUpTo?: bigint;
  /** The transactions from memory to send as PROPOSAL and COMMIT, oldest first. */
  readonly txns: readonly LoggedTxn[];
}

export interface SyncSource {
  /** The leader's last committed zxid, or its last logged one until it is established. */
  readonly last: bigint;
  /** The transactions in memory up to `last`, oldest first and without gaps. */
  readonly recent: readonly LoggedTxn[];
  /** Whether older transactions may be read from the log files. */
  readonly readsLog: boolean;
  /** forceSnapshotSync, for testing learners. */
  readonly alwaysSnapshot: boolean;
}

const none: readonly LoggedTxn[] = [];

/** `peerZxid` is the learner's last logged zxid. */
export function chooseSync(peerZxid: bigint, source: SyncSource): SyncPlan {
  const { last, recent } = source;
  // A learner without data needs a snapshot, even of an empty tree.
  if (source.alwaysSnapshot || peerZxid === zxidNone) return { mode: 'SNAP' };
  if (peerZxid === last) return { mode: 'DIFF', zxid: peerZxid, txns: none };
  const min = recent[0]?.zxid ?? last;
  const max = recent.at(-1)?.zxid ?? last;
  // No transaction has counter 0. A server reports such a zxid after an epoch without transactions.
  if (peerZxid > max && zxidCounter(peerZxid) !== 0n) return { mode: 'TRUNC', zxid: max, txns: none };
  if (peerZxid >= min && peerZxid <= max) return fromMemory(peerZxid, recent, max);
  if (peerZxid < min && source.readsLog)
    return { mode: 'DIFF', zxid: max, logUpTo: min, txns: recent.slice(1) };
  return { mode: 'SNAP' };
}

function fromMemory(peerZxid: bigint, recent: readonly LoggedTxn[], max: bigint): SyncPlan {
  const next = recent.findIndex(({ zxid }) => zxid > peerZxid);
  if (next < 0) return { mode: 'DIFF', zxid: max, txns: none };
  const before = recent[next - 1];
  const txns = recent.slice(next);
  if (before?.zxid === peerZxid || zxidCounter(peerZxid) === 0n) return { mode: 'DIFF', zxid: max, txns };
  // It logged a transaction that the leader lacks. Across epochs the predecessors may differ too, so use SNAP.
  const sameEpoch = zxidEpoch(recent[next]!.zxid) === zxidEpoch(peerZxid);
  if (!sameEpoch || before === undefined) return { mode: 'SNAP' };
  return { mode: 'TRUNC', zxid: before.zxid, txns };
}
