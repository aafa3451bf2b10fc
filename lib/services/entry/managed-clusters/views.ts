import 'server-only';
import type { ManagedCluster, ManagedClustersResponse } from '@/lib/api/managed-clusters';
import { formatConnectionString } from '@/lib/base/connection-string';
import { consoleHost } from '@/lib/config/host';
import { manageBlock, manageHosts } from '@/lib/config/manage';
import type { ClusterSettings } from '@/lib/config/settings';
import type { StoredCluster } from '@/lib/config/stored-clusters';
import { identityQuestions } from '@/lib/services/core/identity/questions';
import { describeConfigIssue } from '@/lib/config/errors';
import { formClusterStates, type FormClusterState } from './activation';
import { yamlOf } from './yaml';

function configuredView(cluster: ClusterSettings): ManagedCluster {
  const { id, label, color, labels, production, readOnly, requireReason, source, sasl } = cluster;
  return {
    id,
    label,
    color,
    labels,
    production,
    readOnly,
    requireReason,
    source,
    connect: formatConnectionString(cluster),
    tls: cluster.tls === null ? undefined : true,
    auth: cluster.credentials.map(({ scheme }) => ({ scheme })),
    sasl: sasl === null ? undefined : { username: sasl.username },
    latencyProbe: cluster.latencyProbe,
    writeProbe: cluster.writeProbe,
    storedSecrets: [],
    inactive: null,
    yaml: null,
  };
}

/** A list may have hundreds of entries. */
const yamlCache = new WeakMap<StoredCluster, string>();

export function formView({ stored, settings, inactive }: FormClusterState): ManagedCluster {
  const { entry, secretNames } = stored;
  return {
    ...entry,
    label: settings.label,
    color: settings.color,
    tls: entry.tls || undefined,
    source: 'form',
    storedSecrets: secretNames,
    inactive,
    yaml: yamlCache.getOrInsertComputed(stored, yamlOf),
  };
}

export function listManagedClusters(): ManagedClustersResponse {
  const { settings } = consoleHost();
  const configured = settings.clusters.filter(({ source }) => source !== 'form');
  const disabled = (settings.disabledClusters ?? []).map(({ cluster, missing }): ManagedCluster => ({
    ...configuredView(cluster),
    inactive: 'secretMissing',
    missing: missing.map(describeConfigIssue),
  }));
  return {
    clusters: [...configured.map(configuredView), ...disabled, ...formClusterStates().map(formView)],
    questions: identityQuestions(),
    block: manageBlock(settings),
    hosts: manageHosts(settings)?.slice() ?? null,
  };
}
