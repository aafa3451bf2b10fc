import { clockOf, zoneOffsetMs, type Zone } from './format';

/** Formats a time for a date-time input. The input has no time zone, so its text is in the console's display zone. */

export function fieldText(at: number, zone: Zone): string {
  return clockOf(zone)(at).replace(' ', 'T');
}

/** Returns null for invalid text. For an hour that is skipped or repeated by daylight saving, returns a nearby time. */
export function fieldTime(text: string, zone: Zone): number | null {
  const asUtc = Date.parse(`${text}Z`);
  if (Number.isNaN(asUtc)) return null;
  const guess = asUtc - zoneOffsetMs(asUtc, zone);
  return asUtc - zoneOffsetMs(guess, zone);
}
