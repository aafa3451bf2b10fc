import type { ProblemOf } from '@/lib/api/problems';
import { visibleName } from '@/lib/base/visible-name';
import type { ProblemDetector } from '../../facts/facts';
import { observedMinMs, stillAddsMs, type QueueUse } from '../../analysis/queue-uses';

/** Finds queues of persistent sequential znodes that have producers but no consumers. Pure. */

const waitMinMs = 60_000;
/** Many jobs take minutes, and some programs consume their queue on a schedule. */
const warnsAfterMs = 600_000;

const isStuck = (
  { isEmptied, oldestSince, firstAt, at, added, addedFirst, addedAt }: QueueUse,
  now: number,
) =>
  !isEmptied &&
  added > addedFirst &&
  at - firstAt >= observedMinMs &&
  now - oldestSince >= waitMinMs &&
  now - addedAt < stillAddsMs;

export const stuckQueues: ProblemDetector<'stuckQueue'> = ({ queues, now }) => {
  const stuck = queues.filter((use) => isStuck(use, now)).sort((left, right) => right.entries - left.entries);
  const [worst] = stuck;
  if (worst === undefined) return [];
  const { path, oldestSince, entries, added, addedFirst, at, firstAt } = worst;
  const perMinute = ((added - addedFirst) * 60_000) / (at - firstAt);
  const problem: ProblemOf<'stuckQueue'> = {
    kind: 'stuckQueue',
    tone: now - oldestSince >= warnsAfterMs ? 'warn' : 'note',
    member: null,
    since: oldestSince,
    value: entries,
    against: Math.max(1, Math.round(perMinute)),
    isCertain: true,
    words: { path: visibleName(path), others: stuck.length > 1 ? String(stuck.length - 1) : 'no' },
    origin: { place: { path, count: entries, watches: null }, client: null },
  };
  return [problem];
};
