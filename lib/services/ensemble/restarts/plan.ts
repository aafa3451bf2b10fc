import type { RestartOptions, RestartView, RestartWay } from '@/lib/api/restarts';
import type { Mark } from './process-mark';
import type { Reason } from './reasons';

/** A rolling restart as the database keeps it. */

/** What `conf` reports, with the server lines. */
export type Settings = Readonly<Record<string, string>>;

/** One try to restart a member. It is on disk before the command runs. */
export interface Attempt {
  readonly beganAt: number;
  readonly before: Mark;
  readonly version: string | null;
  /** Null where the member does not report them. */
  readonly settings: Settings | null;
  readonly latencyMs: number;
  /** Its entry in the history. */
  readonly change: number;
  /** Until then the command may still take effect. */
  actsUntil: number;
  /** Nothing listened at its port. */
  wasGone: boolean;
  isRestarted: boolean;
}

export interface Step {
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
  way: RestartWay;
  options: Required<RestartOptions>;
  state: RestartView['state'];
  isClosed: boolean;
  endedAt: number | null;
  /** Those that are done come first. */
  readonly steps: Step[];
  /** What it waits for while it runs, and why it stopped afterwards. */
  reason: Reason | null;
}

export type OpenStep = Step & { readonly attempt: Attempt };

export const nextStep = ({ steps }: Plan): Step | undefined => steps.find(({ doneAt }) => doneAt === null);

/** The step that began and is not done. There is one at most. */
export const openStep = ({ steps }: Plan): OpenStep | undefined =>
  steps.find((step): step is OpenStep => step.attempt !== null && step.doneAt === null);
