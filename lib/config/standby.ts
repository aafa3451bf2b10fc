import type { Standby } from '@/lib/api/archive';
import { Listeners } from '@/lib/base/store';
import { consoleHost } from './host';
import { singleton } from './singleton';

/**
 * A console on standby was replaced by another one, or runs as a rehearsal. It changes nothing, and runs no schedule.
 * lib/services/bulk/archive/succession.ts decides this. A replaced console still records and alerts, because its
 * successor may be gone.
 */

interface StandbyState {
  reason: Standby | null;
  /** Set during the first check after the start, for which changes and schedules wait briefly. */
  firstCheck: Promise<void> | null;
  /** Called when the console goes on standby, or leaves it. */
  readonly listeners: Listeners;
}

export const standbyState = singleton<StandbyState>('standby', () => ({
  reason: null,
  firstCheck: null,
  listeners: new Listeners(),
}));

export const isOnStandby = (): boolean => standbyState().reason !== null;

/** A rehearsal also records and sends nothing. */
export const isRehearsal = (): boolean => consoleHost().settings.isRehearsal === true;

/** Whether schedules and other background writes may run. */
export const isActive = (): boolean => !isOnStandby() && standbyState().firstCheck === null;
