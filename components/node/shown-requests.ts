import type { JobView } from '@/lib/api/jobs';
import { dayMs } from '@/lib/base/duration';

export type RequestState = 'waiting' | 'approved' | 'notApplied' | 'refused' | 'emergency';

type Request = Pick<JobView, 'state' | 'approval' | 'faultCount'>;

const waitingShownMax = 3;

export function requestStateOf({ state, approval, faultCount }: Request): RequestState {
  const how = approval?.decided?.how;
  if (how === undefined) return 'waiting';
  if (how === 'refused') return how;
  const isApplied = faultCount === 0 && (state === 'done' || state === 'running' || state === 'planned');
  return isApplied ? how : 'notApplied';
}

/** Returns the waiting requests or, if there are none, the latest decision of the last day. */
export function shownRequests<Job extends Request>(jobs: readonly Job[], now: number): readonly Job[] {
  const waiting = jobs.filter(({ state }) => state === 'waiting');
  if (waiting.length > 0) return waiting.slice(0, waitingShownMax);
  const decidedAt = (job: Job): number => job.approval?.decided?.at ?? -Infinity;
  return jobs
    .filter((job) => now - decidedAt(job) < dayMs)
    .sort((one, other) => decidedAt(other) - decidedAt(one))
    .slice(0, 1);
}
