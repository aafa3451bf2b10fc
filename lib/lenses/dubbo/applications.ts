import { joinPath, parentPath } from '@/lib/protocol/path';
import type { Look } from '../lens';
import { isName, plain } from '../values';

/**
 * Dubbo 3 can register only applications (`register-mode: instance`). Then an interface has no `providers`. `mapping`
 * names its applications, which are registered in `services` next to the registry.
 */

const applicationsMax = 5;

/** Returns the znodes whose children are the instances that provide an interface. */
export async function applicationPaths(look: Look, root: string, name: string): Promise<string[]> {
  if (root === '/' || !isName(name)) return [];
  const [mapping = null] = await look.znodes([joinPath(root, `mapping/${name}`)]);
  return plain(mapping)
    .split(',', applicationsMax)
    .filter(isName)
    .map((application) => joinPath(parentPath(root), `services/${application}`));
}
