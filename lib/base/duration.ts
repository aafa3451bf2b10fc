export const secondMs = 1_000;
export const minuteMs = 60 * secondMs;
export const hourMs = 60 * minuteMs;
export const dayMs = 24 * hourMs;

const unitMs = { ms: 1, s: secondMs, m: minuteMs, h: hourMs, d: dayMs, w: 7 * dayMs, y: 365 * dayMs };

/**
 * Parses a duration such as `90s`, `1.5h`, `1h 30m` or `-1s` into milliseconds. Returns null if the text has another form, or a unit
 * that is not among `units`.
 */
export function parseDuration(text: string, units: readonly (keyof typeof unitMs)[]): number | null {
  const terms = text.trim().toLowerCase().replace(/^[+-]/, '');
  let totalMs = 0;
  let length = 0;
  for (const [term, count, name] of terms.matchAll(/(\d{1,15}(?:\.\d{1,3})?)\s*([a-z]+)\s*/gy)) {
    const unit = units.find((one) => one === name);
    if (unit === undefined) return null;
    totalMs += Number(count) * unitMs[unit];
    length += term.length;
  }
  if (length === 0 || length < terms.length) return null;
  return Math.round(text.trimStart().startsWith('-') ? 0 - totalMs : totalMs);
}
