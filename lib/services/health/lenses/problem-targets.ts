import type { System } from '@/lib/api/applications/systems';
import { defaultRootOf, servicesOf } from '@/lib/lenses/dubbo/applications';
import type { Subject } from '@/lib/lenses/lens';

/** Names the problems of a system. A name depends only on its own root, so other roots never change it. Pure. */

/** One for each system at most, so that two installations never share a target. */
const usualPlaces: Readonly<Partial<Record<System, string>>> = {
  kafka: '/',
  curator: '/services',
  dubbo: '/dubbo',
  springcloud: '/services',
  solr: '/',
  hbase: '/hbase',
  pulsar: '/',
  bookkeeper: '/ledgers',
  nifi: '/nifi',
  druid: '/druid',
};

/** Dubbo's `services` has the instances of the registry beside it, so both are one place. */
export const placeOf = (system: System, root: string): string =>
  system === 'dubbo' && root === servicesOf(root) ? defaultRootOf(root) : root;

export const isUsualPlace = (system: System, root: string): boolean =>
  placeOf(system, root) === usualPlaces[system];

export function targetOf(system: System, root: string, subject: Pick<Subject, 'name'> | undefined): string {
  if (subject === undefined) return root;
  return isUsualPlace(system, root) ? subject.name : `${subject.name} (${placeOf(system, root)})`;
}

/** The reverse of `targetOf`. Returns null if the target is of another place, and no `name` for the root itself. */
export function subjectAt(system: System, root: string, target: string): { readonly name?: string } | null {
  if (target.startsWith('/')) return target === root ? {} : null;
  if (isUsualPlace(system, root)) return / \(\/.*\)$/.test(target) ? null : { name: target };
  const suffix = ` (${placeOf(system, root)})`;
  return target.endsWith(suffix) ? { name: target.slice(0, -suffix.length) } : null;
}
