/** Covers clock skew and probe duration. */
const slackMs = 2_000;

/** Whether a member restarted between two readings. Its new uptime may already exceed the old one. */
export function isRestart(uptimeBeforeMs: number, uptimeAfterMs: number, elapsedMs: number): boolean {
  return uptimeAfterMs < Math.max(uptimeBeforeMs, elapsedMs - slackMs);
}
