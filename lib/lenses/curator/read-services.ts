import { joinPath } from '@/lib/protocol/path';
import type { LensReader } from '../lens';
import { readListing } from '../listing';
import { readEach } from '../lists';
import { objectIn } from '../values';
import { instanceOf, looksLikeInstances, type CuratorInstance } from './discovery';

/** Reads the services below a root, and their instances of all flavours. */

export interface Services {
  readonly instances: readonly CuratorInstance[];
  /** The children of the root. */
  readonly names: readonly string[];
  /** Services whose znode has no instance. */
  readonly empty: readonly string[];
  /** Services with an unread list, or with an instance that is unread or damaged. */
  readonly unread: ReadonlySet<string>;
  /** The first value that is unread. */
  readonly firstUnread: string | undefined;
}

interface Service {
  readonly name: string;
  readonly ids: readonly string[];
  readonly isListed: boolean;
  readonly instances: readonly CuratorInstance[];
  readonly unread: readonly string[];
  readonly damaged: readonly string[];
}

/** From this size on, a watch reports the changes, so the instances are not read in each round. */
const watchThreshold = { services: 50, instances: 300 };

async function readService(reader: LensReader, root: string, name: string): Promise<Service> {
  const parent = joinPath(root, name);
  const { names: ids, isAll } = await readListing(reader, parent);
  const paths = ids.map((id) => joinPath(parent, id));
  const znodes = await reader.someZnodes(paths);
  const instances: CuratorInstance[] = [];
  const damaged: string[] = [];
  for (const znode of znodes.flatMap((one) => one ?? [])) {
    const fields = await objectIn({ text: reader.text }, znode);
    const instance = fields && instanceOf(znode, fields);
    if (instance !== null) instances.push(instance);
    if (fields === null && znode.data.length > 0) damaged.push(znode.path);
  }
  const unread = paths.filter((_, index) => znodes[index] === undefined);
  return { name, ids, isListed: isAll, instances, unread, damaged };
}

async function readAll(reader: LensReader, root: string, names: readonly string[]): Promise<Service[]> {
  const read = (part: readonly string[]) => readEach(reader, part, (name) => readService(reader, root, name));
  const countIn = (services: readonly Service[]): number =>
    services.reduce((sum, { instances }) => sum + instances.length, 0);
  const first = await read(names.slice(0, watchThreshold.services));
  // Other programs also have folders of UUIDs, which can change too often for a watch.
  if (countIn(first) > 0 && names.length > watchThreshold.services) await reader.follow(root);
  const services = [...first, ...(await read(names.slice(watchThreshold.services)))];
  if (countIn(services) >= watchThreshold.instances) await reader.follow(root);
  return services;
}

const hasOtherData = ({ ids, instances }: Service): boolean =>
  ids.length > 0 && instances.length === 0 && !looksLikeInstances(ids);

export async function readServices(
  reader: LensReader,
  root: string,
  isService: (name: string) => boolean,
): Promise<Services> {
  const names = (await reader.someChildren(root)).filter(isService);
  const services = await readAll(reader, root, names);
  const own = services.filter((service) => !hasOtherData(service));
  for (const path of own.flatMap(({ damaged }) => damaged)) reader.noteDamaged(path);
  const childless = services.filter(({ ids, isListed }) => isListed && ids.length === 0);
  const stats = await reader.someStats(childless.map(({ name }) => joinPath(root, name)));
  // If other data shares the root, only a znode that once had children can be a service.
  const isShared = own.length < services.length;
  const unread = services.filter((one) => !one.isListed || one.unread.length + one.damaged.length > 0);
  return {
    instances: services.flatMap(({ instances }) => instances),
    names,
    empty: childless
      .filter((_, index) => !(isShared && stats[index]?.cversion === 0))
      .map(({ name }) => name),
    unread: new Set(unread.map(({ name }) => name)),
    firstUnread: unread.flatMap((one) => one.unread)[0],
  };
}
