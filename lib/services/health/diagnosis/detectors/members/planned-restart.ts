import type { Problem } from '@/lib/api/problems';
import type { MemberRow } from '@/lib/services/core/probes/readings/member-row';
import { openStep, type Plan } from '@/lib/services/ensemble/restarts/plan';
import { clientHints } from '../../analysis/client-hints';
import type { Facts } from '../../facts/facts';

/**
 * Separates the effects of the console's own rolling restart from problems. An effect is expected only if it begins with a
 * step, and only for a limited time. This is part of the diagnosis, so that pages, alerts and Prometheus agree. Pure.
 */

/** A problem's `since` may be the last reading before it began. */
const readingSlackMs = 10_000;
/** Writes fail during an election, so a longer one is an outage even if it was planned. */
const electionMs = 20_000;
/** Slow answers and reconnects are counted over the last minute, so they are still found after a step. */
const settleMs = 70_000;

/**
 * Why a restart may cause a problem: the member is away, it is slow, writes also wait for the leader, the leader is
 * elected again, clients reconnect, or only some members have the new settings.
 */
export type RestartEffect = 'absence' | 'delay' | 'writeDelay' | 'election' | 'reconnects' | 'newSettings';

/** A step that is within its time, or that has finished. */
interface PlannedStep {
  readonly member: string;
  readonly wasLeader: boolean;
  readonly beganAt: number;
  readonly doneAt: number | null;
}

/** Returns the member that a running plan restarts, while it is within its allowed time. */
function memberWithinTime(plan: Plan, rows: readonly MemberRow[], now: number): string | null {
  const step = plan.state === 'running' ? openStep(plan) : undefined;
  if (step === undefined) return null;
  const { member, attempt } = step;
  // A person may take any time to stop the member. The plan then stops by itself if the member is late.
  const changedAt = plan.way === 'person' ? rows.find(({ name }) => name === member)?.since : undefined;
  const from = Math.max(attempt.beganAt, changedAt ?? 0);
  return now - from <= plan.options.returnSeconds * 1000 ? member : null;
}

function plannedSteps({ restarts, rows, now }: Facts): PlannedStep[] {
  return restarts.flatMap((plan) => {
    const restarting = memberWithinTime(plan, rows, now);
    return plan.steps.flatMap(({ member, role, attempt, doneAt }) =>
      attempt === null || (doneAt === null && member !== restarting)
        ? []
        : [{ member, wasLeader: role === 'leader', beganAt: attempt.beganAt, doneAt }],
    );
  });
}

/** Leaves out one start for each step, so that a planned start does not count as a crash. */
export function withoutPlannedStarts(facts: Facts): MemberRow[] {
  const steps = plannedSteps(facts);
  return facts.rows.map((row) => {
    const planned = steps
      .filter(({ member }) => member === row.name)
      .map(({ beganAt, doneAt }) => row.starts.find((at) => at >= beganAt && at <= (doneAt ?? Infinity)));
    return { ...row, starts: row.starts.filter((at) => !planned.includes(at)) };
  });
}

/** The `since` of reconnects reaches back only a minute, so it does not show that they began before the restart. */
function reconnectedBefore({ trails }: Facts, at: number): boolean {
  const earlier = trails.map(({ name, readings }) => ({
    name,
    readings: readings.filter((reading) => reading.at <= at),
  }));
  return clientHints(earlier, at).reconnecting.length > 0;
}

function isExpected(
  problem: Problem,
  effect: RestartEffect,
  all: readonly PlannedStep[],
  facts: Facts,
): boolean {
  const { member, since, words } = problem;
  const { now, restarts } = facts;
  const recent = all.filter(({ doneAt }) => doneAt === null || now - doneAt <= settleMs);
  const steps = recent.filter(({ beganAt }) => since >= beganAt - readingSlackMs);
  const open = steps.filter(({ doneAt }) => doneAt === null);
  switch (effect) {
    case 'absence':
      return open.some((step) => step.member === member);
    case 'delay':
      return steps.some((step) => step.member === member);
    case 'writeDelay':
      return steps.some((step) => step.member === member || step.wasLeader);
    case 'election':
      return words?.['lost'] === 'no' && now - since <= electionMs && open.some(({ wasLeader }) => wasLeader);
    case 'reconnects':
      return recent.length > 0 && !reconnectedBefore(facts, Math.min(...all.map(({ beganAt }) => beganAt)));
    case 'newSettings':
      return restarts.some(
        ({ state, options, startedAt }) => state === 'running' && options.newSettings && since >= startedAt,
      );
  }
}

/** Returns a function that checks whether a restart explains a problem. `effect` is that of the problem's kind. */
export function expectedByRestart(facts: Facts): (problem: Problem, effect?: RestartEffect) => boolean {
  const steps = plannedSteps(facts);
  return (problem, effect) => effect !== undefined && isExpected(problem, effect, steps, facts);
}
