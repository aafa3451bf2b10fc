import type { ProblemOf } from '@/lib/api/problems';
import { growthOf, sustainedCondition } from '@/lib/services/core/probes/readings/intervals';
import type { ProblemDetector } from '../../facts/facts';
import { filesNearLimit } from './hypotheses';

/** Finds members that have too many open files or notifications. Pure. */

type Kind = 'filesNearLimit' | 'watchStorm';

const notificationsPerSecond = 2_000;

export const overloadProblems: ProblemDetector<Kind> = ({ trails }) =>
  trails.flatMap(({ name, readings }): ProblemOf<Kind>[] => {
    const out: ProblemOf<Kind>[] = [];
    const last = readings.at(-1);
    if (last === undefined) return out;
    // A member that has used up its files accepts no more connections, so its last report remains the evidence.
    const isStuck = last.silence === 'hangs' || last.silence === 'unreachable';
    const files = isStuck || last.openFiles !== null ? filesNearLimit({ name, readings }) : null;
    if (files !== null)
      out.push({
        kind: 'filesNearLimit',
        tone: 'danger',
        member: name,
        since: files.at,
        isCertain: true,
        value: files.values.open,
        against: files.values.max,
        ...(isStuck && { words: { earlier: 'yes' } }),
      });
    const rates = growthOf(readings, 'notifications').map(({ from, to, value }) => ({
      from,
      to,
      value: (value * 1_000) / Math.max(1, to - from),
    }));
    const storm = sustainedCondition(rates, (value) => value >= notificationsPerSecond, last.at);
    if (storm !== null)
      out.push({
        kind: 'watchStorm',
        tone: 'warn',
        member: name,
        since: storm.since,
        isCertain: true,
        value: storm.value,
        against: null,
      });
    return out;
  });
