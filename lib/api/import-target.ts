import { isDescendant, pathError } from '@/lib/protocol/path';

/** Returns where a file goes if it is imported at `path`. From any ancestor, that is the `root` that it came from. */
export const defaultTarget = (path: string, root: string | null): string =>
  root !== null && pathError(root) === null && isDescendant(root, path) ? root : path;
