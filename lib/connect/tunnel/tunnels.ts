import net from 'node:net';
import { LRUCache } from 'lru-cache';
import { memberName } from '@/lib/base/connection-string';
import type { SshTarget } from '@/lib/base/ssh-target';
import type { Transport } from '@/lib/client/dialer';
import { directly, through } from '@/lib/client/transports';
import type { ClusterSettings } from '@/lib/config/settings';
import { defaultSshSettings, type SshSettings } from '@/lib/config/tunnel-schema';
import { abortable } from './abortable';
import type { Hop } from './hop';
import { lastHop, type Route, routeTo } from './route';
import { throughSocks } from './socks';
import { SshTunnel } from './ssh-tunnel';

/**
 * Connects through a cluster's SOCKS5 proxy and jump hosts. Members with the same route share one SSH connection. A tunnel
 * is a transport and not a local port, so members keep their names. A failed hop has its own error kind, because it is no
 * evidence about the members.
 */

/** The SSH configuration is read again after this time. */
const routeTtlMs = 10_000;

export class Tunnels {
  private readonly first: Transport;
  private readonly routes = new LRUCache<string, Route>({ max: 1_000, ttl: routeTtlMs });
  private readonly open = new Map<string, SshTunnel>();

  constructor(
    private readonly cluster: Pick<ClusterSettings, 'members' | 'ssh' | 'socks5'>,
    direct: Transport = directly(),
  ) {
    this.first = cluster.socks5 === null ? direct : throughSocks(cluster.socks5);
  }

  /** Connects to a member, at its `HostName`. */
  readonly transport: Transport = async (target, how) => {
    const { ssh } = this.cluster;
    if (ssh === null) return this.first(target, how);
    const routing = this.routeOf(ssh, { user: null, host: target.host, port: null });
    const { jumps, host } = await abortable(routing, how.signal);
    return this.over(jumps)(host === target.host.toLowerCase() ? target : { ...target, host }, how);
  };

  /** Returns how to log in at a member's host. Without `ssh` settings, the user's SSH configuration still applies. */
  async shellOf(target: SshTarget): Promise<{ readonly hop: Hop; readonly way: Transport }> {
    const ssh = this.cluster.ssh ?? defaultSshSettings;
    const [{ jumps }, hop] = await Promise.all([this.routeOf(ssh, target), lastHop(ssh, target)]);
    return { hop, way: jumps.length === 0 ? this.firstTo(hop) : this.over(jumps) };
  }

  private firstTo({ socket }: Hop): Transport {
    if (socket === null || this.cluster.socks5 !== null) return this.first;
    return through(({ host, port }) => net.connect({ host, port, ...socket }));
  }

  private over(hops: readonly Hop[]): Transport {
    if (hops[0] === undefined) return this.first;
    const key = JSON.stringify(hops);
    const tunnel =
      this.open.get(key) ??
      new SshTunnel(hops, this.cluster.ssh?.passphrase?.reveal(), this.firstTo(hops[0]));
    this.open.set(key, tunnel);
    return tunnel.transport;
  }

  private async routeOf(ssh: SshSettings, target: SshTarget): Promise<Route> {
    const { members } = this.cluster;
    const key = JSON.stringify(target);
    const route = this.routes.get(key) ?? (await routeTo(ssh, target));
    this.routes.set(key, route, { noUpdateTTL: true });
    if (route.jumps.length > 0 || members.some(({ host }) => host === target.host)) return route;
    // Members may call each other by names that the SSH configuration does not list.
    const { jumps } = await this.routeOf(ssh, { ...target, host: members[0]!.host });
    return { ...route, jumps };
  }

  /** The proxy and the jump hosts in use, and how many channels are open. */
  view(): { hops: string[]; channels: number } {
    const { socks5 } = this.cluster;
    const tunnels = [...this.open.values()];
    const jumps = new Set(tunnels.flatMap(({ hops }) => hops.map(({ label }) => label)));
    return {
      hops: [...(socks5 === null ? [] : [`socks5://${memberName(socks5.proxy)}`]), ...jumps],
      channels: tunnels.reduce((sum, { channels }) => sum + channels, 0),
    };
  }

  close(): void {
    for (const tunnel of this.open.values()) tunnel.close();
  }
}
