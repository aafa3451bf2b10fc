import 'server-only';
import { visibilityOf } from '@/lib/access/visibility';
import type { KnownNamesResponse } from '@/lib/api/known-names';
import { isUrlName } from '@/lib/base/name-matches';
import type { System } from '@/lib/base/systems';
import type { ClusterSettings } from '@/lib/config/settings';
import { distinct } from '@/lib/lenses/dubbo/listing';
import type { Report } from '@/lib/lenses/lens';
import { parentPath, pathDepth } from '@/lib/protocol/path';
import { currentPermissions } from '@/lib/services/core/access/decide';
import { visibleDirectory } from './registry';
import { clusterLenses } from './rounds';
import { visibleRoots } from './views';

/** The browser gets all names at once, so that typing needs no request. This limits the size of that reply. */
const charactersMax = 400_000;
/** The JSON around a list, and around a name. */
const overhead = { list: 45, name: 3 };

/** Curator's lens also reports locks and queues. */
const hasServices = (system: System, report: Report | null): boolean =>
  system === 'dubbo' ||
  system === 'springcloud' ||
  (system === 'curator' && report?.facts.some(({ name }) => name === 'services') === true);

export function knownNamesOf(cluster: ClusterSettings): KnownNamesResponse {
  const seen = clusterLenses.made(cluster.id)?.seenLists ?? null;
  if (seen === null) return { lists: [], registries: [], isScanning: true };
  const access = currentPermissions(cluster.id);
  const visibility = visibilityOf(access);
  const roots = visibleRoots(cluster, access);
  let left = charactersMax;
  /** Takes all of the names or none. */
  const take = (path: string, names: readonly string[]): string[] => {
    const size = names.reduce((sum, name) => sum + name.length + overhead.name, path.length + overhead.list);
    if (names.length === 0 || size > left) return [];
    left -= size;
    return [...names];
  };
  // Enter opens the first registry that has a host, which should not be a small one for tests.
  const sizeOf = ({ report }: (typeof roots)[number]): number => report?.directory?.providers.length ?? 0;
  const registries = [...roots]
    .sort((one, other) => sizeOf(other) - sizeOf(one))
    .flatMap(({ path, report }) => {
      if (report?.directory === undefined) return [];
      const { providers, consumers } = visibleDirectory(report.directory, path, access);
      const namesOf = (field: 'host' | 'application') =>
        take(path, [...distinct(field, providers, consumers)].filter(Boolean));
      return [{ root: path, hosts: namesOf('host'), applications: namesOf('application') }];
    });
  const serviceRoots = new Set(
    roots.filter(({ lens, report }) => hasServices(lens.system, report)).map(({ path }) => path),
  );
  // The top level and the services are kept first. Other lists follow by their depth.
  const rankOf = (path: string): number => {
    if (path === '/' || serviceRoots.has(path)) return 0;
    return serviceRoots.has(parentPath(path)) ? 1 : 1 + pathDepth(path);
  };
  const lists = seen
    .entries()
    .filter(([path]) => visibility.showsName(path))
    .map(([path, names]) => ({ path, names, rank: rankOf(path) }))
    .sort((one, other) => one.rank - other.rank)
    .flatMap(({ path, names }) => {
      const shown = take(
        path,
        visibility.visibleChildren(path, names).filter((name) => !isUrlName(name)),
      );
      return shown.length === 0 ? [] : [{ path, names: shown, hasServices: serviceRoots.has(path) }];
    });
  return { lists, registries, isScanning: false };
}
