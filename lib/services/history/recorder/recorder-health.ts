import 'server-only';
import { clock } from '@/lib/config/clock';
import { consoleHost } from '@/lib/config/host';
import type { ClusterSettings } from '@/lib/config/settings';
import { fullDisk } from '@/lib/services/core/disk/disk-state';
import { isClusterOut } from '@/lib/services/core/probes/quorum/quorum-now';
import { Interruptions, type RecorderInterruption } from './interruptions';
import { clusterRecorder } from './recorder';

/** Returns why a recorder that is turned on does not record. A cluster without a quorum has no changes to miss. */
export function recorderInterruption(cluster: ClusterSettings): RecorderInterruption | null {
  const recorder = clusterRecorder.made(cluster.id);
  if (recorder === undefined || recorder.state === 'off') return null;
  if (isClusterOut(cluster)) recorder.interruptions.reset();
  // The full disk is the problem, and the recorder gets time to resume after it.
  if (fullDisk() !== null) {
    recorder.interruptions = new Interruptions();
    return null;
  }
  return recorder.interruptions.read(clock.now(), recorder.reading);
}

/** Starts the recorders that an error has ended. A pause that protects the leader is stored, so it still applies. */
export function resumeRecorders(): void {
  for (const { id } of consoleHost().settings.clusters) {
    const recorder = clusterRecorder.made(id);
    if (recorder?.state === 'failed' && recorder.reading.fault === 'ended') recorder.scheduleCheck(0);
  }
}
