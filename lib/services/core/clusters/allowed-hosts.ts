import 'server-only';
import type { LookupAddress } from 'node:dns';
import { BlockList, isIP, type LookupFunction, Socket } from 'node:net';
import type { Duplex } from 'node:stream';
import type { Transport } from '@/lib/client/dialer';
import { lookup } from '@/lib/client/lookup';
import { directly } from '@/lib/client/transports';
import { consoleHost } from '@/lib/config/host';
import { manageHosts } from '@/lib/config/manage';
import type { ClusterSettings } from '@/lib/config/settings';
import { singleton } from '@/lib/config/singleton';
import { matchesWildcard } from '@/lib/connect/tunnel/wildcard';

/**
 * Enforces `manage.hosts` for clusters from the form. Each connection is checked against the current setting and the
 * address that it dials, because a name may resolve differently later, and members name further hosts.
 */

export class HostRules {
  private readonly names: string[] = [];
  /** Such as `10.1.*`. They never match a name, because anybody can register `10.1.example.org`. */
  private readonly addressPatterns: string[] = [];
  private readonly blocks = new BlockList();
  /** Whether a name that matches no pattern may be allowed by its address. */
  readonly hasAddresses: boolean;

  constructor(patterns: readonly string[]) {
    for (const pattern of patterns) {
      const [address = '', bits] = pattern.split('/');
      const family = isIP(address) === 6 ? 'ipv6' : 'ipv4';
      if (bits !== undefined) this.blocks.addSubnet(address, Number(bits), family);
      else if (isIP(address) !== 0) this.blocks.addAddress(address, family);
      else {
        if (/^[\d.*?]+$/.test(pattern)) this.addressPatterns.push(pattern);
        if (pattern === '*' || /[^\d.*?]/.test(pattern)) this.names.push(withoutRootDot(pattern));
      }
    }
    this.hasAddresses = this.addressPatterns.length > 0 || this.blocks.rules.length > 0;
  }

  /** Whether a name or an address is allowed as it is written. */
  allows(host: string): boolean {
    const version = isIP(host);
    if (version === 0) return this.names.some((pattern) => matchesWildcard(pattern, withoutRootDot(host)));
    return (
      this.addressPatterns.some((pattern) => matchesWildcard(pattern, host)) ||
      this.blocks.check(host.replace(/%.*/, ''), version === 6 ? 'ipv6' : 'ipv4')
    );
  }

  /** Whether the host is allowed, or is a name that may resolve to an allowed address. */
  mayAllow(host: string): boolean {
    return this.allows(host) || (this.hasAddresses && isIP(host) === 0);
  }
}

const withoutRootDot = (name: string): string => name.toLowerCase().replace(/\.$/, '');

const rulesCache = new WeakMap<readonly string[], HostRules>();

/** Returns null if all hosts are allowed. */
export function hostRules(): HostRules | null {
  const patterns = manageHosts(consoleHost().settings);
  if (patterns === null) return null;
  return rulesCache.getOrInsertComputed(patterns, () => new HostRules(patterns));
}

/** It is read for each connection, because the file can take over a cluster from the form. */
type Source = Pick<ClusterSettings, 'source'>;

const rulesOf = ({ source }: Source): HostRules | null => (source === 'form' ? hostRules() : null);

/** It omits the address, which would reveal what internal names resolve to. */
const notAllowed = (host: string): Error => new Error(`manage.hosts does not allow ${host}`);

function allowedLookup(cluster: Source): LookupFunction {
  return (hostname, options, callback) => {
    if (rulesOf(cluster)?.allows(hostname) !== false) return lookup(hostname, options, callback);
    lookup(hostname, { ...options, all: true }, (error, answer) => {
      if (error !== null) return callback(error, '', 0);
      const rules = rulesOf(cluster);
      const allowed = (answer as LookupAddress[]).filter(({ address }) => rules?.allows(address) !== false);
      const [first] = allowed;
      if (first === undefined) callback(notAllowed(hostname), '', 0);
      else if (options.all === true) callback(null, allowed);
      else callback(null, first.address, first.family);
    });
  };
}

/** The open connections of clusters from the form, each with the check of whether it is still allowed. */
const openStreams = singleton('formClusterStreams', () => new Map<Duplex, () => boolean>());

function guarded(
  cluster: Source,
  transport: Transport,
  mayOpen: (rules: HostRules, host: string) => boolean,
): Transport {
  return async (target, how) => {
    if (cluster.source !== 'form') return transport(target, how);
    const { host } = target;
    const rules = hostRules();
    if (rules !== null && !mayOpen(rules, host)) throw notAllowed(host);
    const stream = await transport(target, how);
    const names = [host, (stream instanceof Socket && stream.remoteAddress) || host];
    const isAllowed = (): boolean => names.some((name) => rulesOf(cluster)?.allows(name) !== false);
    if (!isAllowed()) {
      stream.destroy();
      throw notAllowed(host);
    }
    openStreams().set(stream, isAllowed);
    return stream.once('close', () => openStreams().delete(stream));
  };
}

/** Connects directly, to a member or to a jump host. */
export const allowedDirectly = (cluster: Source): Transport =>
  guarded(cluster, directly(allowedLookup(cluster)), (rules, host) => rules.mayAllow(host));

/** A jump host resolves names itself, so the target must be allowed as it is written. */
export const allowedThrough = (cluster: Source, tunnel: Transport): Transport =>
  guarded(cluster, tunnel, (rules, host) => rules.allows(host));

/** Closes the connections that a narrowed `manage.hosts` no longer allows. */
export function closeForbiddenConnections(): void {
  for (const [stream, isAllowed] of openStreams()) if (!isAllowed()) stream.destroy();
}
