import { openStep } from '@/lib/services/ensemble/restarts/plan';
import { serves } from '@/lib/services/ensemble/restarts/readiness';
import type { ProblemDetector } from '../../facts/facts';

/**
 * A rolling restart that stopped is a problem until somebody continues or ends it. Everybody sees problems, so this one leaves out the
 * reason, which may quote a command's output. Pure.
 */
export const stoppedRestart: ProblemDetector<'restartStopped'> = ({ restart: plan, rows }) => {
  if (plan?.state !== 'stopped' || plan.isClosed) return [];
  const open = rows.find(({ name }) => name === openStep(plan)?.member);
  const missing = open?.reading && !serves(open.reading) && open.reading.silence !== 'hop' ? open.name : null;
  return [
    {
      kind: 'restartStopped',
      // A member that stays away becomes critical as a problem of its own.
      tone: missing === null && plan.reason?.cause === 'asked' ? 'note' : 'warn',
      member: null,
      since: plan.endedAt ?? plan.startedAt,
      value: plan.steps.filter(({ doneAt }) => doneAt !== null).length,
      against: plan.steps.length,
      isCertain: true,
      words: { missing: missing ?? 'no' },
    },
  ];
};
