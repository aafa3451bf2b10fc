/** The auto-refresh setting: each page's own interval, a number of seconds, or never. */

export const refreshChoices = ['auto', '10', '30', '60', 'off'] as const;
export type RefreshChoice = (typeof refreshChoices)[number];

/** Returns the refresh interval in milliseconds, or false for none. `ownMs` is the page's default. */
export function refreshEvery(choice: RefreshChoice, ownMs: number): number | false {
  if (choice === 'off') return false;
  return choice === 'auto' ? ownMs : Number(choice) * 1000;
}
