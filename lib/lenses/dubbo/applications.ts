import { joinPath, parentPath } from '@/lib/protocol/path';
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
