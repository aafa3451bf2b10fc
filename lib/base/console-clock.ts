/**
 * Estimates the console's clock from the Date header of its responses. Timestamps come from that clock, so a browser
 * with a wrong clock would otherwise show wrong ages.
 */

/** Smaller offsets are ignored, because the Date header has whole seconds and the response takes time to arrive. */
const toleratedMs = 3_000;
const halfSecondMs = 500;
let offsetMs = 0;

/** Updates the offset from a response that arrived at `now` (browser time). Ignores a missing or invalid header. */
export function noteConsoleTime(header: string | null, now: number): void {
  const at = Date.parse(header ?? '');
  if (Number.isNaN(at)) return;
  const difference = at + halfSecondMs - now;
  offsetMs = Math.abs(difference) < toleratedMs ? 0 : difference;
}

/** Converts browser time to console time, in epoch milliseconds. */
export function consoleTime(now: number): number {
  return now + offsetMs;
}
