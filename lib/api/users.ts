import { z } from 'zod';
import {
  accountNameMax,
  hasPasswordLength,
  isAccountName,
  passwordLengthMax,
  passwordLengthMin,
} from './account-rules';
import { epochMs } from './common';

/** Local users, who log in with a password. No response contains a password or its hash. */

const groupsMax = 100;

const accountName = z.string().max(accountNameMax).refine(isAccountName, {
  error: 'must not be empty, and must have no spaces around it and no invisible characters',
});

const groups = z
  .array(accountName)
  .max(groupsMax)
  .transform((names) => [...new Set(names)]);

const password = z
  .string()
  .max(passwordLengthMax)
  .refine(hasPasswordLength, { error: `must have ${passwordLengthMin} to ${passwordLengthMax} characters` });

const userView = z.object({
  name: z.string(),
  groups: z.array(z.string()),
  /** The names of the roles that apply to this user. */
  roles: z.array(z.string()),
  tokens: z.int(),
  added: epochMs,
  /** Accurate to a minute. Null if the user has not logged in recently. */
  lastSeen: epochMs.nullable(),
  /** A disabled user cannot log in, and their tokens and watches are suspended. */
  isDisabled: z.boolean(),
  /** The caller is logged in with this account. */
  isCaller: z.boolean(),
});
export type UserView = z.infer<typeof userView>;

/** GET /api/settings/users. Requests that change a user return this too. */
export const usersResponse = z.object({
  /** False unless the configuration has `login: { users: true }`. */
  isEnabled: z.boolean(),
  users: z.array(userView),
  /** The groups that roles refer to. */
  groups: z.array(z.string()),
});
export type UsersResponse = z.infer<typeof usersResponse>;

/** POST /api/settings/users */
export const newUserRequest = z.strictObject({
  // A URL cannot have these as a path segment.
  name: accountName.refine((name) => name !== '.' && name !== '..', { error: 'must not be . or ..' }),
  password,
  groups: groups.default([]),
});
export type NewUserRequest = z.output<typeof newUserRequest>;

/** PUT /api/settings/users/NAME. An omitted field keeps its value. */
export const userUpdateRequest = z
  .strictObject({
    password: password.optional(),
    groups: groups.optional(),
    isDisabled: z.boolean().optional(),
  })
  .refine(
    (update) => ((update.password ?? update.groups) === undefined) !== (update.isDisabled === undefined),
    {
      error: 'must have password, groups or both, or else only isDisabled',
    },
  )
  .meta({ minProperties: 1 });
export type UserUpdateRequest = z.output<typeof userUpdateRequest>;

/** PUT /api/me/password */
export const passwordChangeRequest = z.strictObject({
  currentPassword: z.string().min(1).max(passwordLengthMax),
  password,
});
export type PasswordChangeRequest = z.output<typeof passwordChangeRequest>;

export const passwordChangeResponse = z.object({ name: z.string() });
export type PasswordChangeResponse = z.infer<typeof passwordChangeResponse>;
