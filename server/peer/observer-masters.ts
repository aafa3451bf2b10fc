import type { HostPort, QuorumConfig, ServerId } from '@/server/quorum/contract';

export interface MasterEndpoint extends HostPort {
  readonly serverId: ServerId;
}

/**
 * The order in which an observer tries observer masters (Apache's QuorumPeer.findLearnerMaster). All voters are
 * shuffled once per config, which spreads the observers. Each round starts after the last server tried. The leader is
 * in the list but does not listen on that port, so the next server is tried.
 */
export class ObserverMasters {
  /** Whether the last round tried all masters without success. */
  isExhausted = false;
  private config: QuorumConfig | null = null;
  private order: readonly ServerId[] = [];
  private next = 0;

  constructor(
    private readonly port: number,
    private readonly random: () => number,
  ) {}

  /** Returns the endpoints of all masters. Call `reached` with the one that answers. */
  nextEndpoints(config: QuorumConfig): readonly MasterEndpoint[] {
    if (config !== this.config) {
      this.config = config;
      this.order = shuffled([...config.voters], this.random);
      this.next = 0;
    }
    const rotated = [...this.order.slice(this.next), ...this.order.slice(0, this.next)];
    this.tried(this.next);
    this.isExhausted = true;
    return rotated.flatMap((serverId) =>
      config.servers.get(serverId)!.addresses.map(({ host }) => ({ serverId, host, port: this.port })),
    );
  }

  reached(serverId: ServerId): void {
    this.isExhausted = false;
    this.tried(this.order.indexOf(serverId));
  }

  private tried(index: number): void {
    this.next = (index + 1) % Math.max(this.order.length, 1);
  }
}

function shuffled<T>(items: T[], random: () => number): T[] {
  for (let last = items.length - 1; last > 0; last -= 1) {
    const other = Math.floor(random() * (last + 1));
    [items[last], items[other]] = [items[other]!, items[last]!];
  }
  return items;
}

export function leaderEndpoints(
  serverId: ServerId,
  ...configs: readonly (QuorumConfig | null)[]
): readonly MasterEndpoint[] {
  for (const config of configs) {
    const server = config?.servers.get(serverId);
    if (server !== undefined)
      return server.addresses.map(({ host, quorumPort: port }) => ({ serverId, host, port }));
  }
  return [];
}
