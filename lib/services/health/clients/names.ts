import 'server-only';
import type { ClusterPermissions } from '@/lib/access/roles';
import type {
  ClientNamesResponse,
  ClientReference,
  KnownName,
  SessionNamesResponse,
} from '@/lib/api/clients';
import { sessionsShownMax } from '@/lib/api/sessions';
import { clientHost } from '@/lib/api/member-facts/client-host';
import { expandedIp, formatIpRange, parseIp } from '@/lib/base/ip-range';
import { inLanguage } from '@/lib/base/localized-text';
import { consoleHost } from '@/lib/config/host';
import type { ClusterSettings } from '@/lib/config/settings';
import type { Locale } from '@/lib/i18n/locale';
import { formatSessionId } from '@/lib/protocol/session-id';
import { currentPermissions } from '@/lib/services/core/access/decide';
import { hasTunnel } from '@/lib/services/core/clusters/dialer';
import { isOwnSession } from '@/lib/services/core/databases/own-sessions';
import type { SessionReading } from '@/lib/services/ensemble/sessions/session-reading';
import { visibleSessions } from '@/lib/services/ensemble/sessions/visible-clients';
import { labelOf } from './labels';
import { rememberClients } from './remember';
import { reverseDns } from './reverse-dns';
import { isStoredAddress, storedClients, type StoredClient } from './seen-store';

/** The most specific first: one host can run several applications, and a range has many hosts. */
const sourceOrder: readonly KnownName['source'][] = [
  'console',
  'application',
  'label',
  'user',
  'range',
  'dns',
];

/** Returns the texts that members may write for an address. The first is canonical. */
export function spellingsOf(host: string): string[] {
  const ip = parseIp(host);
  if (ip === null) return [host];
  const canonical = formatIpRange(ip);
  return [...new Set([canonical, expandedIp(ip), host, ...(ip.width === 32 ? [`::ffff:${canonical}`] : [])])];
}

/**
 * Names clients for one request. A caller who has the `clients` permission for only some paths learns only about the
 * sessions that use these paths, and about their addresses.
 */
export class ClientDirectory {
  readonly access: ClusterPermissions;
  /** The last reading, as the caller may see it. */
  readonly reading: SessionReading | null;
  /** Whether a reverse DNS lookup is still running. */
  pending = false;
  private readonly storedOf: (session: string) => StoredClient | null;
  private readonly byHost = new Map<string, readonly KnownName[]>();
  private connected: ReadonlySet<string> | null = null;

  constructor(
    private readonly cluster: ClusterSettings,
    private readonly locale: Locale,
  ) {
    rememberClients(cluster);
    this.access = currentPermissions(cluster.id);
    this.reading = visibleSessions(cluster);
    this.storedOf = storedClients(cluster.id);
  }

  /** Returns null if nothing is stored, or if the caller may not see the session. */
  stored(id: bigint): StoredClient | null {
    const stored = this.storedOf(formatSessionId(id));
    if (stored === null || this.access.hasAll('clients')) return stored;
    const { registration } = stored;
    const seesRegistration =
      registration !== null &&
      this.access.at('clients', registration.path) &&
      this.access.below('read', registration.root);
    if (seesRegistration) return stored;
    return this.reading?.sessions.has(id) === true ? { ...stored, registration: null } : null;
  }

  hostOf(id: bigint, stored = this.stored(id)): string | null {
    const address = this.reading?.sessions.get(id)?.connection?.address;
    return address === undefined ? (stored?.address ?? null) : clientHost(address);
  }

  namesOf({ session, address }: ClientReference): KnownName[] {
    const names: KnownName[] = [];
    const id = session === undefined ? null : BigInt(session);
    let host: string | null = null;
    if (id !== null) {
      const stored = this.stored(id);
      const { registration = null, user = null } = stored ?? {};
      host = this.hostOf(id, stored);
      if (isOwnSession(this.cluster.id, id)) names.push({ source: 'console', name: 'Zoodeck', origin: null });
      if (registration !== null) {
        const name = inLanguage(registration.name, this.locale);
        names.push({ source: 'application', name, origin: registration.path });
      }
      if (user !== null) names.push({ source: 'user', name: user, origin: null });
    }
    if (host !== null) names.push(...this.namesAt(host, true));
    else if (address !== undefined) names.push(...this.namesAt(clientHost(address), false));
    return names.sort((left, right) => sourceOrder.indexOf(left.source) - sourceOrder.indexOf(right.source));
  }

  /** `isOfSession`: the address belongs to a session that the caller may see. */
  private namesAt(host: string, isOfSession: boolean): readonly KnownName[] {
    const key = `${isOfSession} ${host}`;
    return this.byHost.getOrInsertComputed(key, () => this.findNamesAt(host, isOfSession));
  }

  private findNamesAt(host: string, isOfSession: boolean): KnownName[] {
    const ip = parseIp(host);
    if (ip === null) return [];
    const canonical = formatIpRange(ip);
    const isClient = isOfSession || this.connectedAddresses().has(canonical);
    if (!isClient && !this.access.hasAll('clients')) return [];
    const names: KnownName[] = [];
    const label = labelOf(this.cluster.id, ip);
    if (label !== null)
      names.push({
        source: label.range === canonical ? 'label' : 'range',
        name: label.label,
        origin: label.range,
      });
    // Behind a tunnel, the address belongs to a network that the console's resolver does not know.
    if (consoleHost().settings.reverseDns !== true || hasTunnel(this.cluster)) return names;
    // Only addresses that a member reported are looked up, so callers cannot use the console to explore its network.
    if (!isClient && !isStoredAddress(this.cluster.id, spellingsOf(host))) return names;
    const name = reverseDns().nameOf(canonical);
    if (name === undefined) this.pending = true;
    return typeof name === 'string' ? [...names, { source: 'dns', name, origin: null }] : names;
  }

  private connectedAddresses(): ReadonlySet<string> {
    if (this.connected !== null) return this.connected;
    const hosts = [...(this.reading?.sessions.values() ?? [])].flatMap(({ connection }) =>
      connection === null ? [] : [clientHost(connection.address)],
    );
    return (this.connected = new Set([...new Set(hosts)].map((host) => spellingsOf(host)[0]!)));
  }
}

export function nameClients(
  cluster: ClusterSettings,
  clients: readonly ClientReference[],
  locale: Locale,
): ClientNamesResponse {
  const directory = new ClientDirectory(cluster, locale);
  const names = clients.map((client) => directory.namesOf(client));
  return { names, pending: directory.pending };
}

export function nameSessions(cluster: ClusterSettings, locale: Locale): SessionNamesResponse {
  const directory = new ClientDirectory(cluster, locale);
  const named = [...(directory.reading?.sessions.keys() ?? [])]
    .slice(0, sessionsShownMax)
    .map(formatSessionId)
    .map((session) => [session, directory.namesOf({ session })] as const)
    .filter(([, names]) => names.length > 0);
  return { sessions: Object.fromEntries(named), pending: directory.pending };
}

/** Returns a lookup of a session's names as one text, for searches. It does no work until it is called. */
export function searchableNames(cluster: ClusterSettings, locale: Locale): (session: string) => string {
  let directory: ClientDirectory | undefined;
  return (session) =>
    (directory ??= new ClientDirectory(cluster, locale))
      .namesOf({ session })
      .map(({ name }) => name)
      .join('\n');
}
