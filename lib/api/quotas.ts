import { z } from 'zod';
import { expectedCzxid, hexId, provenance, undoableChange, znodePath } from './common';

/**
 * A quota limits the number of znodes and the bytes of data in a subtree. Members only log when a soft limit is
 * exceeded. They reject writes beyond a hard limit only with `enforceQuota=true`.
 */

/** Counts are 32 bits with older members. */
const countLimit = z.int().min(0).max(2_147_483_647).nullable();
const bytesLimit = z.int().min(0).max(Number.MAX_SAFE_INTEGER).nullable();

/** Null is "no limit". */
export const quotaLimits = z.object({
  count: countLimit,
  bytes: bytesLimit,
  countHard: countLimit,
  bytesHard: bytesLimit,
});
export type QuotaLimits = z.infer<typeof quotaLimits>;

/** The state of a zoo.cfg setting, as reported by the members. */
export const settingState = z.enum(['on', 'off', 'unknown']);
export type SettingState = z.infer<typeof settingState>;

/** The number of descendant quotas that a response lists. */
export const quotasBelowMax = 20;

/** GET /quota?path= */
export const quotaQuery = z.object({ path: znodePath });
export const quotaResponse = z.object({
  path: z.string(),
  /** Null if the path has no quota of its own. */
  limits: quotaLimits.nullable(),
  /** The version of the znode that stores the limits. Updates are conditional on it. */
  version: z.int().nullable(),
  czxid: hexId.nullable().describe('The czxid of the znode that stores the limits, or null without a quota'),
  /** The usage that the members counted. Null without a quota. */
  used: z.object({ count: z.int(), bytes: z.int() }).nullable(),
  /** Members only count for the deepest quota, so quotas must not be nested. */
  above: z.string().nullable(),
  below: z.array(z.string()),
  /** Whether hard limits are enforced. `enforceWith` is the zoo.cfg line that enables this on each member. */
  enforced: settingState,
  enforceWith: z.string(),
  provenance,
});
export type QuotaResponse = z.infer<typeof quotaResponse>;

/** PUT /quota. Null `limits` delete the quota. `version` is the one that the form loaded, or null for a new quota. */
export const setQuotaRequest = z.object({
  path: znodePath,
  limits: quotaLimits.nullable(),
  version: z.int().min(0).nullable(),
  czxid: expectedCzxid.nullable(),
});
export type SetQuotaRequest = z.infer<typeof setQuotaRequest>;
export const setQuotaResponse = z.object({
  path: z.string(),
  limits: quotaLimits.nullable(),
  change: undoableChange,
});
export type SetQuotaResponse = z.infer<typeof setQuotaResponse>;
