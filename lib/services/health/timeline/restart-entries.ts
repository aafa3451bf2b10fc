import type { TimelineEntry } from '@/lib/api/timeline';
import type { Plan, RestartStep } from '@/lib/services/ensemble/restarts/plan';

/** Adds one entry for each rolling restart, and marks the entries that it caused. Pure. */

/** Events come from probes, and their times are not exact. */
const slackMs = 3_000;
/** The console's session needs a few attempts to find another member. */
const reconnectMs = 15_000;

function isCausedBy(entry: TimelineEntry, step: RestartStep, plan: Plan, now: number): boolean {
  const { member, role, attempt, doneAt } = step;
  if (attempt === null) return false;
  if (entry.kind === 'change') return entry.change.id === attempt.change;
  // A step that did not finish is an incident, and its entries stay visible.
  if (doneAt === null && plan.state !== 'running') return false;
  const { at, until, lasts } = entry;
  const stepEnd = doneAt ?? now;
  const end = lasts ? now : (until ?? at);
  if (at < attempt.beganAt - slackMs || at > stepEnd) return false;
  switch (entry.kind) {
    case 'member':
      return entry.member === member && end <= stepEnd + slackMs;
    case 'leader':
    case 'election':
      return role === 'leader';
    case 'console':
      return end <= stepEnd + reconnectMs;
    default:
      return false;
  }
}

function entryOf({ id, state, by, startedAt, endedAt, steps }: Plan, showsAuthor: boolean): TimelineEntry {
  const done = steps.filter(({ doneAt }) => doneAt !== null).length;
  const restart = { id, state, by: showsAuthor ? by : null, done, total: steps.length };
  return { kind: 'restart', at: startedAt, until: endedAt, lasts: state === 'running', restart };
}

export function withRestarts(
  entries: readonly TimelineEntry[],
  plans: readonly Plan[],
  { now, showsAuthor }: { readonly now: number; readonly showsAuthor: boolean },
): TimelineEntry[] {
  const marked = entries.map((entry) => {
    const cause = plans.find((plan) => plan.steps.some((step) => isCausedBy(entry, step, plan, now)));
    return cause === undefined ? entry : { ...entry, partOf: cause.id };
  });
  return [...marked, ...plans.map((plan) => entryOf(plan, showsAuthor))];
}
