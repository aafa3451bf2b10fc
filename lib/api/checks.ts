import { z } from 'zod';
import {
  checkNameMax,
  checkPathError,
  parseAge,
  parseCount,
  parseValuePath,
  parseSameAs,
} from './check-grammar';
import { epochMs } from './common';

/** /checks, and a cluster's `checks` in the configuration: user-defined assertions about znodes. */

/** Per cluster. Configured checks and checks created on the page are counted separately. */
export const checksMax = 100;

const text = z.string().max(4_096);
const scalar = z
  .number()
  .or(z.boolean())
  .or(text)
  .nullable()
  .refine((value) => typeof value !== 'number' || Math.abs(value) <= Number.MAX_SAFE_INTEGER, {
    error: 'has too many digits for a number: write it in quotes',
  });
const hasAny = (fields: object): boolean => Object.values(fields).some((field) => field !== undefined);

const value = z
  .strictObject({
    json: text
      .trim()
      .refine((path) => parseValuePath(path) !== null, {
        error: 'must be a path such as $.state or $.hosts[0]',
      })
      .optional(),
    is: scalar.optional(),
    isNot: scalar.optional(),
    contains: text.min(1).optional(),
  })
  .refine(hasAny, { error: 'must have json, is, isNot or contains' });
export type ExpectedValue = z.infer<typeof value>;

const everyoneCan = z
  .enum(['read', 'nothing'], { error: 'must be read or nothing' })
  .describe('The most that ACLs may let everyone do, at the znode and at all znodes below it');
export type EveryoneCan = z.infer<typeof everyoneCan>;

const countError = { error: "must be a number such as 3, '>=3' or 2..5" };
const ageError = { error: 'must be a time such as 90s, 5m, 2h or 1d' };

const expectation = z
  .strictObject({
    /** YAML reads a bare `exists` as null. */
    exists: z.preprocess((given) => (given === null ? true : given), z.boolean()).optional(),
    children: z
      .int()
      .or(text)
      .refine((count) => parseCount(String(count)) !== null, countError)
      .optional(),
    value: z.preprocess((given) => (typeof given === 'object' ? given : { is: given }), value).optional(),
    ageBelow: text.refine((age) => parseAge(age) !== null, ageError).optional(),
    sameAs: text.optional(),
    everyoneCan: everyoneCan.optional(),
  })
  .refine(hasAny, { error: 'must have exists, children, value, ageBelow, sameAs or everyoneCan' })
  .refine(({ exists, ...more }) => exists !== false || !hasAny(more), {
    error: 'cannot combine exists: false with other conditions',
  });

export const check = z
  .strictObject({
    name: z
      .string()
      .trim()
      .min(1)
      .max(checkNameMax)
      .regex(/^[^\r\n]*$/, { error: 'must be one line' }),
    path: text.superRefine((path, context) => {
      const fault = checkPathError(path);
      if (fault !== null)
        context.addIssue({ code: 'custom', message: `is not a valid path: ${fault}`, input: path });
    }),
    expect: expectation,
    severity: z.enum(['note', 'warn', 'danger']).default('warn'),
  })
  .superRefine(({ path, expect: { sameAs } }, context) => {
    if (sameAs === undefined || parseSameAs(sameAs, path) !== null) return;
    const message = 'must be cluster:path such as staging:/app, with no * or as many as path has';
    context.addIssue({ code: 'custom', path: ['expect', 'sameAs'], message, input: sameAs });
  });
export type Check = z.infer<typeof check>;

/** The response of POST /checks/preview. */
export const checkResult = z.object({
  /** `unread`: no znode fails, but some could not be read. */
  state: z.enum(['passing', 'failing', 'unread']),
  at: epochMs,
  /** The number of znodes that match the path, that fail, and that could not be read. */
  total: z.int(),
  wrong: z.int(),
  unread: z.int(),
  /** The first failing or unreadable znodes, in the language of the request. */
  findings: z.array(z.object({ path: z.string(), text: z.string() })),
  /** The number of requests that the check needed. */
  reads: z.int(),
});
export type CheckResult = z.infer<typeof checkResult>;

export const checkView = z.object({
  id: z.string(),
  check,
  /** The check comes from the configuration file, and is read-only on the page. */
  isConfigured: z.boolean(),
  /** Null before the first run. */
  result: checkResult.nullable(),
  /** When the check stopped passing. */
  since: epochMs.nullable(),
});
export type CheckView = z.infer<typeof checkView>;

export const checksResponse = z.object({
  checks: z.array(checkView),
  everyMs: z.number(),
  /** The last round could not reach the cluster. */
  isStale: z.boolean(),
  /** An alert target is configured for this cluster. */
  sendsAlerts: z.boolean(),
});
export type ChecksResponse = z.infer<typeof checksResponse>;
