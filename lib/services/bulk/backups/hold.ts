import 'server-only';
import { succession } from '../archive/succession';

/**
 * After a restore or a takeover, retention waits for a person. The schedule is as old as the data, and the other console
 * may have kept more backups.
 */

/** `hasForeignFiles` matters only for a console that 0.7.0 restored, which has applied retention to its own files since. */
export function isRetentionHeld(schedule: string, hasForeignFiles: boolean): boolean {
  const { confirmedSchedules, holdsOwnBackups } = succession().state;
  return confirmedSchedules?.includes(schedule) === false && (holdsOwnBackups || hasForeignFiles);
}

/** Retention applies from the schedule's next backup on. */
export function confirmRetention(schedule: string): void {
  const { confirmedSchedules } = succession().state;
  if (confirmedSchedules?.includes(schedule) === false)
    succession().update({ confirmedSchedules: [...confirmedSchedules, schedule] });
}
