import { lookup, lookupService } from 'node:dns/promises';
import { isIP } from 'node:net';
import { KerberosError } from './error';
import { realmOfHost, type Krb5Config } from './krb5-conf';
import { parsePrincipal, type Principal } from './principal';

/** How a member's service principal is built. As in the Java client, it is `zookeeper/` and the host name. */

export interface ServiceNaming {
  /** The first component: `zookeeper.sasl.client.username`. */
  readonly service: string;
  /** The full principal for all members: `zookeeper.server.principal`. */
  readonly principal: string | null;
  /** `zookeeper.server.realm`. Null uses the host's realm in krb5.conf, or else the client's. */
  readonly realm: string | null;
  /**
   * Whether to use the host name from a reverse lookup, like Java's clients before 3.9.5
   * (`zookeeper.sasl.client.canonicalize.hostname`). Null first tries the name in the connection string, like newer
   * clients, and then the reverse lookup, unless krb5.conf has `rdns = false`.
   */
  readonly canonicalize: boolean | null;
}

export const defaultNaming: ServiceNaming = {
  service: 'zookeeper',
  principal: null,
  realm: null,
  canonicalize: null,
};

export interface HostNames {
  readonly host: string;
  readonly address: string | null;
  /** The name from a reverse lookup. Null if there is none, or it does not resolve back to the address. */
  readonly canonical: string | null;
  /** The name from a reverse lookup, even if it does not resolve back. */
  readonly reverse: string | null;
}

/** `connected` is the connection's remote address, if any. Several members may share one host name. */
export async function namesOfHost(host: string, connected: string | null = null): Promise<HostNames> {
  const quietly = <Value>(work: Promise<Value>): Promise<Value | null> => work.catch(() => null);
  const addresses = (await quietly(lookup(host, { all: true })))?.map((one) => one.address) ?? [];
  const plain = connected?.replace(/^::ffff:(?=\d+\.)/, '');
  // Through a proxy or tunnel, the connection's address is not one of the host's.
  const address = addresses.find((one) => one === plain) ?? addresses[0] ?? null;
  const found = address && (await quietly(lookupService(address, 0)))?.hostname;
  const reverse = !found || isIP(found) !== 0 ? null : found;
  const back = reverse === null ? null : await quietly(lookup(reverse, { all: true }));
  const leadsBack = (back ?? []).some((one) => one.address === address);
  return { host, address, canonical: leadsBack ? reverse : null, reverse };
}

/** Returns the principals to request from the KDC, in order. */
export function serviceNames(
  naming: ServiceNaming,
  { host, canonical }: HostNames,
  config: Krb5Config,
  clientRealm: string,
): Principal[] {
  if (naming.principal !== null) {
    const named = naming.principal.replace(/(?<=\/)_HOST(?=@|$)/, host.toLowerCase());
    const whole = parsePrincipal(named, naming.realm ?? clientRealm);
    if (whole === null)
      throw new KerberosError(`${naming.principal} is not a valid service principal`, 'file');
    return [whole];
  }
  const hosts = naming.canonicalize === true ? [canonical ?? host] : [host];
  const triesBoth = naming.canonicalize === null && config.canonicalizes && config.usesReverseNames;
  if (triesBoth && canonical !== null) hosts.push(canonical);
  return [...new Set(hosts.map((name) => name.toLowerCase().replace(/\.$/, '')))].flatMap((name) => {
    const mapped = naming.realm ?? realmOfHost(config, name);
    // If the client's KDC has no referral either, MIT's library tries the realm that is named like the host's domain.
    const guessed = [name.replace(/^[^.]*\.?/, '').toUpperCase()].filter((realm) => config.kdcs.has(realm));
    const realms = mapped === null ? new Set([clientRealm, ...guessed]) : [mapped];
    return [...realms].map((realm) => ({ names: [naming.service, name], realm }));
  });
}
