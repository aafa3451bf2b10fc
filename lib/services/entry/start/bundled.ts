import 'server-only';
import { ApiError } from '@/lib/api/errors';
import type { BundledResponse } from '@/lib/api/start';
import { formatConnectionString } from '@/lib/base/connection-string';
import { type BundledSwitch, bundledSwitch } from '@/lib/config/bundled-switch';
import { consoleHost } from '@/lib/config/host';
import { currentAuditContext } from '@/lib/services/core/audit/context';
import { isDiskFailure } from '@/lib/store/sqlite/disk-failure';
import { endScene } from '../guide/guide';
import {
  activateFormClusters,
  type FormClusterState,
  formClusterStates,
} from '../managed-clusters/activation';
import { requireNoWork } from '../managed-clusters/changes';
import { clusterStore } from '../managed-clusters/store';

/** Stops and starts the bundled servers, which the launcher runs. */

export const bundledView = (): BundledResponse => ({ bundled: bundledSwitch()?.status() ?? null });

function requireSwitch(): BundledSwitch {
  const found = bundledSwitch();
  if (found === null)
    throw new ApiError(
      'TURNED_OFF',
      'This console was started without the bundled servers. Start it with --with-server.',
    );
  currentAuditContext().cluster = found.status().cluster;
  return found;
}

const connectionsTo = (found: BundledSwitch): FormClusterState[] =>
  formClusterStates().filter(({ settings }) => found.isConnection(settings));

export async function startBundled(): Promise<BundledResponse> {
  const found = requireSwitch();
  const ids = connectionsTo(found).map(({ settings }) => settings.id);
  // On their old ports, second connections would show another server under the bundled ensemble's name.
  const refusal = await found.start((members) => {
    for (const { stored, secrets, settings } of formClusterStates()) {
      const connect = formatConnectionString({ members, chroot: settings.chroot });
      if (ids.includes(settings.id) && secrets !== null)
        clusterStore().put({ entry: { ...stored.entry, connect }, secrets });
    }
  });
  if (refusal !== null) throw new ApiError('BUNDLED_NOT_STARTED', refusal.message, refusal.failure);
  await activateFormClusters();
  return bundledView();
}

export async function stopBundled(): Promise<BundledResponse> {
  const found = requireSwitch();
  const cluster = consoleHost().settings.clusters.find(({ source }) => source === 'bundled');
  if (cluster !== undefined) {
    for (const { id } of [cluster, ...connectionsTo(found).map(({ settings }) => settings)])
      requireNoWork(id);
    // A scene restores the value that it has changed.
    await endScene(cluster);
  }
  await found.stop().catch((error: unknown) => {
    if (!isDiskFailure(error)) throw error;
    throw new ApiError(
      'DISK_FULL',
      'The console cannot store that the servers stay stopped, so they still run.',
    );
  });
  // The reply must not precede the end of the second connections.
  await activateFormClusters();
  return bundledView();
}
