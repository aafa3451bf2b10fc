import type { ServerId } from '@/server/quorum/contract';
import { noServer, type Vote } from './notification';

/**
 * The order of votes, as in Apache's `FastLeaderElection.totalOrderPredicate`: the higher epoch wins, then the higher
 * zxid, then the higher server id. A server of weight 0 never wins. All members must use the same order, or an election
 * may never end.
 */
export function isBetterVote(a: Vote, b: Vote, weightOf: (server: ServerId) => number): boolean {
  if (a.leader === noServer || weightOf(a.leader) === 0) return false;
  if (a.peerEpoch !== b.peerEpoch) return a.peerEpoch > b.peerEpoch;
  if (a.zxid !== b.zxid) return a.zxid > b.zxid;
  return a.leader > b.leader;
}
