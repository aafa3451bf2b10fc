import 'server-only';
import type { ClusterPermissions } from '@/lib/access/roles';
import { ApiError } from '@/lib/api/errors';
import type { RegistryListing } from '@/lib/api/lenses';
import type { RegistryView } from '@/lib/base/registry-filter';
import type { ClusterSettings } from '@/lib/config/settings';
import type { Directory } from '@/lib/lenses/dubbo/directory';
import { listRegistry } from '@/lib/lenses/dubbo/listing';
import { isWithin } from '@/lib/protocol/path';
import { currentPermissions } from '@/lib/services/core/access/decide';
import { requireRead, visibleRoots } from './views';

/** Lists a Dubbo registry from the last round of the lenses, so it sends no request to the members. */

/** A provider that is registered only by application is outside the root, which the caller may read. */
export function visibleDirectory(directory: Directory, root: string, access: ClusterPermissions): Directory {
  if (access.hasAll('read')) return directory;
  const providers = directory.providers.filter(({ path }) => isWithin(path, root) || access.at('read', path));
  return { ...directory, providers };
}

export async function registryListingOf(
  cluster: ClusterSettings,
  { path, view, filter }: { readonly path: string; readonly view: RegistryView; readonly filter: string },
): Promise<RegistryListing> {
  await requireRead(cluster);
  const access = currentPermissions(cluster.id);
  const seen = visibleRoots(cluster, access).find(
    (root) => root.path === path && root.lens.system === 'dubbo',
  );
  const directory = seen?.report?.directory;
  if (directory === undefined)
    throw new ApiError('NO_NODE', `No Dubbo registry was read at ${path}.`, { path });
  return listRegistry(visibleDirectory(directory, path, access), view, filter);
}
