import { z } from 'zod';
import { epochMs } from './common';
import { returnSecondsMax } from './limits';

/** /restarts: rolling restarts. A request never carries a command. Texts are in the language of the request. */

export const returnSeconds = z.int().min(1).max(returnSecondsMax);

/** POST /restarts starts one. POST /restarts/:id continues a stopped one, and keeps the options that it does not name. */
export const restartOptions = z.strictObject({
  /** The version that members must run afterwards; null for the one that each had. */
  version: z.string().trim().min(1).max(100).nullable().optional(),
  /** Whether members may return with other settings. */
  newSettings: z.boolean().optional(),
  returnSeconds: returnSeconds.optional(),
});
export type RestartOptions = z.infer<typeof restartOptions>;

export const restartStarted = z.object({ id: z.string() });

const restartWay = z.enum(['ssh', 'console', 'webhook', 'bundled', 'person']);
export type RestartWay = z.infer<typeof restartWay>;

const plannedStep = z.object({
  member: z.string(),
  role: z.enum(['observer', 'follower', 'leader']),
  /** As a shell would take it; null where no command restarts the member. */
  command: z.string().nullable(),
});

export const restartView = z.object({
  id: z.string(),
  state: z.enum(['running', 'stopped', 'done']),
  /** Somebody ended the stopped plan. It cannot continue, and is no problem any more. */
  isClosed: z.boolean(),
  way: restartWay,
  options: restartOptions.required(),
  by: z.string().nullable(),
  startedAt: epochMs,
  endedAt: epochMs.nullable(),
  /** The step under way or next, counted from 1; null when all are done. */
  step: z.object({ number: z.int(), member: z.string() }).nullable(),
  steps: z.array(
    plannedStep.extend({
      /** `restarting` until a new process serves, then `checking`. */
      state: z.enum(['waiting', 'restarting', 'checking', 'done']),
      beganAt: epochMs.nullable(),
      doneAt: epochMs.nullable(),
      /** The end of what the command printed. */
      output: z.string(),
    }),
  ),
  /** What a running plan waits for. */
  waitsFor: z.string().nullable(),
  /** Why it stopped, and what to look at. */
  why: z.string().nullable(),
  /** The same as one word, for programs. */
  cause: z.string().nullable(),
});
export type RestartView = z.infer<typeof restartView>;

/** GET /restarts: the newest first. */
export const restartsResponse = z.object({ restarts: z.array(restartView) });
export type RestartsResponse = z.infer<typeof restartsResponse>;

/** GET /restarts/plan: what a start would do now. */
export const restartPreview = z.object({
  way: restartWay,
  returnSeconds: z.int(),
  steps: z.array(plannedStep),
  /** Why it would restart nothing. */
  refusal: z.string().nullable(),
  /** What the plan leaves out or cannot check. */
  notes: z.array(z.string()),
});
export type RestartPreview = z.infer<typeof restartPreview>;
