import type { TimelineEntry } from '@/lib/api/timeline';

/** An entry's position on the time axis, in percent of the axis width. */

export interface LaneExtent {
  readonly left: number;
  readonly width: number;
}

/** An ongoing entry extends to the end of the range. Every entry is clipped to the range. */
export function spanOf({ at, until, lasts }: TimelineEntry, from: number, to: number): LaneExtent {
  const fractionOf = (time: number) => (Math.min(Math.max(time, from), to) - from) / Math.max(1, to - from);
  const left = fractionOf(at) * 100;
  return { left, width: fractionOf(lasts ? to : (until ?? at)) * 100 - left };
}
