import type { QuorumConfig } from '@/server/quorum/contract';
import type { LearnerHandler } from './learner-handler';

/** A leader's learners by role, for mntr and the AdminServer. */
interface LearnerCounts {
  /** All connections on the quorum port, in any phase. */
  readonly learners: number;
  readonly syncedFollowers: number;
  readonly syncedObservers: number;
  /** Learners that registered as followers but are not voters in the committed config. */
  readonly syncedNonVoting: number;
}

export function countLearners(handlers: ReadonlySet<LearnerHandler>, config: QuorumConfig): LearnerCounts {
  const synced = [...handlers].filter(({ phase }) => phase === 'synced');
  const followers = synced.filter(({ isObserver }) => !isObserver);
  const voting = followers.filter(({ serverId }) => config.voters.has(serverId));
  return {
    learners: handlers.size,
    syncedFollowers: voting.length,
    syncedObservers: synced.length - followers.length,
    syncedNonVoting: followers.length - voting.length,
  };
}

export function observersAmong(handlers: ReadonlySet<LearnerHandler>): LearnerHandler[] {
  return [...handlers].filter(({ phase, isObserver }) => isObserver && phase === 'synced');
}

export function resetObservers(handlers: ReadonlySet<LearnerHandler>): void {
  for (const handler of observersAmong(handlers))
    handler.packetsReceived = handler.packetsSent = handler.requests = 0;
}
