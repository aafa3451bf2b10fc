import type { RestartProgress } from '@/lib/api/restarts';
import { nextStep, type Plan } from './plan';

/** Summarises a running plan for all users. It has no reason and no command, because they may quote secrets. */
export function progressOf(plan: Plan | undefined, showsUser: boolean): RestartProgress | null {
  const step = plan?.state === 'running' ? nextStep(plan) : undefined;
  if (plan === undefined || step === undefined) return null;
  return {
    by: showsUser ? plan.by : null,
    startedAt: plan.startedAt,
    done: plan.steps.filter(({ doneAt }) => doneAt !== null).map(({ member }) => member),
    steps: plan.steps.length,
    member: step.member,
    role: step.role,
    isStepOpen: step.attempt !== null,
  };
}
