import { joinPath, nodeName, parentPath } from '@/lib/protocol/path';
import { ifAllowed } from '../hidden';
import type { LensReader } from '../lens';
import { isName, utf8Text } from '../values';

/**
 * Dubbo 3 can register only applications (`register-mode: instance`). Then an interface has no `providers`. `mapping`
 * names its applications, which are registered in `services` next to the registry.
 */

const applicationsMax = 5;

/** Returns the znodes whose children are the instances that provide an interface. */
export async function applicationPaths(reader: LensReader, root: string, name: string): Promise<string[]> {
  if (root === '/' || !isName(name)) return [];
  const [mapping = null] = await reader.znodes([joinPath(root, `mapping/${name}`)]);
  return utf8Text(mapping)
    .split(',', applicationsMax)
    .filter(isName)
    .map((application) => joinPath(parentPath(root), `services/${application}`));
}

export interface Instance {
  readonly application: string;
  readonly address: string;
  /** The application's znode. The instance is its child, named by the address. */
  readonly parent: string;
}

export interface Instances {
  readonly instances: readonly Instance[];
  /** A list was too long to read, or is hidden. */
  readonly isPartial: boolean;
}

export async function readInstances(reader: LensReader, applications: readonly string[]): Promise<Instances> {
  const lists = await Promise.all(applications.map((at) => reader.children(at)));
  const instances = applications.flatMap((parent, index) =>
    (lists[index] ?? []).map((address) => ({ application: nodeName(parent), address, parent })),
  );
  return { instances, isPartial: lists.includes(null) };
}

/** Returns the interfaces that only `mapping` names, because they have no consumer and no provider by interface. */
export async function readMappedOnly(
  reader: LensReader,
  root: string,
  known: ReadonlySet<string>,
): Promise<(Instances & { readonly name: string })[] | null> {
  const names = await ifAllowed(() => reader.children(joinPath(root, 'mapping')), null);
  if (names === null) return null;
  const read = async (name: string) => readInstances(reader, await applicationPaths(reader, root, name));
  return Promise.all(
    names
      .filter((name) => !known.has(name))
      .map(async (name) => ({
        name,
        ...(await ifAllowed(() => read(name), { instances: [], isPartial: true })),
      })),
  );
}
