import type { Viewer } from '@/lib/access/viewer';
import { problemKey } from '@/lib/api/problem-ranking';
import type { Problem } from '@/lib/api/problems';
import type { TimelineEntry } from '@/lib/api/timeline';
import { problemWithin } from '../diagnosis/shown-problems';
import { withBurstsCut } from '../periods/bursts';
import { periodGapMaxMs, type Period } from '../periods/periods';
import { hasOwnSubject } from '../periods/phases';

/** Turns the stored periods of problems into entries of the timeline. Pure. */

/** A period has its worst values. While it lasts, it shows the severity of the Overview, and a subject also its words. */
const shownOf = (stored: Problem, current: Problem | undefined): Problem =>
  current === undefined ? stored : hasOwnSubject(current) ? current : { ...stored, tone: current.tone };

/** `periods` must be newest first. `current` is what the viewer sees on Alerts. */
export function problemEntriesOf(
  periods: readonly Period[],
  current: readonly Problem[],
  viewer: Viewer,
  now: number,
): TimelineEntry[] {
  const unmatched = new Map(current.map((problem) => [problemKey(problem), problem]));
  const visible = periods.flatMap(({ problem: stored, began, seen, ended, isEndUnknown = false }) => {
    const key = problemKey(stored);
    const present = unmatched.get(key);
    unmatched.delete(key);
    const problem = problemWithin(stored, viewer);
    if (problem === null) return [];
    // A problem that was ongoing when the console stopped has no recorded end.
    const lasts = ended === null && now - seen <= periodGapMaxMs;
    if (lasts) return { problem: shownOf(problem, present), began, until: null, lasts };
    const isUnchecked = present?.unchecked !== undefined && began >= present.since;
    const isOpen = isEndUnknown || ended === null || isUnchecked;
    return { problem, began, until: ended ?? seen, lasts, ...(isOpen && { isEndUnknown: true }) };
  });
  return withBurstsCut(visible).map(({ began, ...entry }) => ({ kind: 'problem', at: began, ...entry }));
}
