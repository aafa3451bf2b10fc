import { patternMatchesPath, pathPattern } from '@/lib/access/path-pattern';
import type { System } from '@/lib/api/applications/systems';
import { absolutePath, joinPath, nodeName } from '@/lib/protocol/path';
import { secretPlaces } from './secret-places';

/**
 * Decides from the path alone whether a value could be a credential of a system. It needs the absolute path, because a
 * chroot can lie inside a system's tree. Pure.
 */

export interface SystemRoot {
  readonly system: System;
  readonly path: string;
}

const patterns = secretPlaces.flatMap(({ system, name, places }) =>
  places.map((place) => ({ system, name, pattern: pathPattern(`/${place}`) })),
);

/** Every path that a pattern can match contains one of these: the first name of the pattern, or the system's own name. */
export const credentialHint = new RegExp(
  patterns
    .map(({ name, pattern: { names } }) => {
      if (name?.source.startsWith('^') === true) return `/${name.source.slice(1)}`;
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
export function possibleRoots(path: string): SystemRoot[] {
  const roots: SystemRoot[] = [];
  for (const { system, name, pattern } of patterns) {
    if (name?.test(nodeName(path)) === false) continue;
    const start = `/${pattern.names[0] ?? ''}`;
    for (let at = path.indexOf(start); at >= 0; at = path.indexOf(start, at + 1))
      if (patternMatchesPath(pattern, path.slice(at))) roots.push({ system, path: path.slice(0, at) || '/' });
  }
  return roots;
}

const signsBySystem = new Map(secretPlaces.map(({ system, signs }) => [system, signs]));
const signNames = new Set([...signsBySystem.values()].flat(2));

export const hasSecrets = (system: System): boolean => signsBySystem.has(system);

/** Whether `isSystemAt` may check that this znode exists. */
export const isSign = (path: string): boolean => signNames.has(nodeName(path));

export async function isSystemAt(
  { system, path }: SystemRoot,
  exists: (path: string) => Promise<boolean> | boolean,
): Promise<boolean> {
  const signs = signsBySystem.get(system);
  if (signs === undefined) return false;
  const found = await Promise.all(
    signs.map((names) => Promise.all(names.map(async (name) => exists(joinPath(path, name))))),
  );
  return found.every((list) => list.includes(true));
}
