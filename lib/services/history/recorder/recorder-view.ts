import 'server-only';
import type { RecorderView } from '@/lib/api/recorder';
import { memberName, type Member } from '@/lib/base/connection-string';
import type { ClusterSettings } from '@/lib/config/settings';
import type { RecorderStatus } from '@/lib/data/history/recorder-messages';
import { recorderAllowance } from '@/lib/services/core/disk/allowances';
import { recordedHistoryOf } from '@/lib/services/core/journal/recorded-history';
import { costOf } from './cost';
import type { RecorderReading } from './interruptions';
import { chosenSubtrees } from './wanted';

interface SourceFacts extends Pick<RecorderView, 'source' | 'serverId'> {
  readonly addresses: readonly Member[];
  readonly pause: RecorderStatus['pause'];
}

/** Describes a recorder for the API: its state, its source, its settings and the size of its history. */
export function recorderView(
  cluster: ClusterSettings,
  reading: RecorderReading,
  { source, addresses, serverId, pause }: SourceFacts,
): RecorderView {
  const { history } = cluster;
  const kept = recordedHistoryOf(cluster).kept();
  return {
    ...reading,
    source,
    pause: pause === undefined ? null : { cause: pause.cause, until: pause.untilMs },
    isConfigured: history.recorder !== null,
    addresses: addresses.map(memberName),
    serverId,
    subtrees: [...chosenSubtrees(cluster)],
    cost: costOf(cluster),
    kept: kept && {
      since: kept.sinceMs,
      changes: kept.changes,
      bytes: kept.bytes,
      bytesMax: history.bytes,
      days: history.days,
      ...(recorderAllowance(cluster.id).changes.isLimiting && { isLimitedByBudget: true }),
    },
  };
}
