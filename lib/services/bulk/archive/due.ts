import type { ArchiveState } from '@/lib/archive/state';
import { minuteMs } from '@/lib/base/duration';
import type { BackupCalendar } from '@/lib/config/backup-calendar';

/** Decides when the next archive is due. Pure. */

/**
 * A restore would revive a removed user or token, so a removal is archived at once. Additions follow within five minutes,
 * unless `when` is `manually`. Changes to a stopped console are archived at its next start.
 */
export type AccountsChange = 'none' | 'added' | 'removed';

const addedAfterMs = 5 * minuteMs;
const retryMaxMs = 30 * minuteMs;

export interface ArchiveFailure {
  readonly since: number;
  readonly at: number;
  readonly count: number;
  readonly message: string;
}

export interface ArchiveSituation {
  readonly now: number;
  readonly location: string;
  readonly keyId: string;
  readonly accounts: AccountsChange;
  readonly failure: ArchiveFailure | null;
}

/** Returns null if no archive is planned. Times in the future come from a wrong clock, and are not trusted. */
export function archiveDueAt(
  times: Pick<BackupCalendar, 'after'>,
  last: ArchiveState['last'],
  seen: ArchiveSituation,
): number | null {
  const { now, location, keyId, accounts, failure } = seen;
  const pauseMaxMs = accounts === 'removed' && last !== null ? minuteMs : retryMaxMs;
  if (failure !== null)
    return failure.at > now ? now : failure.at + Math.min(pauseMaxMs, minuteMs * 2 ** (failure.count - 1));
  if (last?.location !== location || last.keyId !== keyId || last.at > now || accounts === 'removed')
    return now;
  const planned = times.after(last.at);
  return planned === null || accounts === 'none' ? planned : Math.min(planned, last.at + addedAfterMs);
}
