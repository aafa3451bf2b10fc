import 'server-only';
import type { ClusterPermissions } from '@/lib/access/roles';
import { ApiError } from '@/lib/api/errors';
import type { RegistryListing } from '@/lib/api/lenses';
import type { RegistryView } from '@/lib/api/applications/registry-filter';
import type { ClusterSettings } from '@/lib/config/settings';
import type { Directory } from '@/lib/lenses/dubbo/directory';
import { listRegistry } from '@/lib/lenses/dubbo/listing';
import { isWithin } from '@/lib/protocol/path';
import { currentPermissions } from '@/lib/services/core/access/decide';
import { visibleRootAt } from './views';

/** Lists a Dubbo registry from the last round of the lenses, so it sends no request to the members. */

/** A provider that is registered only by application is outside the root, so a role may not cover it. */
export function visibleDirectory(directory: Directory, root: string, access: ClusterPermissions): Directory {
  if (access.hasAll('read')) return directory;
  const providers = directory.providers.filter(({ path }) => isWithin(path, root) || access.at('read', path));
  return providers.length === directory.providers.length ? directory : { ...directory, providers };
}

export async function registryListingOf(
  cluster: ClusterSettings,
  { path, view, filter }: { readonly path: string; readonly view: RegistryView; readonly filter: string },
): Promise<RegistryListing> {
  const access = currentPermissions(cluster.id);
  const seen = await visibleRootAt(cluster, path, 'dubbo');
  const directory = seen?.report?.directory;
  if (directory === undefined)
    throw new ApiError('NO_NODE', `No Dubbo registry was read at ${path}.`, { path });
  const visible = visibleDirectory(directory, path, access);
  return {
    ...listRegistry(visible, view, filter),
    isComplete: !directory.isPartial && visible === directory,
  };
}
