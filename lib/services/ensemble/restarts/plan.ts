import type { RestartOptions, RestartView, RestartMethodName } from '@/lib/api/restarts';
import type { ProcessMark } from './process-mark';
import type { Reason } from './reasons';

/** What `conf` reports, with the server lines. */
export type Settings = Readonly<Record<string, string>>;

/** One attempt to restart a member. It is saved before the command runs. */
export interface Attempt {
  readonly beganAt: number;
  readonly before: ProcessMark;
  readonly version: string | null;
  /** Null if the member does not report them. */
  readonly settings: Settings | null;
  readonly latencyMs: number;
  /** The id of its history entry. */
  readonly change: number;
  /** Until then the command may still take effect. */
  actsUntil: number;
  /** Its port refused a connection during the attempt. */
  wasGone: boolean;
  isRestarted: boolean;
}

export interface RestartStep {
  readonly member: string;
  role: RestartView['steps'][number]['role'];
  command: string | null;
  output: string;
  attempt: Attempt | null;
  doneAt: number | null;
}

export interface Plan {
  readonly id: string;
  readonly by: string | null;
  readonly startedAt: number;
  way: RestartMethodName;
  options: Required<RestartOptions>;
  state: RestartView['state'];
  isClosed: boolean;
  endedAt: number | null;
  /** Finished steps come first. */
  readonly steps: RestartStep[];
  /** What the running plan is waiting for, or why it stopped. */
  reason: Reason | null;
}

export type OpenStep = RestartStep & { readonly attempt: Attempt };

export const nextStep = ({ steps }: Plan): RestartStep | undefined =>
  steps.find(({ doneAt }) => doneAt === null);

/** Returns the step that has started but not finished. There is at most one. */
export const openStep = ({ steps }: Plan): OpenStep | undefined =>
  steps.find((step): step is OpenStep => step.attempt !== null && step.doneAt === null);
