import type { ServerId } from '@/server/quorum/contract';

/**
 * The bookkeeping of a new leader. Its epoch is one higher than any that a quorum has accepted. A quorum must then
 * acknowledge that epoch, and after that NEWLEADER. This class only collects the servers, and the leader decides
 * whether they are a quorum.
 */
export class Discovery {
  /** The proposed epoch, or null until a quorum has registered. */
  epoch: number | null = null;
  private readonly acceptedEpochs = new Map<ServerId, number>();
  private readonly epochAcks = new Set<ServerId>();
  private readonly newLeaderAcks = new Set<ServerId>();

  constructor(
    private readonly serverId: ServerId,
    acceptedEpoch: number,
  ) {
    this.acceptedEpochs.set(serverId, acceptedEpoch);
  }

  /** The servers that have reported their acceptedEpoch. */
  get registered(): ReadonlySet<ServerId> {
    return new Set(this.acceptedEpochs.keys());
  }

  /** The servers that have acknowledged the new epoch. */
  get following(): ReadonlySet<ServerId> {
    return this.epochAcks;
  }

  /** The servers that have acknowledged NEWLEADER, and so have the leader's history. */
  get syncedServers(): ReadonlySet<ServerId> {
    return this.newLeaderAcks;
  }

  accepted(serverId: ServerId, epoch: number): void {
    this.acceptedEpochs.set(serverId, epoch);
  }

  /** Chooses the new epoch, and counts this server's own acknowledgement. */
  chooseEpoch(): number {
    this.epoch = Math.max(...this.acceptedEpochs.values()) + 1;
    this.epochAcks.add(this.serverId);
    return this.epoch;
  }

  epochAcknowledged(serverId: ServerId): void {
    this.epochAcks.add(serverId);
  }

  newLeaderAcknowledged(serverId: ServerId): void {
    this.newLeaderAcks.add(serverId);
  }

  /** Forgets a disconnected server. Its acceptedEpoch is kept only if the new epoch has already been chosen. */
  forget(serverId: ServerId): void {
    this.newLeaderAcks.delete(serverId);
    if (this.epoch === null) this.acceptedEpochs.delete(serverId);
    this.epochAcks.delete(serverId);
  }
}
