import 'server-only';
import { succession } from '../archive/succession';

/**
 * After a restore or a takeover, retention waits for a person. The schedule is as old as the data, and the other console
 * may have kept more backups.
 */

export const isRetentionHeld = (schedule: string): boolean =>
  succession().state.confirmedSchedules?.includes(schedule) === false;

/** Retention applies from the schedule's next backup on. */
export function confirmRetention(schedule: string): void {
  const { confirmedSchedules } = succession().state;
  if (confirmedSchedules?.includes(schedule) === false)
    succession().update({ confirmedSchedules: [...confirmedSchedules, schedule] });
}
