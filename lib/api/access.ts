import { z } from 'zod';
import { rolePermissions } from '@/lib/access/permissions';
import { loginMethodName } from './login';

/** GET /api/access: what a user's roles allow, and why. Querying another user needs the `audit` permission. */

const names = z
  .string()
  .max(16_000)
  .transform((text) =>
    text
      .split(',')
      .map((name) => name.trim())
      .filter((name) => name !== ''),
  );

export const accessQuery = z.strictObject({
  /** Another user's name. Without `groups`, the groups that the console last saw for that user apply. */
  user: z.string().trim().min(1).max(300).optional(),
  groups: names.optional(),
  cluster: z.string().max(60).optional(),
  right: z.enum(rolePermissions).optional(),
  /** A znode, or `/path/**` for its subtree. The default is the whole cluster. */
  path: z.string().max(10_000).optional(),
});

export const verdict = z.enum(['grants', 'who', 'cluster', 'right', 'path']);

export const accessRole = z.object({
  name: z.string(),
  /** The entries of `who` that match, such as `group:sre`. */
  by: z.array(z.string()),
  /** All entries of `who`. Null unless the caller may query other users. */
  who: z.array(z.string()).nullable(),
  clusters: z.array(z.string()).nullable(),
  paths: z.array(z.string()).nullable(),
  can: z.array(z.enum(rolePermissions)),
  /** `grants`, or the part of the role that does not match the query. Null if no permission was queried. */
  verdict: verdict.nullable(),
});
export type AccessRole = z.infer<typeof accessRole>;

export const accessResponse = z.object({
  person: z.object({
    name: z.string(),
    kind: z.enum(['user', 'token']),
    way: loginMethodName.nullable(),
    groups: z.array(z.string()),
    /** Attributes from the login method, by name. */
    facts: z.record(z.string(), z.string()),
  }),
  mayAskOthers: z.boolean(),
  roles: z.array(accessRole),
  /** Null if no permission was queried. */
  isAllowed: z.boolean().nullable(),
  /** The caller's token has fewer permissions than its owner. */
  isLimited: z.boolean(),
  /** The user is disabled, so nothing is allowed, whatever the roles grant. */
  isDisabled: z.boolean(),
});
export type AccessResponse = z.infer<typeof accessResponse>;
