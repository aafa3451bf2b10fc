import { joinPath } from '@/lib/protocol/path';
import type { LensReader, Znode } from '../lens';
import { readListing, type Listing } from '../listing';
import { readEach } from '../lists';
import { fieldsIn, textOf, type Fields } from '../values';

/** The leader and the owner of each bundle name a broker by its URLs (LeaderBroker.java, NamespaceEphemeralData.java). */

export interface Broker {
  /** `host:port` of its web service. */
  readonly name: string;
  readonly path: string;
  /** Undefined if it was not read. */
  readonly znode: Znode | null | undefined;
  readonly fields: Fields;
}

export interface Brokers extends Listing {
  readonly all: readonly Broker[];
  readonly addresses: ReadonlySet<string>;
  /** The hosts of the brokers whose other addresses were not read. */
  readonly unreadHosts: ReadonlySet<string>;
}

const addressFields = /^(?:brokerId|(?:service|native|http|webService|pulsarService)Url(?:Tls)?)$/;

/** Returns each `host:port` that a value names. */
export const addressesIn = (fields: Fields): string[] =>
  Object.entries(fields).flatMap(([name, value]) => {
    const text = addressFields.test(name) ? (textOf(value) ?? '') : '';
    return text === '' ? [] : [text.replace(/^[\w+]+:\/\/|\/$/g, '')];
  });

const hostOf = (address: string): string => address.replace(/:\d+$/, '');

export async function readBrokers(reader: LensReader, parent: string): Promise<Brokers> {
  const listing = await readListing(reader, parent);
  const paths = listing.names.map((name) => joinPath(parent, name));
  const znodes = await reader.someZnodes(paths);
  const all = await readEach(reader, [...znodes.entries()], async ([index, znode]) => ({
    name: listing.names[index]!,
    path: paths[index]!,
    znode,
    fields: await fieldsIn(reader, znode ?? null),
  }));
  return {
    ...listing,
    all,
    addresses: new Set(all.flatMap(({ name, fields }) => [name, ...addressesIn(fields)])),
    unreadHosts: new Set(all.filter(({ znode }) => znode === undefined).map(({ name }) => hostOf(name))),
  };
}

/** Whether the value names a broker, and not one of the registered ones. Returns null if it may name an unread one. */
export function namesMissingBroker(fields: Fields, brokers: Brokers): boolean | null {
  const addresses = addressesIn(fields);
  if (addresses.length === 0 || addresses.some((address) => brokers.addresses.has(address))) return false;
  const isInDoubt = !brokers.isAll || addresses.some((address) => brokers.unreadHosts.has(hostOf(address)));
  return isInDoubt ? null : true;
}
