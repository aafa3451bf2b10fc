import { z } from 'zod';
import { restartView } from '@/lib/api/restarts';
import type { Plan } from './plan';

const figure = z.number().nullable();
const text = z.string().nullable();
const words = z.looseObject({ en: z.string(), zh: z.string() });

const attempt = z.looseObject({
  beganAt: z.number(),
  before: z.looseObject({
    began: z.looseObject({ earliest: z.number(), latest: z.number() }).nullable(),
    packets: figure,
    joins: figure,
    counters: z.array(figure),
  }),
  version: text,
  settings: z.record(z.string(), z.string()).nullable(),
  latencyMs: z.number(),
  change: z.number(),
  actsUntil: z.number(),
  wasGone: z.boolean(),
  isRestarted: z.boolean(),
});

const { way, state, steps } = restartView.shape;

/** The JSON of a rolling restart in the database. */
export const storedPlan: z.ZodType<Plan> = z.looseObject({
  id: z.string(),
  by: text,
  startedAt: z.number(),
  way,
  options: z.looseObject({ version: text, newSettings: z.boolean(), returnSeconds: z.number() }),
  state,
  isClosed: z.boolean(),
  endedAt: figure,
  steps: z.array(
    z.looseObject({
      member: z.string(),
      role: steps.element.shape.role,
      command: text,
      output: z.string(),
      attempt: attempt.nullable(),
      doneAt: figure,
    }),
  ),
  reason: z.looseObject({ cause: z.string(), is: words, next: words }).nullable(),
});
