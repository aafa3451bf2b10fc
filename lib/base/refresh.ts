/** Whether pages poll at their own interval, or are paused. */
export type RefreshChoice = 'auto' | 'off';

/** Returns the refresh interval in milliseconds, or false for none. */
export function refreshEvery(choice: RefreshChoice, ownMs: number): number | false {
  return choice === 'auto' && ownMs;
}
