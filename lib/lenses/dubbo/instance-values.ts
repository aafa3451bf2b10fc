import { nodeName, parentPath } from '@/lib/protocol/path';
import { dubboMetadataOf, instanceOf, looksLikeInstances } from '../curator/discovery';
import type { LensReader, Znode } from '../lens';
import {
  createdAt,
  fieldsOf,
  jsonOf,
  listOf,
  numberOf,
  objectIn,
  textOf,
  utf8Text,
  type Fields,
} from '../values';
import type { Offer } from './matching';

/** Reads the value of an instance that is registered by application, and the metadata of its revision. */

export interface InstanceValue {
  readonly path: string;
  readonly application: string;
  readonly address: string;
  /** With the ports of all its protocols. */
  readonly addresses: readonly string[];
  /** These are null if the value was not read. */
  readonly protocols: readonly string[] | null;
  readonly since: number | null;
  /** Empty if it has none. Consumers then skip the instance. */
  readonly revision: string | null;
}

/** The offers of a revision, by interface. */
export type Services = ReadonlyMap<string, readonly Offer[]>;

/** The reader returns the same object until a znode changes. */
const instances = new WeakMap<Znode, InstanceValue | null>();
const services = new WeakMap<Znode, Services | null>();

const objectsAmong = (values: readonly unknown[]): Fields[] =>
  values.map(fieldsOf).filter((one) => one !== null);

function fromName(path: string): InstanceValue | null {
  const address = nodeName(path);
  if (!looksLikeInstances([address])) return null;
  const application = nodeName(parentPath(path));
  return { path, application, address, addresses: [address], protocols: null, since: null, revision: null };
}

async function parse(reader: LensReader, znode: Znode): Promise<InstanceValue | null> {
  const fields = await objectIn({ text: reader.text }, znode);
  if (fields === null) return fromName(znode.path);
  const instance = instanceOf(znode, fields);
  // Spring Cloud registers an application of the same name in the same folder.
  if (instance?.flavour !== 'dubbo') return null;
  const { endpoints, revision } = dubboMetadataOf(fields);
  const ports = objectsAmong(listOf(jsonOf(endpoints)));
  const { path, service, address, host } = instance;
  return {
    path,
    application: service,
    address,
    addresses: [address, ...ports.map((one) => `${host}:${numberOf(one['port'])}`)],
    protocols: ports.length === 0 ? null : ports.flatMap((one) => textOf(one['protocol']) ?? []),
    since: numberOf(fields['registrationTimeUTC']) ?? createdAt(znode.stat),
    revision,
  };
}

/** Leaves out the znodes that are not instances of Dubbo. */
export async function readInstanceValues(
  reader: LensReader,
  paths: readonly string[],
): Promise<InstanceValue[]> {
  const values: InstanceValue[] = [];
  for (const [index, znode] of (await reader.someZnodes(paths)).entries()) {
    if (znode === null) continue;
    if (znode !== undefined && !instances.has(znode)) instances.set(znode, await parse(reader, znode));
    const value = znode === undefined ? fromName(paths[index]!) : instances.get(znode);
    if (value) values.push(value);
  }
  return values;
}

function parseServices(znode: Znode): Services | null {
  const listed = fieldsOf(fieldsOf(jsonOf(utf8Text(znode)))?.['services']);
  if (listed === null) return null;
  const offers = new Map<string, Offer[]>();
  for (const service of objectsAmong(Object.values(listed))) {
    const own = (name: string): string => textOf(service[name]) ?? '';
    const parameter = (name: string): string => textOf(fieldsOf(service['params'])?.[name]) ?? '';
    const offer: Offer = {
      level: 'application',
      version: own('version'),
      group: own('group'),
      classifier: '',
      protocols: [own('protocol')],
      isEnabled: parameter('enabled') !== 'false' && parameter('disabled') !== 'true',
    };
    offers.getOrInsert(own('name'), []).push(offer);
  }
  return offers;
}

/** Reads `metadata/<application>/<revision>`. Returns null if the value has another format. */
export function servicesIn(znode: Znode): Services | null {
  return services.getOrInsertComputed(znode, parseServices);
}
