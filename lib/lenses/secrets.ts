import { patternMatchesPath, pathPattern } from '@/lib/access/path-pattern';
import { absolutePath, joinPath, nodeName } from '@/lib/protocol/path';
import { lenses } from './all';
import type { LensRoot } from './find-roots';

/**
 * Decides from the path alone whether a value could be a credential of a system. It needs the absolute path, because a
 * chroot can lie inside a system's tree. Pure.
 */

const patterns = lenses.flatMap((lens) =>
  (lens.secrets?.places ?? []).map((place) => ({ lens, pattern: pathPattern(`/${place}`) })),
);

/** Every path that a pattern can match contains one of these: the first name of the pattern, or the system's own name. */
export const credentialHint = new RegExp(
  patterns
    .map(({ lens, pattern: { names } }) => {
      const name = lens.secrets?.name?.source;
      if (name?.startsWith('^') === true) return `/${name.slice(1)}`;
      return `/${(names[0] ?? '').replace(/\W/g, '\\$&')}`;
    })
    .join('|'),
);

/** `path` is relative to the chroot. */
export function mayBeCredential(chroot: string, path: string): boolean {
  const absolute = chroot === '' ? path : absolutePath(chroot, path);
  return credentialHint.test(absolute) && possibleRoots(absolute).length > 0;
}

/** The value is a credential if a system is, or was, at one of these roots. Most paths have none. */
export function possibleRoots(path: string): LensRoot[] {
  const roots: LensRoot[] = [];
  for (const { lens, pattern } of patterns) {
    if (lens.secrets?.name?.test(nodeName(path)) === false) continue;
    const start = `/${pattern.names[0] ?? ''}`;
    for (let at = path.indexOf(start); at >= 0; at = path.indexOf(start, at + 1))
      if (patternMatchesPath(pattern, path.slice(at))) roots.push({ lens, path: path.slice(0, at) || '/' });
  }
  return roots;
}

const signs = new Set(lenses.flatMap(({ secrets }) => secrets?.signs ?? []));

/** Whether `isSystemAt` may check that this znode exists. */
export const isSign = (path: string): boolean => signs.has(nodeName(path));

export async function isSystemAt(
  { lens, path }: LensRoot,
  exists: (path: string) => Promise<boolean> | boolean,
): Promise<boolean> {
  const names = lens.secrets?.signs ?? [];
  const found = await Promise.all(names.map(async (name) => exists(joinPath(path, name))));
  const present = names.filter((_, index) => found[index]);
  return lens.rootAt(path, present) === path;
}
