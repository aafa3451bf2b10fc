import { z } from 'zod';
import { lockoutPermissions } from './acl-change';
import { aclEntry, znodePath } from './common';
import { jobOps, jobView } from './jobs';
import { lensWarnings } from './lenses';
import { aclEntriesMax, setValuesMax } from './limits';
import { unchangedEnds } from './marked-change';
import { misreadValues } from './text-writing';

/** What a review says before a write: POST /advice for direct writes, and GET /jobs/:id/advice for a plan. */

/** It has no value, so that a page can ask while the user is still typing. */
const intendedWrite = z.object({
  op: z.enum(jobOps),
  path: znodePath,
  acl: z.array(aclEntry).max(aclEntriesMax).optional(),
});
export type IntendedWrite = z.infer<typeof intendedWrite>;
export const adviceRequest = z.object({ writes: z.array(intendedWrite).min(1).max(setValuesMax) });

const valueSummary = z.object({
  /** One for each difference. `times` counts a difference that is repeated in the value. */
  changes: z.array(
    z
      .object({
        field: z.string(),
        before: z.string(),
        after: z.string(),
        unchanged: unchangedEnds,
        times: z.int(),
      })
      .partial(),
  ),
  /** The changes that are not listed. */
  more: z.int(),
  /** A diff would show more. */
  isPartial: z.boolean(),
});
export type ValueSummary = z.infer<typeof valueSummary>;

/** The znodes in which the same words change. `value` has only the surrounding text that they share. Values that the caller may not see are left out. */
const changeGroup = z.object({
  op: z.enum(jobOps),
  paths: z.array(z.string()),
  value: valueSummary.optional(),
  acl: z.object({ before: z.array(aclEntry), after: z.array(aclEntry) }).optional(),
});
export type ChangeGroup = z.infer<typeof changeGroup>;

const syntaxProblem = z.object({
  code: z.string(),
  subject: z.string(),
  line: z.int(),
  column: z.int(),
  firstLine: z.int().optional(),
});

export const advice = z.object({
  groups: z.array(changeGroup),
  /** The values of a plan that are not in `syntax`, because they are masked or too large. */
  unchecked: z.int(),
  syntax: z.array(z.object({ path: z.string(), problem: syntaxProblem.nullable() })),
  misread: misreadValues.optional(),
  unknownFormats: misreadValues.optional(),
  applications: lensWarnings.shape.warnings,
  /** The cluster's applications are not known yet. */
  isIncomplete: z.boolean(),
  exposed: jobView.shape.exposed,
  inheritance: jobView.shape.inheritance,
  access: jobView.shape.access,
  /** For one direct create: the ACL that would protect it. */
  parentAcl: z.array(aclEntry).optional(),
  /** The direct writes that ACLs appear to deny. Members may run with `skipACL`. */
  refused: z.array(z.string()).optional(),
  lost: jobView.shape.lost.unwrap(),
  lockout: lockoutPermissions,
});
export type Advice = z.infer<typeof advice>;
