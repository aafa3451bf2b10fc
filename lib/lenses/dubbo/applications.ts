import { joinPath, parentPath } from '@/lib/protocol/path';
import type { Look } from '../lens';
import { isName, plain } from '../values';

/**
 * Dubbo 3 can register applications alone (`register-mode: instance`). Then `providers` of an interface is empty, `mapping` names its
 * applications, and these are in `services` beside the registry.
 */

const applicationsMax = 5;

/** The znodes whose children are the instances that provide an interface. */
export async function applicationPaths(look: Look, root: string, name: string): Promise<string[]> {
  if (root === '/' || !isName(name)) return [];
  const [mapping = null] = await look.znodes([joinPath(root, `mapping/${name}`)]);
  return plain(mapping)
    .split(',', applicationsMax)
    .filter(isName)
    .map((application) => joinPath(parentPath(root), `services/${application}`));
}
