import 'server-only';
import { ApiError } from '@/lib/api/errors';
import type { RecorderRequest, RecorderView } from '@/lib/api/recorder';
import { clock } from '@/lib/config/clock';
import { onStop } from '@/lib/config/host';
import { forEachCluster, onClusterChange } from '@/lib/config/live-settings';
import { hasEnded } from '@/lib/config/per-cluster';
import type { ClusterSettings } from '@/lib/config/settings';
import { isFrozen } from '@/lib/config/snapshot';
import { isRehearsal } from '@/lib/config/standby';
import { resetBudget } from '@/lib/data/history/budget-file';
import type { HistoryRoot } from '@/lib/data/history/reader';
import { awaitsItsRows } from '@/lib/services/core/databases/ensembles';
import { recorderFolder } from '@/lib/services/core/journal/recorded-history';
import { clusterRecorder } from './recorder';
import { choose, chosenSubtrees, isWanted } from './wanted';

/** Starts and stops recorders: as the configuration says, as an operator chooses, or for users' watches. */

/** A console that exits right after its start needs no recorder. */
const startAfterMs = 1_500;

export async function setRecorder(
  cluster: ClusterSettings,
  { on, subtrees }: RecorderRequest,
): Promise<RecorderView> {
  if (cluster.history.recorder !== null)
    throw new ApiError(
      'BAD_REQUEST',
      `Whether changes of ${cluster.id} are recorded is set in the console's configuration file; change it there.`,
    );
  const recorder = clusterRecorder(cluster);
  // New subtrees take effect at the next start.
  if (subtrees !== undefined) await recorder.stop();
  choose(cluster, on, subtrees ?? chosenSubtrees(cluster));
  if (on) startIfWanted(cluster);
  else {
    await recorder.stop();
    // This lets an operator end a pause after fixing its cause.
    if (recorder.view().state === 'off') resetBudget(recorderFolder(cluster));
    runWatchesIfOff(cluster);
  }
  return recorder.view();
}

function startIfWanted(cluster: ClusterSettings): void {
  if (!hasEnded(cluster) && isWanted(cluster)) clusterRecorder(cluster).start();
  else runWatchesIfOff(cluster);
}

/** A recorder that is wanted decides this itself once it has started. */
function runWatchesIfOff(cluster: ClusterSettings): void {
  if (
    isRehearsal() ||
    hasEnded(cluster) ||
    isFrozen(cluster) ||
    awaitsItsRows(cluster.id) ||
    isWanted(cluster)
  )
    return;
  clusterRecorder.made(cluster.id)?.steerWatches();
}

/** Makes the history cover the roots of users' watches. */
export function coverWatches(cluster: ClusterSettings, roots: readonly HistoryRoot[]): void {
  clusterRecorder(cluster).setWatched(roots);
  runWatchesIfOff(cluster);
}

/** The process gets its settings when it starts. It resumes at the last recorded zxid. */
async function restart(cluster: ClusterSettings): Promise<void> {
  await clusterRecorder.made(cluster.id)?.stopWithWatches();
  startIfWanted(cluster);
}

export function startRecorders(): void {
  const begin = (): void => {
    forEachCluster(startIfWanted);
    onClusterChange(['history', 'juteMaxBuffer', 'ssh', 'socks5'], (cluster) => void restart(cluster));
    onClusterChange(['credentials', 'sasl', 'kerberos'], ({ id }) =>
      clusterRecorder.made(id)?.renewWatcher(),
    );
  };
  onStop('work', clock.after(startAfterMs, begin));
}
