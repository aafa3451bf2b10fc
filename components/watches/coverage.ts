import { isDescendant, parentPath } from '@/lib/protocol/path';
import type { Watch } from './watch-list';

interface Covered {
  readonly kind: 'create' | 'set' | 'acl' | 'delete' | 'children' | 'gap';
  readonly path: string;
}

export const listsChildren = ({ mode }: Watch): boolean => mode === 'children' || mode === 'node';

/** Whether the stream sends this watch the znode's own events. */
export const receives = (watch: Watch, path: string): boolean =>
  watch.path === path || (watch.mode === 'subtree' && isDescendant(path, watch.path));

/** Whether the change is one that the watch asks for. A gap without a path concerns all subtrees. */
export function covers(watch: Watch, { kind, path }: Covered): boolean {
  switch (kind) {
    case 'gap':
      return watch.mode === 'subtree' && (path === '' || path === watch.path);
    case 'children':
      return listsChildren(watch) && path === watch.path;
    case 'set':
    case 'acl':
      return watch.mode !== 'children' && receives(watch, path);
    case 'create':
    case 'delete':
      return receives(watch, path) || (listsChildren(watch) && parentPath(path) === watch.path);
  }
}
