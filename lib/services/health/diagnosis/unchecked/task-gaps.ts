import 'server-only';
import { localize } from '@/lib/i18n/localize';
import { backupScheduler, endedBackups } from '@/lib/services/bulk/backups/scheduler';
import { schedulesOf } from '@/lib/services/bulk/backups/schedules';
import { failingBackups } from '@/lib/services/bulk/backups/views';
import { clusterRecorder } from '@/lib/services/history/recorder/recorder';
import { isHistoryChecked } from '../../tasks/database-checks';
import { whyTaskUnchecked } from '../../tasks/task-troubles';
import type { ReadingGap } from './reading-gap';

/** The gaps in the results of the console's background work for a cluster. */

export const taskGap: ReadingGap = ({ id }, { target = '', isSeen }) => whyTaskUnchecked(target, id, isSeen);

/** The diagnosis leaves out a failure that is about to be retried, and results that it cannot read. */
export const backupGap: ReadingGap = (cluster, { target }) => {
  if (endedBackups() === null) return localize('whyUnchecked.notYet');
  const schedule = schedulesOf(cluster).find(({ settings }) => settings.name === target);
  if (schedule === undefined) return null;
  const isOpen =
    backupScheduler().isCatchingUp(schedule) || failingBackups(cluster).some(({ name }) => name === target);
  return isOpen ? localize('whyUnchecked.backup') : null;
};

export const recorderGap: ReadingGap = ({ id }) => {
  const state = clusterRecorder.made(id)?.state ?? 'off';
  return state === 'off' || state === 'level' ? null : localize('whyUnchecked.recorder');
};

/** Only the files of a running recorder are checked, so turning it off ends the problem. */
export const historyGap: ReadingGap = (cluster) =>
  clusterRecorder.made(cluster.id)?.isWriting === true && !isHistoryChecked(cluster)
    ? localize('whyUnchecked.integrity')
    : null;
