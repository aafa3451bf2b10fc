import type { System } from '@/lib/api/applications/systems';
import { interfacesByApplication } from '@/lib/lenses/dubbo/owners';
import { joinPath } from '@/lib/protocol/path';
import { placeOf } from './problem-targets';
import type { SeenRoot } from './seen-root';
import type { SystemFinding } from './system-findings';

/**
 * Dubbo, Spring Cloud and Curator can share one folder of services, and an empty service does not show whose it is. A
 * Dubbo application also has interfaces in another root. Each service must still be one problem. Pure.
 */

/** The more specific system comes first. */
const flavours: readonly System[] = ['dubbo', 'springcloud', 'curator'];

/** Returns the service's znode, if the finding is about a service in its own root. */
function folderOf({ root, subject, application, paths }: SystemFinding): string | null {
  const folder = subject !== null && subject === application ? joinPath(root, subject) : null;
  return folder !== null && paths[0] === folder ? folder : null;
}

/** Keeps the finding of the lens that has seen the service's instances. A reported finding stays until it ends. */
function withoutCopies(
  found: readonly SystemFinding[],
  roots: readonly SeenRoot[],
  before: readonly SystemFinding[],
): SystemFinding[] {
  const memories = new Map(roots.map(({ lens, path, report }) => [`${lens.system} ${path}`, report?.memory]));
  const reported = new Set(before.map((one) => `${one.system} ${folderOf(one)}`));
  const rankOf = (one: SystemFinding): number => {
    const isKnown =
      folderOf(one) === null || memories.get(`${one.system} ${one.root}`)?.has(one.subject!) === true;
    return flavours.indexOf(one.system) + (isKnown ? 0 : flavours.length);
  };
  const best = new Map<string, number>();
  for (const one of found.filter(
    ({ isDown, subject, application }) => isDown && subject !== null && subject === application,
  ))
    for (const path of one.paths) best.set(path, Math.min(rankOf(one), best.get(path) ?? Infinity));
  const kept = new Set(found.filter((one) => reported.has(`${one.system} ${folderOf(one)}`)).map(folderOf));
  return found.filter((one) => {
    const folder = folderOf(one);
    if (folder === null || !one.isDown || reported.has(`${one.system} ${folder}`)) return true;
    return !kept.has(folder) && rankOf(one) === best.get(folder);
  });
}

/** A Dubbo application without instances is down only if it has no provider either. Its interfaces are its znodes too. */
function withInterfaces(found: readonly SystemFinding[], roots: readonly SeenRoot[]): SystemFinding[] {
  const isOfInstances = (one: SystemFinding): boolean => one.system === 'dubbo' && folderOf(one) !== null;
  const places = new Set(found.filter(isOfInstances).map(({ root }) => placeOf('dubbo', root)));
  const registries = new Map(
    roots.flatMap(({ path, report }) =>
      report?.owners && places.has(path)
        ? [[path, { running: report.owners.running, owned: interfacesByApplication(report.owners) }]]
        : [],
    ),
  );
  return found.map((one) => {
    const registry = isOfInstances(one) ? registries.get(placeOf('dubbo', one.root)) : undefined;
    if (registry === undefined) return one;
    const owned = registry.owned.get(one.subject!) ?? [];
    const namedIn = [...one.paths, ...owned.map((own) => own.namedIn)];
    return {
      ...one,
      paths: [...one.paths, ...owned.map(({ path }) => path)],
      disclosure: one.disclosure && { ...one.disclosure, namedIn },
      isDown: !registry.running.has(one.subject!),
    };
  });
}

/** `before` is the result of the last round. */
export const reportedOnce = (
  found: readonly SystemFinding[],
  roots: readonly SeenRoot[],
  before: readonly SystemFinding[],
): SystemFinding[] => withInterfaces(withoutCopies(found, roots, before), roots);
