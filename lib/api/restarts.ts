import { z } from 'zod';
import { epochMs } from './common';
import { returnSecondsMax } from './limits';

/** /restarts: rolling restarts. A request never carries a command. Texts are in the language of the request. */

export const returnSeconds = z.int().min(1).max(returnSecondsMax);

/** POST /restarts starts a restart. POST /restarts/:id resumes a stopped one, and keeps the options that are omitted. */
export const restartOptions = z.strictObject({
  /** The version that members must run afterwards. Null means that each keeps its version. */
  version: z.string().trim().min(1).max(100).nullable().optional(),
  /** Whether members may come back with different settings. */
  newSettings: z.boolean().optional(),
  returnSeconds: returnSeconds.optional(),
});
export type RestartOptions = z.infer<typeof restartOptions>;

export const restartStarted = z.object({ id: z.string() });

const restartMethodName = z.enum(['ssh', 'console', 'webhook', 'bundled', 'person']);
export type RestartMethodName = z.infer<typeof restartMethodName>;

const plannedStep = z.object({
  member: z.string(),
  role: z.enum(['observer', 'follower', 'leader']),
  /** Quoted for a shell. Null if the member is not restarted by a command. */
  command: z.string().nullable(),
});

export const restartView = z.object({
  id: z.string(),
  state: z.enum(['running', 'stopped', 'done']),
  /** A user closed the stopped plan. It cannot be resumed, and is no longer reported as a problem. */
  isClosed: z.boolean(),
  way: restartMethodName,
  options: restartOptions.required(),
  by: z.string().nullable(),
  startedAt: epochMs,
  endedAt: epochMs.nullable(),
  /** The current or next step, counted from 1. Null when all are done. */
  step: z.object({ number: z.int(), member: z.string() }).nullable(),
  steps: z.array(
    plannedStep.extend({
      /** `restarting` until a new process serves, then `checking`. */
      state: z.enum(['waiting', 'restarting', 'checking', 'done']),
      beganAt: epochMs.nullable(),
      doneAt: epochMs.nullable(),
      /** The tail of the command's output. */
      output: z.string(),
    }),
  ),
  waitsFor: z.string().nullable(),
  /** Why the plan stopped, and what to check. */
  why: z.string().nullable(),
  /** A machine-readable code for `why`. */
  cause: z.string().nullable(),
});
export type RestartView = z.infer<typeof restartView>;

/** A running restart, as the cluster list and the overview report it to all users. */
export const restartProgress = z.object({
  /** Null without a login, or if the caller lacks the permission `members`. */
  by: z.string().nullable(),
  startedAt: epochMs,
  /** The members that have been restarted. */
  done: z.array(z.string()),
  steps: z.int(),
  /** The member of the current step, and its role before the restart. */
  member: z.string(),
  role: plannedStep.shape.role,
  /** The step has begun, so its member may be down. False while the restart waits for a healthy ensemble. */
  isStepOpen: z.boolean(),
});
export type RestartProgress = z.infer<typeof restartProgress>;

/** GET /restarts: the newest first. */
export const restartsResponse = z.object({ restarts: z.array(restartView) });
export type RestartsResponse = z.infer<typeof restartsResponse>;

/** GET /restarts/plan: a dry run. */
export const restartPreview = z.object({
  way: restartMethodName,
  returnSeconds: z.int(),
  steps: z.array(plannedStep),
  refusal: z.string().nullable(),
  /** Things that the plan omits or cannot check. */
  notes: z.array(z.string()),
});
export type RestartPreview = z.infer<typeof restartPreview>;
