import { z } from 'zod';
import { clustersMax } from './clusters';
import { epochMs } from './common';
import { tokenDaysMax, tokenNameMax } from './limits';

/** API tokens, which programs send as `Authorization: Bearer …`. */

export const tokenView = z.object({
  id: z.string(),
  name: z.string(),
  /** Null for a standalone token, which roles refer to as `token:…`. */
  owner: z.string().nullable(),
  isOwn: z.boolean(),
  /** The owner is a disabled user. */
  isSuspended: z.boolean(),
  /** What the token can do now, by its limits and the present roles. Empty if it has expired or is suspended. */
  permissions: z.array(z.string()),
  /** Null if the token has no limits, and so follows the roles. Otherwise the same as `permissions`. */
  can: z.array(z.string()).nullable(),
  clusters: z.array(z.string()).nullable(),
  paths: z.array(z.string()).nullable(),
  made: epochMs,
  /** The expiry time, or null if it never expires. */
  ends: epochMs.nullable(),
  /** The time of the last use, accurate to a minute. */
  used: epochMs.nullable(),
  usedFrom: z.string().nullable(),
});
export type TokenView = z.infer<typeof tokenView>;

/** GET /api/tokens: the caller's tokens, or all tokens if the caller has every permission. */
export const tokensResponse = z.object({
  tokens: z.array(tokenView),
  /** The permissions that the caller has anywhere. A token cannot get more. */
  rights: z.array(z.string()),
  /** The clusters that a new token can be limited to. */
  clusters: z.array(z.string()),
  seesAll: z.boolean(),
  block: z.enum(['noLogin', 'isToken']).nullable(),
});
export type TokensResponse = z.infer<typeof tokensResponse>;

/** POST /api/tokens */
export const newTokenRequest = z.strictObject({
  name: z
    .string()
    .trim()
    .min(1)
    .max(tokenNameMax)
    .regex(/^[^\p{Cc}\u202a-\u202e\u2066-\u2069]+$/u),
  /** Null for a token that never expires. */
  days: z.int().min(1).max(tokenDaysMax).nullable().default(90),
  can: z.array(z.string().max(20)).min(1).max(20).nullable().default(null),
  clusters: z.array(z.string().max(60)).min(1).max(clustersMax).nullable().default(null),
  /** As in roles, such as `/app/orders/**`. */
  paths: z.array(z.string().max(10_000)).min(1).max(50).nullable().default(null),
});
export type NewTokenRequest = z.input<typeof newTokenRequest>;

/** `text` is the secret. It is returned only once. */
export const newTokenResponse = z.object({ text: z.string(), token: tokenView });
export type NewTokenResponse = z.infer<typeof newTokenResponse>;
