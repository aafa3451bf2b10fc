import { lookup, lookupService } from 'node:dns/promises';
import { isIP } from 'node:net';
import { KerberosError } from './fault';
import { realmOfHost, type Krb5Config } from './krb5-conf';
import { parsePrincipal, type Principal } from './principal';

/** What a member is called in Kerberos, as the Java client builds the name: `zookeeper/` and its canonical host name. */

export interface ServiceNaming {
  /** The first part: `zookeeper.sasl.client.username`. */
  readonly service: string;
  /** The whole name, for every member: `zookeeper.server.principal`. */
  readonly principal: string | null;
  /** `zookeeper.server.realm`; null for the one that krb5.conf gives the host, else the client's. */
  readonly realm: string | null;
  /**
   * Whether the host is the name that the reverse lookup gives, as in Java's clients before 3.9.5
   * (`zookeeper.sasl.client.canonicalize.hostname`). Null tries the name of the connection string, as newer ones do, and then that
   * one, unless krb5.conf says `rdns = false`.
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
  /** By reverse lookup; null where there is none, or it does not lead back to the address. */
  readonly canonical: string | null;
  /** What the reverse lookup gave, even where it does not lead back. */
  readonly reverse: string | null;
}

/** `connected`: the address of the connection, where there is one; other members may share the host's name. */
export async function namesOfHost(host: string, connected: string | null = null): Promise<HostNames> {
  const quietly = <Value>(work: Promise<Value>): Promise<Value | null> => work.catch(() => null);
  const addresses = (await quietly(lookup(host, { all: true })))?.map((one) => one.address) ?? [];
  const plain = connected?.replace(/^::ffff:(?=\d+\.)/, '');
  // A connection through something else, such as a proxy, has an address that is not the host's.
  const address = addresses.find((one) => one === plain) ?? addresses[0] ?? null;
  const found = address && (await quietly(lookupService(address, 0)))?.hostname;
  const reverse = !found || isIP(found) !== 0 ? null : found;
  const back = reverse === null ? null : await quietly(lookup(reverse, { all: true }));
  const leadsBack = (back ?? []).some((one) => one.address === address);
  return { host, address, canonical: leadsBack ? reverse : null, reverse };
}

/** The names to ask the KDC for, the first one first. */
export function serviceNames(
  naming: ServiceNaming,
  { host, canonical }: HostNames,
  config: Krb5Config,
  clientRealm: string,
): Principal[] {
  if (naming.principal !== null) {
    const named = naming.principal.replace(/(?<=\/)_HOST(?=@|$)/, host.toLowerCase());
    const whole = parsePrincipal(named, naming.realm ?? clientRealm);
    if (whole === null) throw new KerberosError(`${naming.principal} is no principal of a service`, 'file');
    return [whole];
  }
  const hosts = naming.canonicalize === true ? [canonical ?? host] : [host];
  const triesBoth = naming.canonicalize === null && config.canonicalizes && config.usesReverseNames;
  if (triesBoth && canonical !== null) hosts.push(canonical);
  return [...new Set(hosts.map((name) => name.toLowerCase().replace(/\.$/, '')))].map((name) => ({
    names: [naming.service, name],
    realm: naming.realm ?? realmOfHost(config, name) ?? clientRealm,
  }));
}
