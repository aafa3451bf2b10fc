import { joinPath, nodeName, parentPath } from '@/lib/protocol/path';
import type { LensReader } from '../lens';
import { readEach } from '../lists';
import { isName, utf8Text } from '../values';

/**
 * Dubbo 3 can register only applications (`register-mode: instance`). Then an interface has no `providers`. `mapping`
 * names its applications, which are registered in `services` next to the registry.
 */

export const servicesOf = (root: string): string => joinPath(parentPath(root), 'services');

export interface Instance {
  readonly application: string;
  readonly address: string;
  /** The application's znode. The instance is its child, named by the address. */
  readonly parent: string;
}

export interface Instances {
  readonly instances: readonly Instance[];
  /** The mapping, and the applications that it names. */
  readonly sources: readonly string[];
  /** One of the sources is unread. */
  readonly isPartial: boolean;
}

export const noInstances: Instances = { instances: [], sources: [], isPartial: false };

/** Returns the instances that provide an interface. */
export async function readInstances(reader: LensReader, root: string, name: string): Promise<Instances> {
  if (!isName(name)) return noInstances;
  const path = joinPath(root, `mapping/${name}`);
  const [mapping] = await reader.someZnodes([path]);
  const names = utf8Text(mapping ?? null)
    .split(',')
    .filter(isName);
  if (root === '/') {
    // The registry is the cluster's chroot, so the instances beside it are out of reach.
    if (names.length > 0) reader.noteSkipped('/mapping', 'chroot');
    return { instances: [], sources: [path], isPartial: mapping === undefined || names.length > 0 };
  }
  const applications = names.map((application) => joinPath(servicesOf(root), application));
  const lists = await readEach(reader, applications, async (parent) =>
    (await reader.children(parent)).map((address) => ({ application: nodeName(parent), address, parent })),
  );
  return {
    instances: lists.flat(),
    sources: [path, ...applications],
    isPartial: mapping === undefined || lists.length < applications.length,
  };
}

/** Returns the interfaces that only `mapping` names, because they have no consumer and no provider by interface. */
export async function readMappedOnly(
  reader: LensReader,
  root: string,
  known: ReadonlySet<string>,
): Promise<(Instances & { readonly name: string })[]> {
  const names = (await reader.someChildren(joinPath(root, 'mapping'))).filter((name) => !known.has(name));
  return readEach(reader, names, async (name) => ({ name, ...(await readInstances(reader, root, name)) }));
}
