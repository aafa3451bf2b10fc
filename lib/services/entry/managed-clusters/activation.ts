import 'server-only';
import type { ManagedCluster } from '@/lib/api/managed-clusters';
import { bundledSwitch } from '@/lib/config/bundled-switch';
import { clock } from '@/lib/config/clock';
import { consoleHost, onStop } from '@/lib/config/host';
import { onSettingsChange, setFormClusters } from '@/lib/config/live-settings';
import type { ClusterSettings } from '@/lib/config/settings';
import { closeForbiddenConnections } from '@/lib/services/core/clusters/allowed-hosts';
import { storedClusterState } from '@/lib/services/core/clusters/stored-cluster-state';
import { every } from '@/lib/services/core/periodic/every';
import { listedClusters } from '@/lib/config/listed-clusters';
import { formClusterSettings } from './cluster-settings';
import { bypassesByName, configuredMembers } from './duplicates';
import { hasForbiddenHost } from './hosts';
import { clusterStore, type FormCluster } from './store';

/** Decides which stored clusters the console uses, at the start, after each edit and after each reload. */

const checkFilesEveryMs = 15_000;

export interface FormClusterState extends FormCluster {
  readonly settings: ClusterSettings;
  readonly inactive: ManagedCluster['inactive'];
}

export function formClusterStates(): FormClusterState[] {
  const clusters = listedClusters(consoleHost().settings);
  const configuredIds = new Set(clusters.flatMap(({ id, source }) => (source === 'form' ? [] : [id])));
  const members = configuredMembers();
  const bundled = bundledSwitch();
  const inactiveOf = (settings: ClusterSettings, hasSecrets: boolean): ManagedCluster['inactive'] => {
    if (configuredIds.has(settings.id)) return 'overridden';
    if (bundled?.isListed === false && bundled.isConnection(settings)) return 'bundledStopped';
    if (!hasSecrets) return 'secretsLost';
    if (hasForbiddenHost(settings)) return 'hostNotAllowed';
    return bypassesByName(settings, members) ? 'duplicate' : null;
  };
  return clusterStore().clusters.map(({ stored, secrets }) => {
    const settings = formClusterSettings({ entry: stored.entry, secrets: secrets ?? {} });
    return { stored, secrets, settings, inactive: inactiveOf(settings, secrets !== null) };
  });
}

function noteDisabled(states: readonly FormClusterState[]): void {
  const known = storedClusterState();
  const sinces = new Map(known.disabled.map(({ id, since }) => [id, since]));
  const { disabledClusters = [] } = consoleHost().settings;
  const ofFile = disabledClusters.map(({ cluster }) => ({
    settings: cluster,
    inactive: 'secretMissing' as const,
  }));
  known.disabled = [...ofFile, ...states].flatMap(({ settings: { id }, inactive: reason }) =>
    reason === null || reason === 'overridden' || reason === 'bundledStopped'
      ? []
      : { id, reason, since: sinces.get(id) ?? clock.now() },
  );
}

function logMissingSecrets(): void {
  const { log, settings } = consoleHost();
  for (const { cluster, missing } of settings.disabledClusters ?? [])
    log.error(
      { event: 'clusterSecretMissing', cluster: cluster.id, missing },
      'a cluster is disabled, because a secret is missing',
    );
}

/** An overridden cluster is left out, so that it is checked again before it returns. */
export async function activateFormClusters(): Promise<FormClusterState[]> {
  const states = formClusterStates();
  noteDisabled(states);
  await setFormClusters(states.flatMap(({ settings, inactive }) => (inactive === null ? [settings] : [])));
  return states;
}

async function activateAndLog(): Promise<void> {
  if (clusterStore().clusters.length === 0) return noteDisabled([]);
  for (const { settings, inactive } of await activateFormClusters()) {
    if (inactive === null || inactive === 'bundledStopped') continue;
    const fields = { event: 'formClusterInactive', cluster: settings.id, reason: inactive };
    consoleHost().log.warn(fields, 'a cluster that was added in the browser is not in use');
  }
}

/** Call this before any service starts, because they resume stored work only for clusters that exist. */
export function loadFormClusters(): Promise<void> {
  onSettingsChange(({ origin }) => {
    if (origin === 'form' || origin === 'snapshot') return;
    if (origin === 'file') logMissingSecrets();
    closeForbiddenConnections();
    activateAndLog().catch((error: unknown) =>
      consoleHost().log.error(
        { event: 'formClustersFailed', err: error },
        'stored clusters were not updated',
      ),
    );
  });
  logMissingSecrets();
  return activateAndLog();
}

/** The clusters are in memory, so the loss of their files would otherwise show only at the next start. */
export function startWatchingClusterFiles(): void {
  const loop = every('clusterFiles', checkFilesEveryMs, async () => {
    const { lost, hasRecovered } = clusterStore().checkFiles();
    const known = storedClusterState();
    known.lostFiles = lost.map(
      (name) => known.lostFiles.find((one) => one.name === name) ?? { name, since: clock.now() },
    );
    if (hasRecovered) await activateAndLog();
  });
  onStop('work', loop.stop);
}
