import { epochOf, formatZxid, zxidCounter } from '@/lib/protocol/zxid';
import type { QuorumConfig, QuorumServer, ServerId } from '@/server/quorum/contract';
import { parseQuorumText, QuorumConfigError } from '@/server/quorum/quorum-config';
import { specialPaths } from '@/server/tree/data-tree';
import { column, noSlot } from '@/server/tree/node-store';
import type { PeerOptions } from './options';

/**
 * A member's view of its ensemble: the active config, and a newer one that is proposed but not committed (Apache's
 * quorum verifier and last seen quorum verifier). Both are saved, if possible, before another member hears of them.
 * Activating a config also updates the ports and `/zookeeper/config`.
 */
export class Membership {
  config: QuorumConfig;
  lastSeen: QuorumConfig | null;

  constructor(
    private readonly options: PeerOptions,
    private readonly serverId: ServerId,
  ) {
    this.config = options.config;
    this.lastSeen = options.lastSeen;
  }

  start(): void {
    this.options.ports.election.configure(this.config, this.lastSeen);
    this.publish();
  }

  get self(): QuorumServer | undefined {
    return this.config.servers.get(this.serverId);
  }

  get isVoter(): boolean {
    return this.config.voters.has(this.serverId);
  }

  /** A server that is in no config follows like a voter, but does not count towards a quorum. */
  get isObserver(): boolean {
    return this.config.observers.has(this.serverId);
  }

  private get isEnabled(): boolean {
    return this.options.settings.zab.reconfigEnabled;
  }

  /**
   * Parses a config. Logs a warning and returns null if it is invalid. If its version is newer than the active one, the
   * ensemble uses a config that this member cannot read. The member then stops, because quorums of the old config are
   * no longer valid.
   */
  read(text: string, source: string): QuorumConfig | null {
    try {
      return parseQuorumText(text);
    } catch (error) {
      if (!(error instanceof QuorumConfigError)) throw error;
      const version = /^version=([0-9a-f]{1,16})\s*$/im.exec(text)?.[1] ?? '0';
      if (this.isEnabled && BigInt(`0x${version}`) > this.config.version)
        this.options.fail(
          new Error(
            `The ensemble has a configuration (version ${version}, from ${source}) that this server cannot read, so it stops: ${error.message}`,
          ),
        );
      else this.options.limitedLog.warn(`The config in ${source} is ignored: ${error.message}`);
      return null;
    }
  }

  /** Records the latest proposed config. This may also withdraw an earlier leader's proposal. */
  see(config: QuorumConfig): void {
    if (!this.isEnabled || config.version === (this.lastSeen ?? this.config).version) return;
    const { election, configs } = this.options.ports;
    this.lastSeen = config.version > this.config.version ? config : null;
    if (this.lastSeen === null) configs.clearNext();
    else configs.setNext(config);
    election.configure(this.config, this.lastSeen);
  }

  /** Makes `config` the active config. Returns false if it is not newer, or if reconfig is disabled. */
  activate(config: QuorumConfig): boolean {
    if (!this.isEnabled || config.version <= this.config.version) return false;
    const { ports, log } = this.options;
    ports.configs.commit(config);
    this.config = config;
    if (this.lastSeen !== null && this.lastSeen.version <= config.version) this.lastSeen = null;
    ports.election.configure(config, this.lastSeen);
    if (!this.isPublished()) this.publish();
    const { self } = this;
    if (self !== undefined) this.options.serveClientsAt(self.clientAddress, self.secureClientAddress);
    log.info('The configuration of the ensemble has changed.', { version: formatZxid(config.version) });
    return true;
  }

  /**
   * Whether to activate the last seen config on UPTODATE, because it was committed when the leader became established.
   * A config that this leader has proposed, and that is not committed here, must wait for its commit.
   */
  isSettled(epoch: number, lastCommitted: bigint): boolean {
    const { lastSeen } = this;
    if (lastSeen === null) return false;
    const { version } = lastSeen;
    return version <= lastCommitted || epochOf(version) !== epoch || zxidCounter(version) === 0n;
  }

  /** Whether the reconfig transaction has already written the config to `/zookeeper/config`. */
  private isPublished(): boolean {
    const { nodes } = this.options.database.tree;
    const slot = nodes.find(specialPaths.config);
    return slot !== noSlot && nodes.getLong(slot, column.mzxid) === this.config.version;
  }

  /** A sync that ended early may have replaced the tree, and with it this znode. A proposed config is published later. */
  republish(): void {
    const { nodes } = this.options.database.tree;
    const slot = nodes.find(specialPaths.config);
    const text = slot === noSlot ? null : nodes.data(slot)?.toString('utf8');
    if (this.lastSeen === null && text !== this.config.toText()) this.publish();
  }

  /** Writes the active config to `/zookeeper/config`, for the cases in which no transaction does. */
  publish(): void {
    const { database, ports } = this.options;
    database.tree.publishConfig(this.config.toText(), this.config.version, ports.clock.wallMs());
  }
}

/** Whether the learners of `leader` need a new election: it is no longer a voter, or its address has changed. */
export function losesLeader(before: QuorumConfig, after: QuorumConfig, leader: ServerId): boolean {
  const quorumAddresses = (config: QuorumConfig): string | null =>
    config.voters.has(leader)
      ? JSON.stringify(
          config.servers.get(leader)!.addresses.map(({ host, quorumPort }) => [host, quorumPort]),
        )
      : null;
  return quorumAddresses(after) === null || quorumAddresses(before) !== quorumAddresses(after);
}
