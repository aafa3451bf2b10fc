import 'server-only';
import type { z } from 'zod';
import { clustersMax } from '@/lib/api/clusters';
import { ApiError } from '@/lib/api/errors';
import { snapshotClusterId } from '@/lib/api/snapshots';
import type {
  clusterRequest,
  FormEntry,
  ManagedCluster,
  ManagedClustersResponse,
} from '@/lib/api/managed-clusters';
import { formatConnectionString } from '@/lib/base/connection-string';
import { portCountFault } from '@/lib/config/member-url';
import { bundledSwitch } from '@/lib/config/bundled-switch';
import { consoleHost } from '@/lib/config/host';
import { bundledClusterId, connectedClusterId, connectionOf } from '@/lib/config/resolve';
import { isSameSetting } from '@/lib/config/same-setting';
import type { ClusterSettings } from '@/lib/config/settings';
import { jobs } from '@/lib/services/bulk/jobs/lifecycle/registry';
import { currentAuditContext } from '@/lib/services/core/audit/context';
import { clusterRestarts } from '@/lib/services/ensemble/restarts/runs';
import { listedClusters } from '@/lib/config/listed-clusters';
import { activateFormClusters } from './activation';
import { formClusterSettings } from './cluster-settings';
import { findBypassed } from './duplicates';
import { requireAllowedHosts, requireManageOn } from './hosts';
import {
  addressOf,
  fieldError,
  requireUsable,
  requireUsableSshKey,
  type SplitEntry,
  splitSecrets,
  withKeptSecrets,
} from './secrets';
import { clusterStore, type FormCluster } from './store';
import { formView, listManagedClusters } from './views';

/** Adds, edits and removes clusters from the form. The checks of other entries and the write are one synchronous step. */

export type ClusterInput = z.output<typeof clusterRequest>;

const configuredCluster = (id: string): ClusterSettings | undefined =>
  listedClusters(consoleHost().settings).find((one) => one.id === id && one.source !== 'form');

const isTaken = (id: string): boolean =>
  (configuredCluster(id) ?? clusterStore().find(id)) !== undefined ||
  id === bundledSwitch()?.status().cluster;

export function noteAudit(details: Readonly<Record<string, unknown>>): void {
  const context = currentAuditContext();
  context.details = { ...context.details, ...details };
}

/** Normalizes a request, and checks all that does not depend on stored data. */
export async function checkedRequest(request: ClusterInput, id: string): Promise<SplitEntry> {
  // A stored chroot stays, even if a part of it looks like a comment.
  const isPasted = request.connect !== clusterStore().find(id)?.stored.entry.connect;
  const connect = formatConnectionString(connectionOf(request.connect, { isPasted }));
  noteAudit({ connect, ...(request.ssh !== undefined && { jump: request.ssh.jump }) });
  for (const field of ['adminServer', 'metricsProvider'] as const) {
    const fault = portCountFault(request[field], connect);
    if (fault !== null) throw fieldError('BAD_REQUEST', field, `The URL ${fault}.`);
  }
  const split = splitSecrets({ ...request, id, connect });
  await requireAllowedHosts(formClusterSettings(split));
  await requireUsableSshKey(request);
  return split;
}

export function withStoredSecrets(request: SplitEntry, before: FormCluster | undefined): SplitEntry {
  const stored = before === undefined ? null : { entry: before.stored.entry, secrets: before.secrets ?? {} };
  const whole = withKeptSecrets(request, stored);
  requireUsable(whole);
  return whole;
}

async function checkedForSaving(request: ClusterInput, id: string): Promise<SplitEntry> {
  const split = await checkedRequest(request, id);
  if (request.ssh !== undefined && request.ssh.hostKey === undefined) {
    const message =
      'The host key of the jump host is missing. Test the connection to get it, or use ssh-keyscan.';
    throw fieldError('BAD_REQUEST', 'ssh.hostKey', message);
  }
  const bypassed = await findBypassed(
    formClusterSettings(split),
    clusterStore().find(id)?.stored.entry.connect !== split.entry.connect,
  );
  if (bypassed !== null) {
    const message =
      `The cluster ${bypassed.id} has the same members, and this entry would bypass its roles, masks, approval rules ` +
      'or write protection. Use that cluster, or add this one to the configuration file.';
    throw fieldError('CLUSTER_EXISTS', 'connect', message, { cluster: bypassed.id });
  }
  // A reload may have happened meanwhile.
  requireManageOn();
  return split;
}

function freeId({ label, connect }: ClusterInput): string {
  const slugOf = (text = ''): string =>
    (
      text
        .normalize('NFKD')
        .replace(/\p{M}/gu, '')
        .toLowerCase()
        .match(/[a-z0-9]+/g) ?? []
    )
      .join('-')
      .slice(0, 50);
  const base =
    slugOf(label) || slugOf(connectionOf(connect, { isPasted: true }).members[0]?.host) || 'cluster';
  // A later start could give these ids to other clusters.
  const reserved = [bundledClusterId, connectedClusterId, snapshotClusterId];
  for (let count = 1; ; count += 1) {
    const id = count === 1 ? base : `${base}-${count}`;
    if (!isTaken(id) && !reserved.includes(id)) return id;
  }
}

async function save(split: SplitEntry, isNewAddress: boolean): Promise<ManagedCluster> {
  clusterStore().put(split);
  if (isNewAddress) bundledSwitch()?.yieldPortsTo(formClusterSettings(split));
  const states = await activateFormClusters();
  return formView(states.find(({ settings }) => settings.id === split.entry.id)!);
}

export async function addCluster(request: ClusterInput): Promise<ManagedCluster> {
  const id = request.id ?? freeId(request);
  currentAuditContext().cluster = id;
  const split = await checkedForSaving(request, id);
  if (isTaken(id)) throw fieldError('CLUSTER_EXISTS', 'id', `Another cluster has the id "${id}".`);
  const configured = listedClusters(consoleHost().settings).filter(({ source }) => source !== 'form');
  if (configured.length + clusterStore().clusters.length >= clustersMax)
    throw new ApiError('TOO_MANY', `A console can have at most ${clustersMax} clusters. Remove one first.`);
  return save(withStoredSecrets(split, undefined), true);
}

function notEditable({ id, source }: ClusterSettings): ApiError {
  if (source === 'snapshot')
    return new ApiError(
      'CLUSTER_NOT_EDITABLE',
      'This cluster is a snapshot. DELETE /api/settings/snapshot closes it.',
    );
  const where = source === 'file' ? 'in the configuration file' : 'by the command line';
  return new ApiError(
    'CLUSTER_NOT_EDITABLE',
    `The cluster ${id} is defined ${where}, so it is read-only here.`,
  );
}

function findStored(id: string): FormCluster {
  const stored = clusterStore().find(id);
  const configured = configuredCluster(id);
  if (stored === undefined && configured === undefined)
    throw new ApiError('UNKNOWN_CLUSTER', `No cluster is named "${id.slice(0, 100)}".`);
  currentAuditContext().cluster = id;
  if (stored === undefined) throw notEditable(configured!);
  return stored;
}

function findEditable(id: string): FormCluster {
  const stored = findStored(id);
  const configured = configuredCluster(id);
  if (configured !== undefined) throw notEditable(configured);
  return stored;
}

function requireIdle(id: string): void {
  if (configuredCluster(id) === undefined) requireNoWork(id);
}

export function requireNoWork(id: string): void {
  const { store, busy } = jobs();
  const hasJob = busy
    .keys()
    .some((job) => store.get(job)?.cluster === id || store.items.clustersOf(job).includes(id));
  const isRestarting = clusterRestarts.made(id)?.plans.some(({ state }) => state === 'running') === true;
  if (!hasJob && !isRestarting) return;
  throw new ApiError(
    'CLUSTER_BUSY',
    `A ${hasJob ? 'job' : 'rolling restart'} is running on the cluster ${id}. Wait for it to finish, or stop it.`,
  );
}

function changedKeys(before: FormEntry, after: FormEntry): string[] {
  const keys = Object.keys({ ...before, ...after }) as (keyof FormEntry)[];
  return keys.filter((key) => !isSameSetting(before[key], after[key]));
}

export async function editCluster(id: string, request: ClusterInput): Promise<ManagedCluster> {
  findEditable(id);
  if (request.id !== undefined && request.id !== id)
    throw fieldError(
      'BAD_REQUEST',
      'id',
      `An id cannot be changed: the URL has "${id}", and the body "${request.id}".`,
    );
  const split = await checkedForSaving(request, id);
  const before = findEditable(id);
  const { entry } = before.stored;
  const whole = withStoredSecrets(split, before);
  // Also another order of the members ends the cluster's work.
  if (entry.connect !== whole.entry.connect || addressOf(entry) !== addressOf(whole.entry)) requireIdle(id);
  noteAudit({
    changed: [...changedKeys(entry, whole.entry), ...Object.keys(split.secrets)],
    ...(entry.connect !== whole.entry.connect && { connectBefore: entry.connect }),
  });
  return save(whole, entry.connect !== whole.entry.connect);
}

/** Also removes an entry that the file overrides. The cluster's history, backups and audit log stay. */
export async function removeCluster(id: string): Promise<ManagedClustersResponse> {
  noteAudit({ connect: findStored(id).stored.entry.connect });
  requireIdle(id);
  clusterStore().remove(id);
  await activateFormClusters();
  return listManagedClusters();
}
