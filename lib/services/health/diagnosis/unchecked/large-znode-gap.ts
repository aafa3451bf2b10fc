import 'server-only';
import type { LocalizedText } from '@/lib/base/localized-text';
import { visibleName } from '@/lib/base/visible-name';
import { perCluster } from '@/lib/config/per-cluster';
import type { ClusterSettings } from '@/lib/config/settings';
import { localize } from '@/lib/i18n/localize';
import { requestLimit } from '@/lib/services/core/clusters/request-limit';
import { clusterSession } from '@/lib/services/core/clusters/sessions';
import { shownStat } from '@/lib/services/core/clusters/shown-stat';
import { BackgroundReads } from '@/lib/services/core/running/background-reads';
import { growthTreeReader } from '../origins/find-origin';
import type { ReadingGap } from './reading-gap';

/** The console knows a znode near a limit only from reading it, so after a restart it reads that znode again. */

const retryMs = 600_000;

interface Attempt {
  readonly at: number;
  readonly why: LocalizedText | null;
}

const rereads = perCluster('largeZnodeRereads', (cluster: ClusterSettings) => ({
  attempts: new Map<string, Attempt>(),
  reads: new BackgroundReads(
    cluster,
    { event: 'znodeNotRead', message: 'a znode near a limit could not be read' },
    'checks',
  ),
}));

/** The session records every Stat and the size of every list, so reading them is enough. */
async function reread(
  cluster: ClusterSettings,
  path: string,
  needsList: boolean,
): Promise<LocalizedText | null> {
  await requestLimit(cluster);
  const stat = await shownStat(clusterSession(cluster).use(), path);
  if (stat === 'hidden') return localize('whyUnchecked.hidden', { path: visibleName(path) });
  if (stat === null || stat.numChildren === 0 || !needsList) return null;
  const names = await growthTreeReader(cluster).children(path);
  return names.length > 0 ? null : localize('whyUnchecked.notListed', { path: visibleName(path) });
}

export const largeZnodeGap: ReadingGap = (cluster, { kind, from: [path] = [], isSeen }, now) => {
  if (isSeen || path === undefined) return null;
  const { attempts, reads } = rereads(cluster);
  const key = `${kind} ${path}`;
  const last = attempts.get(key);
  if (last?.why === null) return null;
  const why = last?.why ?? localize('whyUnchecked.notYet');
  if (!reads.isBusy && (last === undefined || Math.abs(now - last.at) >= retryMs)) {
    attempts.set(key, { at: now, why });
    reads.begin(async () => {
      attempts.set(key, { at: now, why: await reread(cluster, path, kind === 'answerNearLimit') });
    });
  }
  return why;
};
