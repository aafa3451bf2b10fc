import 'server-only';
import { isConnectionFault } from '@/lib/client/faults';
import { pause } from '@/lib/client/run-after';
import type { ClusterSettings } from '@/lib/config/settings';
import { clusterSession } from '@/lib/services/core/clusters/sessions';
import { recordedHistoryOf } from '@/lib/services/core/journal/recorded-history';
import { clusterProber } from '@/lib/services/core/probes/prober';
import type { RecorderProcess } from './process';
import type { HistoryScope } from './watching/history-scope';

/** Helps a recorder to catch up with the members, and waits for that. */

/** How long to wait for the recorder to catch up. It flushes within 100 ms. */
const catchUpMs = 3_000;
const pollEveryMs = 25;
/** How often members are read during a long sync. */
const writesEveryMs = 2_000;

interface Recording {
  readonly isWatching: boolean;
  readonly isInSync: boolean;
  catchUp(checked: HistoryScope): Promise<boolean>;
}

/** A new epoch has a zxid before its first transaction. */
const isFirstOfEpoch = (zxid: bigint): boolean => BigInt.asUintN(32, zxid) === 0n;

/** Returns false on timeout. */
export async function eventually(isDone: () => Promise<boolean>): Promise<boolean> {
  for (const until = performance.now() + catchUpMs; !(await isDone());) {
    if (performance.now() > until) return false;
    await pause(pollEveryMs);
  }
  return true;
}

/** Whether the recorder's own history has every change up to a transaction that the console has seen. */
export async function hasRecorded(
  cluster: ClusterSettings,
  recorder: Recording,
  zxid: bigint,
  checked: HistoryScope,
): Promise<boolean> {
  // A watch only reports transactions that change a znode, so its position cannot be compared with the zxid.
  if (recorder.isWatching) return recorder.catchUp(checked);
  const { position } = recordedHistoryOf(cluster).recorder;
  return (position ?? -1n) >= zxid || (recorder.isInSync && isFirstOfEpoch(zxid));
}

/** Waits until the recorder has every change that the leader has committed. Returns false if it does not. */
export async function hasCaughtUp(cluster: ClusterSettings, recorder: Recording): Promise<boolean> {
  const client = clusterSession(cluster).use();
  try {
    await client.sync('/');
  } catch (error) {
    if (isConnectionFault(error)) return false;
    throw error;
  }
  const { lastZxid } = client;
  return eventually(() => hasRecorded(cluster, recorder, lastZxid, { stats: [] }));
}

/** The status changes every second during a sync. A long sync needs to know how much the leader queues behind it. */
export async function reportWrites(cluster: ClusterSettings, process: RecorderProcess): Promise<void> {
  const prober = clusterProber(cluster);
  // Without readings, the recorder limits the sync by time.
  await prober.refresh(writesEveryMs).catch(() => undefined);
  const readings = prober
    .list()
    .flatMap(({ reading }) => (reading?.up === true && reading.zxid !== null ? [reading] : []));
  const reading = readings.find(({ role }) => role === 'leader') ?? readings[0];
  if (reading === undefined) return;
  const bytes = reading.lastProposalBytes ?? 0;
  process.report({ zxid: reading.zxid!, proposalBytes: bytes > 0 ? bytes : null });
}
