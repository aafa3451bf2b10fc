import { z } from 'zod';
import { stampStates } from './account-rules';

/** POST /api/login, POST /api/logout and GET /api/me: the current user and the login methods. */

export const loginRequest = z.strictObject({
  name: z.string().trim().min(1).max(300),
  password: z.string().min(1).max(1_000),
});

export const loginMethodName = z.enum(['password', 'ldap', 'oidc', 'proxy', 'token']);

/** The login state that every page receives. */
export const visitor = z.object({
  /** False if the console has no login. */
  needsLogin: z.boolean(),
  /** The current user, or null if not logged in. */
  person: z
    .object({
      /** A `token` has its own permissions. Every other caller is a `user`. */
      kind: z.enum(['user', 'token']),
      name: z.string(),
      way: loginMethodName,
      /** Null except for a local user's login. It changes when the user is disabled. */
      stamp: z.string().nullable(),
    })
    .nullable(),
  ways: z.object({
    /** The page asks for a name and a password. */
    password: z.boolean(),
    /** A proxy in front of the console logs people in. */
    proxy: z.boolean(),
    /** Providers with their own login page. /api/login/<id> redirects there. */
    providers: z.array(z.object({ id: z.enum(['oidc']), label: z.string() })),
  }),
  /** The console has no login and accepts remote connections, so anyone who can reach it can change its clusters. */
  isOpenToAll: z.boolean(),
  /** The caller has the `settings` permission, or the console has no login. */
  mayChangeSettings: z.boolean().default(false),
  /** `mayChangeSettings`, and `manage` is on. */
  mayAddClusters: z.boolean().default(false),
});
export type Visitor = z.infer<typeof visitor>;

export const meQuery = z.object({
  stamp: z.string().max(100).optional().describe('An earlier `person.stamp`, whose state to return'),
});

export const meResponse = visitor.extend({
  groups: z.array(z.string()),
  /** Only for a `stamp` in the query: `revoked` if its user was disabled since, and `removed` if they no longer exist. */
  stampState: z.enum(stampStates).optional(),
});
export type Me = z.infer<typeof meResponse>;

export const logoutResponse = z.object({
  /** The provider's logout URL, or null to return to the console's page. */
  next: z.string().nullable(),
});
export type LogoutResponse = z.infer<typeof logoutResponse>;

export const providerLoginQuery = z.object({
  next: z.string().optional().describe('The page to open after the login'),
});
