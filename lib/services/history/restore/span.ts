import 'server-only';
import path from 'node:path';
import { ApiError } from '@/lib/api/errors';
import type { RecoverySpan } from '@/lib/api/recovery-span';
import { hourMs, minuteMs } from '@/lib/base/duration';
import type { ClusterSettings } from '@/lib/config/settings';
import type { RestoreRetention } from '@/lib/data/history/recorder-messages';
import {
  bytesOfFiles,
  currentSpanFolder,
  readSpans,
  spanFiles,
  spanOfNewestSnapshot,
  type HistorySpan,
  type SpanPoint,
} from '@/lib/data/history/spans';
import { formatZxid, parseZxid } from '@/lib/protocol/zxid';
import { currentPermissions } from '@/lib/services/core/access/decide';
import { lineageOf } from '@/lib/services/core/clusters/lineage';
import { recordedHistoryOf, recorderFolder } from '@/lib/services/core/journal/recorded-history';
import { parseEnsembleConfig } from '@/lib/services/core/probes/membership/ensemble-config';
import { clusterProber } from '@/lib/services/core/probes/prober';
import { lastEnsembleConfig } from '@/lib/services/core/probes/membership/read-config';
import { clusterRecorder } from '../recorder/recorder';
import { chooseRetention, retentionOf } from '../recorder/retention';
import { recorderAllowance } from '@/lib/services/core/disk/allowances';

/** Reports what the recorder's files can restore. It asks no member, because it is needed most while all are down. */

/** A shorter span says little about the rate of writes. */
const estimateAfterMs = 10 * minuteMs;
/** A log grows in steps of this size, so each has half a step of unused space on average. */
const logStepBytes = 1 << 20;

export function recordedSpans(cluster: ClusterSettings): HistorySpan[] {
  if (cluster.snapshot !== undefined) return [];
  const tree = path.join(recorderFolder(cluster), 'tree');
  const spans = readSpans(tree);
  if (spans.length > 0) return spans;
  // The recorder describes a folder of an earlier release when it starts, but it needs a member for that.
  const history = recordedHistoryOf(cluster).recorder;
  const { end } = history;
  if (end === null || history.periods('watch').length > 0) return [];
  const last = { zxid: end.zxid, atMs: end.knownMs, znodes: null };
  return [spanOfNewestSnapshot(currentSpanFolder(tree), last, end.offsetMs) ?? []].flat();
}

export function newestZxidOf(cluster: ClusterSettings, spans: readonly HistorySpan[]): bigint {
  const { newestZxid, setBack } = lineageOf(cluster.id);
  const reported = clusterProber(cluster)
    .list()
    .map(({ reading }) => reading?.zxid);
  const others = [setBack?.from, ...reported].map((text) => parseZxid(text ?? '') ?? 0n);
  return [...spans.map(({ end }) => end.zxid), ...others].reduce(
    (max, one) => (one > max ? one : max),
    newestZxid,
  );
}

export function serverIdsOf(cluster: ClusterSettings): string[] | null {
  const config = lastEnsembleConfig(cluster) ?? parseEnsembleConfig(lineageOf(cluster.id).lastConfig ?? '');
  return config?.servers.map(({ id }) => id) ?? null;
}

function diskOf(spans: readonly HistorySpan[]): RecoverySpan['disk'] {
  const snapshots = spans.flatMap(({ folder }) => spanFiles(folder, 'snapshot'));
  const logs = spans.flatMap(({ folder }) => spanFiles(folder, 'log'));
  const spanMs = spans.reduce((sum, { bases, end }) => sum + end.atMs - bases[0]!.atMs, 0);
  const loggedBytes = Math.max(bytesOfFiles(logs) - (logs.length * logStepBytes) / 2, 0);
  return {
    bytes: bytesOfFiles([...snapshots, ...logs]),
    snapshotBytes: snapshots.at(-1)?.bytes ?? 0,
    logBytesPerHour: spanMs < estimateAfterMs ? null : Math.round((loggedBytes * hourMs) / spanMs),
  };
}

const pointOf = ({ zxid, atMs }: SpanPoint) => ({ at: atMs, zxid: formatZxid(zxid) });

export function recoverySpanOf(cluster: ClusterSettings): RecoverySpan {
  const spans = recordedSpans(cluster);
  const recorder = clusterRecorder(cluster);
  const permissions = currentPermissions(cluster.id);
  const isSnapshot = cluster.snapshot !== undefined;
  const seesFolders = permissions.hasAll('backups') && !isSnapshot;
  const mayDownload = permissions.hasAll('backups') && permissions.hasAll('reveal');
  return {
    recorder: recorder.state,
    source: isSnapshot ? 'snapshot' : recorder.isWatching ? 'watch' : 'leader',
    spans: spans.map(({ bases, end, ending, folder }) => ({
      from: pointOf(bases[0]!),
      to: pointOf(end),
      znodes: cluster.chroot === '' ? end.znodes : null,
      ending: ending === 'mismatch' ? 'gap' : ending,
      folder: seesFolders ? folder : null,
    })),
    folder: seesFolders ? recorderFolder(cluster) : null,
    refusal: cluster.chroot !== '' ? 'chroot' : mayDownload ? null : 'permission',
    serverIds: serverIdsOf(cluster),
    newestZxid: formatZxid(newestZxidOf(cluster, spans)),
    retention: {
      ...retentionOf(cluster),
      isConfigured: cluster.history.restore !== null,
      ...(recorderAllowance(cluster.id).restore.isLimiting && { isLimitedByBudget: true }),
    },
    disk: diskOf(spans),
  };
}

export function setRetention(cluster: ClusterSettings, retention: RestoreRetention): RecoverySpan {
  if (cluster.history.restore !== null)
    throw new ApiError(
      'BAD_REQUEST',
      `The retention of ${cluster.id} is set by history.restore in the console's configuration file. Change it there.`,
    );
  chooseRetention(cluster, retention);
  clusterRecorder(cluster).applyRetention();
  return recoverySpanOf(cluster);
}
