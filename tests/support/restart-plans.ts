import type { Plan, RestartStep } from '@/lib/services/ensemble/restarts/plan';

/** Rolling restarts as the diagnosis and the timeline read them. */

export function stepOf(
  member: string,
  role: RestartStep['role'],
  beganAt: number,
  doneAt: number | null = null,
): RestartStep {
  const attempt = {
    beganAt,
    before: { began: null, packets: null, joins: null, counters: [] },
    version: null,
    settings: null,
    latencyMs: 0,
    change: beganAt,
    actsUntil: 0,
    wasGone: false,
    isRestarted: false,
  };
  return { member, role, command: null, output: '', attempt, doneAt };
}

export const planWith = (steps: RestartStep[], more: Partial<Plan> = {}): Plan => ({
  id: 'plan',
  by: 'sam',
  startedAt: steps[0]?.attempt?.beganAt ?? 0,
  way: 'console',
  state: 'running',
  options: { version: null, newSettings: false, returnSeconds: 120 },
  isClosed: false,
  endedAt: null,
  steps,
  reason: null,
  ...more,
});
