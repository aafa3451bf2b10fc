import 'server-only';
import { samplePath } from '@/lib/api/znodes';
import { perCluster } from '@/lib/config/per-cluster';
import type { ClusterSettings } from '@/lib/config/settings';
import { clusterSession } from '../clusters/sessions';
import { asPurpose } from '../meter/meter';
import { changeListeners } from './changed';
import { LastKnown } from './caches/last-known';

/** Checks whether the tree is empty, to offer a sample tree. It makes a few small reads, at most every few seconds. */

interface Summary {
  readonly emptyTree: boolean | null;
  readonly sampleLoaded: boolean | null;
}

const readEveryMs = 3_000;
/** Used without a session or permission. The session's state shows the reason. */
const unknown: Summary = { emptyTree: null, sampleLoaded: null };

async function read(settings: ClusterSettings): Promise<Summary> {
  const client = clusterSession(settings).use();
  const root = (await client.exists('/')).value;
  const sampleLoaded = (await client.exists(samplePath)).value !== null;
  if (root === null) return { emptyTree: null, sampleLoaded };
  if (root.numChildren > 1) return { emptyTree: false, sampleLoaded };
  const { children } = (await client.getChildren('/')).value;
  return { emptyTree: children.every((name) => client.isSystem(`/${name}`)), sampleLoaded };
}

const summaries = perCluster('treeSummaries', (cluster: ClusterSettings) => {
  const summary = new LastKnown(readEveryMs, () => unknown);
  changeListeners(cluster).subscribe(() => summary.forget(cluster.id));
  return summary;
});

/** Returns the cached summary, waiting at most `waitMs` for a refresh. */
export async function treeSummary(settings: ClusterSettings, waitMs: number): Promise<Summary> {
  return (
    (await summaries(settings).get(settings.id, waitMs, () =>
      asPurpose(settings.id, 'probe', () => read(settings)),
    )) ?? unknown
  );
}
