import { problemKinds } from '@/lib/api/problem-kinds';
import type { Problem } from '@/lib/api/problems';
import { minuteMs } from '@/lib/base/duration';
import type { MetricsOptions } from '@/lib/queries/metrics';

export type Period = MetricsOptions;

export interface WhatChangedProps {
  readonly cluster: string;
  readonly subject: Problem | Period;
}

export interface WhatChangedDialogProps extends WhatChangedProps {
  readonly open: boolean;
  readonly onOpenChange: (open: boolean) => void;
}

/** The period starts this long before the problem, because the console notices a problem only after it began. */
const leadMs = 10_000;
/** Only this first part of a long problem is compared, because the cause shows at the start. */
const onsetMs = 15 * minuteMs;

export function periodOf(subject: Problem | Period, now: number): Period {
  if (!('kind' in subject)) return { range: subject.range, from: subject.from, to: subject.to };
  const from = Math.round(subject.since) - leadMs;
  // If `since` is the time of a baseline sample, the problem may have begun at any time after it.
  const isOpenEnded = problemKinds[subject.kind].since === 'baseline' || now - from <= onsetMs;
  return { range: '15m', from, to: isOpenEnded ? null : from + onsetMs };
}
