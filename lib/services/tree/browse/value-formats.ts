import 'server-only';
import { subtreeRuleSource } from '@/lib/access/subtree-rules';
import { keepsAscii, type Encoding } from '@/lib/base/encodings';
import type { ClusterSettings } from '@/lib/config/settings';
import { encodingFinder } from '@/lib/data/values/encodings';
import { declarationsOf } from '@/lib/services/core/clusters/encodings';
import { schemasByPath } from '../protobuf/schemas';

/** All that users declared about the values of a cluster, in the form that the parser's tasks take. */
export interface ValueFormats {
  /** The protobuf descriptors; null if no path has a message. */
  readonly set: Uint8Array | null;
  readonly formatAt: (path: string) => { readonly message: string | null; readonly encoding: Encoding };
  /** Regular expressions for the absolute paths at which bytes that look like ASCII may mean something else. */
  readonly hints: readonly string[];
}

export async function valueFormatsOf(cluster: ClusterSettings): Promise<ValueFormats> {
  const { set, messageAt, hints } = await schemasByPath(cluster);
  const declarations = declarationsOf(cluster);
  const encodingAt = encodingFinder(declarations);
  const wide = declarations.filter(({ encoding }) => !keepsAscii(encoding));
  return {
    set,
    formatAt: (path) => ({ message: messageAt(path), encoding: encodingAt(path) }),
    hints: [...hints, ...wide.map(({ path }) => subtreeRuleSource(cluster.chroot, path))],
  };
}
