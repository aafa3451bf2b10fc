import 'server-only';
import { visibilityOf } from '@/lib/access/visibility';
import type { KnownNamesResponse } from '@/lib/api/known-names';
import { isUrlName } from '@/lib/api/applications/name-matches';
import { dubboFolders } from '@/lib/api/applications/registry-filter';
import type { System } from '@/lib/api/applications/systems';
import type { ClusterSettings } from '@/lib/config/settings';
import { distinct } from '@/lib/lenses/dubbo/listing';
import type { Report } from '@/lib/lenses/lens';
import { joinPath, nodeName, parentPath, pathDepth } from '@/lib/protocol/path';
import { currentPermissions } from '@/lib/services/core/access/decide';
import { visibleDirectory } from './registry';
import { clusterLenses } from './rounds';
import type { SeenRoot } from './seen-root';
import { visibleRoots } from './visible-roots';

/** The browser gets all names at once, so that typing needs no request. This limits the size of that reply. */
const charactersMax = 400_000;
/** The top level, the services and the hosts have this much in addition. */
const mainCharactersMax = 3_000_000;
/** In a larger registry, the folders of each interface would take all the room. */
const detailedMax = 500;
/** The JSON around a list, and around a name. */
const overhead = { list: 45, name: 3 };

/** Curator's lens also reports locks and queues. */
const hasServices = (system: System, report: Report | null): boolean =>
  system === 'dubbo' ||
  system === 'springcloud' ||
  (system === 'curator' && report?.facts.some(({ name }) => name === 'services') === true);

/** Returns a function that takes all of a list's names or none. */
function roomOf(characters: number, onFull: () => void) {
  let left = characters;
  return (path: string, names: readonly string[]): string[] => {
    const size = names.reduce((sum, name) => sum + name.length + overhead.name, path.length + overhead.list);
    if (names.length === 0) return [];
    if (size > left) {
      onFull();
      return [];
    }
    left -= size;
    return [...names];
  };
}

/** Enter opens the first registry that has a host, which should not be a small one for tests. */
const sizeOf = ({ report }: SeenRoot): number => report?.directory?.providers.length ?? 0;

export async function knownNamesOf(cluster: ClusterSettings): Promise<KnownNamesResponse> {
  const seen = clusterLenses.made(cluster.id)?.seenLists ?? null;
  if (seen === null) return { lists: [], registries: [], isScanning: true, isCut: false };
  const access = currentPermissions(cluster.id);
  const visibility = visibilityOf(access);
  const roots = await visibleRoots(cluster);
  let isCut = false;
  const takeMain = roomOf(mainCharactersMax, () => (isCut = true));
  const takeOther = roomOf(charactersMax, () => (isCut = true));
  const registries = roots
    .toSorted((one, other) => sizeOf(other) - sizeOf(one))
    .flatMap(({ path, report }) => {
      if (report?.directory === undefined) return [];
      const { providers, consumers } = visibleDirectory(report.directory, path, access);
      const namesOf = (field: 'host' | 'application') =>
        takeMain(path, [...distinct(field, providers, consumers)].filter(Boolean));
      const withoutProviders = visibility
        .visibleChildren(path, seen.namesOf(path))
        .filter((name) => !seen.namesOf(joinPath(path, name)).includes('providers'));
      const mapped = report.directory.interfaces.filter((one) => parentPath(one.path) !== path);
      const mappedOnly = takeMain(
        path,
        mapped.map(({ name }) => name),
      );
      return [
        {
          root: path,
          hosts: namesOf('host'),
          applications: namesOf('application'),
          withoutProviders,
          mappedOnly,
        },
      ];
    });
  const serviceRoots = new Set(
    roots.filter(({ lens, report }) => hasServices(lens.system, report)).map(({ path }) => path),
  );
  const large = new Set([...serviceRoots].filter((root) => seen.namesOf(root).length > detailedMax));
  // The top level and the services are kept first. Other lists follow by their depth.
  const rankOf = (path: string): number => {
    if (path === '/' || serviceRoots.has(path)) return 0;
    return serviceRoots.has(parentPath(path)) ? 1 : 1 + pathDepth(path);
  };
  const namesIn = (path: string, names: readonly string[]): readonly string[] => {
    if (isUrlName(names[0] ?? '') && names.every(isUrlName)) return [];
    if (path === '/' || !large.has(parentPath(path)) || nodeName(path) === 'config') return names;
    if (!dubboFolders.includes(nodeName(path))) return [];
    const interfaces = new Set(seen.namesOf(parentPath(path)));
    return names.filter((name) => !interfaces.has(name));
  };
  const lists = seen
    .entries()
    .map(([path, names]) => ({ path, names: namesIn(path, names) }))
    .filter(({ path, names }) => names.length > 0 && visibility.showsName(path))
    .map((list) => ({ ...list, rank: rankOf(list.path) }))
    .sort((one, other) => one.rank - other.rank)
    .flatMap(({ path, names, rank }) => {
      const visible = visibility.visibleChildren(path, names).filter((name) => !isUrlName(name));
      const shown = (rank === 0 ? takeMain : takeOther)(path, visible);
      return shown.length === 0 ? [] : [{ path, names: shown, hasServices: serviceRoots.has(path) }];
    });
  return { lists, registries, isScanning: false, isCut };
}
