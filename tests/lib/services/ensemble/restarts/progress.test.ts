import { expect, test } from 'vitest';
import type { Attempt, Plan, RestartStep } from '@/lib/services/ensemble/restarts/plan';
import { progressOf } from '@/lib/services/ensemble/restarts/progress';

const attempt = { beganAt: 1 } as Attempt;
const step = (member: string, more: Partial<RestartStep> = {}): RestartStep => ({
  member,
  role: 'follower',
  command: 'restart --password secret',
  output: 'secret',
  attempt: null,
  doneAt: null,
  ...more,
});
const planOf = (steps: RestartStep[], state: Plan['state'] = 'running') =>
  ({ by: 'sam', startedAt: 1, state, steps }) as Plan;

test('the progress names the current step, and contains no command or output', () => {
  const plan = planOf([
    step('a', { attempt, doneAt: 2 }),
    step('b', { attempt }),
    step('c', { role: 'leader' }),
  ]);
  const progress = { startedAt: 1, done: ['a'], steps: 3, member: 'b', role: 'follower', isStepOpen: true };
  expect(progressOf(plan, true)).toEqual({ ...progress, by: 'sam' });
  expect(progressOf(plan, false)).toEqual({ ...progress, by: null });
});

test('a member is not expected to be down before its step, or after the plan has stopped', () => {
  expect(progressOf(planOf([step('a')]), true)).toMatchObject({ member: 'a', isStepOpen: false });
  expect(progressOf(planOf([step('a', { attempt })], 'stopped'), true)).toBeNull();
  expect(progressOf(undefined, true)).toBeNull();
});
