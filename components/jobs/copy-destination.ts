import { isWithin, joinPath, nodeName, parentPath, pathError } from '@/lib/protocol/path';

/** Chooses and checks the destination of a copy or move. Several znodes go below it, and keep their names. Pure. */

export interface CopyIntent {
  readonly paths: readonly string[];
  readonly isMove: boolean;
  readonly isSameCluster: boolean;
  /** Where the znodes were pasted or dropped. */
  readonly at: string | null;
}

/** Whether the copy goes beside the original, so that it needs another name. */
export function isDuplicate({ paths, isMove, isSameCluster, at }: CopyIntent): boolean {
  const [path = '/'] = paths;
  return !isMove && isSameCluster && paths.length === 1 && [null, path, parentPath(path)].includes(at);
}

export const duplicatePath = (path: string, attempt: number): string =>
  attempt === 1 ? `${path}-copy` : `${path}-copy-${attempt}`;

/** Returns the destination of anything but a duplicate. */
export function defaultDestination({ paths, isSameCluster, at }: CopyIntent): string {
  const [first = '/'] = paths;
  const areSiblings = paths.every((path) => parentPath(path) === parentPath(first));
  const isAbove = at !== null && paths.some((path) => (isSameCluster ? path === at : isWithin(path, at)));
  if (at === null || (isAbove && areSiblings)) return paths.length > 1 ? parentPath(first) : first;
  return paths.length > 1 ? at : joinPath(at, nodeName(first));
}

export function destinationFault({ paths, isSameCluster }: CopyIntent, to: string): 'wrong' | 'same' | null {
  const into = paths.length > 1;
  if (pathError(to) !== null || (to === '/' && !into)) return 'wrong';
  if (!isSameCluster) return null;
  if (paths.some((path) => (into ? parentPath(path) : path) === to)) return 'same';
  return paths.some((path) => isWithin(to, path)) ? 'wrong' : null;
}
