import { consoleHost, onStop } from './host';
import { listedClusters } from './listed-clusters';
import { endCluster, forgetCluster } from './per-cluster';
import { isSameSetting } from './same-setting';
import type { ClusterSettings, ConsoleSettings } from './settings';
import { singleton } from './singleton';
import { withSnapshotMasks } from './snapshot-masks';
import { waitAtMost } from './wait-at-most';

/** Replaces the settings of the running console, and notifies the services. */

export interface ClusterUpdate {
  readonly cluster: ClusterSettings;
  readonly fields: ReadonlySet<keyof ClusterSettings>;
}

/** A cluster that got another address, or that turned out to be another stored ensemble, is both `removed` and `added`. */
export interface SettingsChange {
  readonly origin: 'file' | 'form' | 'snapshot' | 'bundled' | 'identity';
  readonly before: ConsoleSettings;
  readonly added: readonly ClusterSettings[];
  readonly removed: readonly ClusterSettings[];
  readonly updated: readonly ClusterUpdate[];
}

type Listener = (change: SettingsChange) => void;

/** Runs before a change, and returns the ids of the clusters that must end and start again with it. */
type Preparation = (next: ConsoleSettings) => Promise<readonly string[]> | readonly string[];

interface LiveSettings {
  preparation: Preparation;
  readonly first: Set<Listener>;
  readonly listeners: Set<Listener>;
  /** Includes those that the file overrides, which return when the file drops their id. */
  formClusters: readonly ClusterSettings[];
  snapshot: ClusterSettings | null;
  /** Changes are applied one after the other. */
  queue: Promise<unknown>;
}

/** How long a change waits for the work of clusters that leave. */
const endWaitMs = 5_000;

const live = singleton<LiveSettings>('liveSettings', () => {
  onStop('caches', live.drop);
  return {
    preparation: () => [],
    first: new Set(),
    listeners: new Set(),
    formClusters: [],
    snapshot: null,
    queue: Promise.resolve(),
  };
});

/**
 * Calls the listener after each change, when the new settings are in force. `first` is for stored data that the other
 * listeners read. Returns the function that removes the listener.
 */
export function onSettingsChange(listener: Listener, order?: 'first'): () => void {
  const listeners = order === 'first' ? live().first : live().listeners;
  listeners.add(listener);
  return () => void listeners.delete(listener);
}

export function prepareSettingsChanges(preparation: Preparation): void {
  live().preparation = preparation;
}

/** Calls `start` for each cluster now, and for each that is added later. */
export function forEachCluster(start: (cluster: ClusterSettings) => unknown): void {
  for (const cluster of consoleHost().settings.clusters) start(cluster);
  onSettingsChange(({ added }) => added.forEach((cluster) => void start(cluster)));
}

/** Calls the listener when one of these fields of a cluster has changed in place. */
export function onClusterChange(
  fields: readonly (keyof ClusterSettings)[],
  listener: (cluster: ClusterSettings) => void,
): () => void {
  return onSettingsChange(({ updated }) => {
    for (const update of updated)
      if (fields.some((field) => update.fields.has(field))) listener(update.cluster);
  });
}

function enqueue(change: () => Promise<SettingsChange>): Promise<SettingsChange> {
  const applied = live().queue.then(change);
  live().queue = applied.catch(() => undefined);
  return applied;
}

/** Adds the clusters that the configuration does not have. It overrides those with the same id. */
function withOtherClusters(settings: ConsoleSettings): ConsoleSettings {
  const { formClusters, snapshot } = live();
  const configured = settings.clusters.filter(({ source }) => source !== 'form' && source !== 'snapshot');
  const isFree = (taken: readonly ClusterSettings[]) => {
    const ids = new Set(taken.map(({ id }) => id));
    return ({ id }: ClusterSettings): boolean => !ids.has(id);
  };
  const withDisabled = (clusters: readonly ClusterSettings[]) => listedClusters({ ...settings, clusters });
  const clusters = [...configured, ...formClusters.filter(isFree(withDisabled(configured)))];
  if (snapshot === null || !isFree(withDisabled(clusters))(snapshot)) return { ...settings, clusters };
  return {
    ...settings,
    access: withSnapshotMasks(settings.access, snapshot.id, withDisabled(clusters)),
    clusters: [...clusters, snapshot],
  };
}

/** Applies the settings from the command line, the environment and the file. Clusters from the form stay. */
export const setConfiguredSettings = (settings: ConsoleSettings): Promise<SettingsChange> =>
  enqueue(() => apply('file', withOtherClusters(settings)));

/** Replaces all clusters from the form. */
export const setFormClusters = (clusters: readonly ClusterSettings[]): Promise<SettingsChange> =>
  enqueue(() => {
    live().formClusters = clusters;
    return apply('form', withOtherClusters(consoleHost().settings));
  });

/** Null removes the opened snapshot. */
export const setSnapshotCluster = (cluster: ClusterSettings | null): Promise<SettingsChange> =>
  enqueue(() => {
    live().snapshot = cluster;
    return apply('snapshot', withOtherClusters(consoleHost().settings));
  });

/** Null removes the cluster of the bundled servers. */
export const setBundledCluster = (cluster: ClusterSettings | null): Promise<SettingsChange> =>
  enqueue(() => {
    const { settings } = consoleHost();
    const others = settings.clusters.filter(({ source }) => source !== 'bundled');
    const clusters = cluster === null ? others : [cluster, ...others];
    return apply('bundled', withOtherClusters({ ...settings, clusters }));
  });

/** Applies the current settings again, after something was learned about the clusters' ensembles. */
export const reapplySettings = (preparation: Preparation = () => []): Promise<SettingsChange> =>
  enqueue(() => apply('identity', withOtherClusters(consoleHost().settings), preparation));

const hasSameAddress = (one: ClusterSettings, other: ClusterSettings): boolean =>
  one.chroot === other.chroot && isSameSetting(one.members, other.members);

/** Changes `cluster` in place, because running work holds on to it. */
function update(cluster: ClusterSettings, next: ClusterSettings): ClusterUpdate {
  const keys = Object.keys({ ...cluster, ...next }) as (keyof ClusterSettings)[];
  const fields = keys.filter((key) => !isSameSetting(cluster[key], next[key]));
  Object.assign(cluster, Object.fromEntries(fields.map((key) => [key, next[key]])));
  return { cluster, fields: new Set(fields) };
}

/** Their last writes to the databases must come before their ids get a new meaning. */
async function endAll(clusters: readonly ClusterSettings[]): Promise<void> {
  await waitAtMost(endWaitMs, Promise.all(clusters.map(endCluster)));
  for (const { id } of clusters) forgetCluster(id);
}

async function apply(
  origin: SettingsChange['origin'],
  next: ConsoleSettings,
  preparation = live().preparation,
): Promise<SettingsChange> {
  const restarting = await preparation(next);
  const host = consoleHost();
  const before = host.settings;
  const entries = new Map(next.clusters.map((entry) => [entry.id, entry]));
  const stays = (cluster: ClusterSettings): boolean => {
    const entry = entries.get(cluster.id);
    return entry !== undefined && hasSameAddress(cluster, entry) && !restarting.includes(cluster.id);
  };
  const kept = new Map(before.clusters.filter(stays).map((cluster) => [cluster.id, cluster]));
  const removed = before.clusters.filter(({ id }) => !kept.has(id));
  if (removed.length > 0) await endAll(removed);
  // The rest is one step, so that no request sees half of a change.
  const updated = [...kept.values()]
    .map((cluster) => update(cluster, entries.get(cluster.id)!))
    .filter(({ fields }) => fields.size > 0);
  // A new cluster is a copy, because the caller may pass the same entry again after that cluster has ended.
  const clusters = next.clusters.map((entry) => kept.get(entry.id) ?? { ...entry });
  // Caches of permissions are tied to this object.
  const access = isSameSetting(before.access, next.access) ? before.access : next.access;
  host.settings = { ...next, access, clusters };
  const change = { origin, before, added: clusters.filter(({ id }) => !kept.has(id)), removed, updated };
  for (const listener of [...live().first, ...live().listeners]) {
    try {
      listener(change);
    } catch (error) {
      host.log.error({ event: 'settingsChangeFailed', err: error }, 'a service failed to apply new settings');
    }
  }
  return change;
}
