/** For clocks, and the time that a probe takes. */
const slackMs = 2_000;

/** Whether a member began anew between two readings, as its uptimes tell: it may already run longer than before. */
export function isRestart(uptimeBeforeMs: number, uptimeAfterMs: number, elapsedMs: number): boolean {
  return uptimeAfterMs < Math.max(uptimeBeforeMs, elapsedMs - slackMs);
}
