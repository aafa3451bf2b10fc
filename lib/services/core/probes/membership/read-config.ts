import 'server-only';
import { perCluster } from '@/lib/config/per-cluster';
import type { ClusterSettings } from '@/lib/config/settings';
import { clusterSession } from '@/lib/services/core/clusters/sessions';
import { asPurpose } from '@/lib/services/core/meter/meter';
import { type EnsembleConfig, parseEnsembleConfig } from './ensemble-config';
import { LastKnown } from '../caches/last-known';
import type { ReportedConfig } from '../quorum/observations';

/**
 * Periodically reads the ensemble's configuration znode, ignoring any chroot. Without a session, the last known
 * configuration is retained, because a lost quorum does not change it.
 */

const readEveryMs = 10_000;

interface ConfigState {
  readonly config: EnsembleConfig | null;
  /** Whether the znode could be read. On a standalone server it is readable but empty. */
  readonly readable: boolean;
}

const unread: ConfigState = { config: null, readable: false };

/** Each member's last `conf`, kept while the member does not answer. */
export const reportedConfigs = perCluster(
  'reportedConfigs',
  (_: ClusterSettings) => new Map<string, ReportedConfig>(),
  'forget',
);

/** After a recovery, Apache's leader has an empty znode until it has once been a follower, so fall back to its `conf`. */
async function read(settings: ClusterSettings): Promise<ConfigState> {
  const session = clusterSession(settings);
  const { data } = (await session.use().getConfig()).value;
  const reported = reportedConfigs(settings).get(session.view().member ?? '')?.membership;
  return { config: parseEnsembleConfig(data?.toString('utf8') ?? '') ?? reported ?? null, readable: true };
}

const configs = perCluster(
  'ensembleConfigs',
  (_: ClusterSettings) => new LastKnown<ConfigState>(readEveryMs, (before) => before ?? unread),
  'forget',
);

/** Returns the cached configuration, waiting at most `waitMs` for a refresh. */
export async function ensembleConfig(settings: ClusterSettings, waitMs: number): Promise<ConfigState> {
  return (
    (await configs(settings).get(settings.id, waitMs, () =>
      asPurpose(settings.id, 'probe', () => read(settings)),
    )) ?? unread
  );
}

export const lastEnsembleConfig = (settings: ClusterSettings): EnsembleConfig | null =>
  configs(settings).last(settings.id)?.config ?? null;
