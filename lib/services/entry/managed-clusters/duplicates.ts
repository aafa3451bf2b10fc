import 'server-only';
import { appliesToCluster, type RuleScope } from '@/lib/access/roles';
import type { Member } from '@/lib/base/connection-string';
import { isLoopback } from '@/lib/base/loopback';
import { consoleHost } from '@/lib/config/host';
import type { ClusterSettings } from '@/lib/config/settings';
import { ensembleRegistry } from '@/lib/services/core/databases/ensembles';
import { entryOf, hasAddressOf } from '@/lib/services/core/assignment/ensemble';
import { protectionsOf } from '@/lib/services/core/assignment/inherited-rules';
import { findSame } from '@/lib/services/core/identity/recognize';
import { lastEnsembleConfig } from '@/lib/services/core/probes/membership/read-config';
import { addressesOf } from '@/lib/services/core/clusters/addresses';
import { listedClusters } from '@/lib/config/listed-clusters';

/**
 * Access rules name a cluster's id and paths below its chroot. A second entry for the same members inherits masks and
 * approval rules, but would be a way around roles and write protection. So the form accepts one only if it is at least
 * as restricted.
 */

/** The lookups for a large fleet stop after this time. Names are always compared. */
const lookupsMs = 3_000;

/** Whether the form's cluster would allow something on the same znodes that the configured one does not. */
function bypasses(form: ClusterSettings, configured: ClusterSettings): boolean {
  const { access } = consoleHost().settings;
  const { login, roles } = access;
  if (login === null || configured.id === form.id) return false;
  const one = `${form.chroot}/`;
  const other = `${configured.chroot}/`;
  if (!one.startsWith(other) && !other.startsWith(one)) return false;
  const differs = (rule: RuleScope, from: ClusterSettings, to: ClusterSettings): boolean =>
    appliesToCluster(rule, from.id) &&
    (!appliesToCluster(rule, to.id) || (rule.paths !== null && one !== other));
  return (
    (configured.readOnly && !form.readOnly) ||
    (configured.requireReason && !form.requireReason && !form.readOnly) ||
    protectionsOf(access).some((rule) => differs(rule, configured, form)) ||
    roles.some((role) => differs(role, form, configured))
  );
}

/** Loopback means another machine behind each jump host. */
function keyOf({ ssh }: ClusterSettings, { host, port }: Member): string {
  const plain = host.replace(/^::ffff:|\.$/g, '');
  const isLocal = isLoopback(plain) || plain === '0.0.0.0' || plain === '::';
  return `${isLocal ? `${ssh?.jump.at(-1)?.host ?? ''} loopback` : plain} ${port}`;
}

/** Maps the configured members to their clusters. */
export function configuredMembers(): ReadonlyMap<string, readonly ClusterSettings[]> {
  const clusters = new Map<string, ClusterSettings[]>();
  for (const cluster of listedClusters(consoleHost().settings)) {
    if (cluster.source === 'form') continue;
    for (const key of cluster.members.map((member) => keyOf(cluster, member)))
      clusters.getOrInsert(key, []).push(cluster);
  }
  return clusters;
}

/** An entry whose members did not answer when it was saved is recognized later. */
function knownRelatives(form: ClusterSettings): ClusterSettings[] {
  const { ensembles } = ensembleRegistry();
  const own = ensembles.find((one) => one.key === form.id && hasAddressOf(one, entryOf(form)));
  const ids = ensembles.flatMap(({ key, family }) =>
    family === own?.family && key !== form.id ? [key] : [],
  );
  return ids.length === 0
    ? []
    : listedClusters(consoleHost().settings).filter(
        ({ id, source }) => source !== 'form' && ids.includes(id),
      );
}

/** Asks no member and no name server. */
export function bypassesByName(form: ClusterSettings, configured = configuredMembers()): boolean {
  if (consoleHost().settings.access.login === null) return false;
  const byName = form.members.flatMap((member) => configured.get(keyOf(form, member)) ?? []);
  return [...byName, ...knownRelatives(form)].some((one) => bypasses(form, one));
}

async function keysOf(cluster: ClusterSettings, member: Member, until: number): Promise<string[]> {
  const resolves = cluster.ssh === null && cluster.socks5 === null && performance.now() < until;
  const hosts = [member.host, ...(resolves ? await addressesOf(member.host) : [])];
  return hosts.map((host) => keyOf(cluster, { host, port: member.port }));
}

/**
 * Also compares addresses, members that the other entry omits, and what the members say. Returns the cluster that would
 * be bypassed. Other entries from the form count only for a new address, so that both of two stay editable.
 */
export async function findBypassed(
  form: ClusterSettings,
  isNewAddress: boolean,
): Promise<ClusterSettings | null> {
  const candidates = listedClusters(consoleHost().settings).filter(
    (one) => one.source !== 'snapshot' && (isNewAddress || one.source !== 'form') && bypasses(form, one),
  );
  if (candidates.length === 0) return null;
  const until = performance.now() + lookupsMs;
  const own = new Set<string>();
  for (const member of form.members) for (const key of await keysOf(form, member, until)) own.add(key);
  for (const cluster of candidates) {
    const reported = lastEnsembleConfig(cluster)?.servers.flatMap(({ client }) => client ?? []) ?? [];
    for (const member of [...cluster.members, ...reported]) {
      if (!form.members.some(({ port }) => port === member.port)) continue;
      if ((await keysOf(cluster, member, until)).some((key) => own.has(key))) return cluster;
    }
  }
  const usable = candidates.filter((one) => consoleHost().settings.clusters.includes(one));
  return isNewAddress ? findSame(form, usable) : null;
}
