import type { Standby } from '@/lib/api/archive';
import { Listeners } from '@/lib/base/store';
import { singleton } from './singleton';

/**
 * A console on standby was replaced by another one, or runs as a rehearsal. It shows its clusters, but changes nothing,
 * runs no schedule and sends nothing. lib/services/bulk/archive/succession.ts decides this.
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

/** Whether background work may act on anything outside the console. */
export const isActive = (): boolean => !isOnStandby() && standbyState().firstCheck === null;
