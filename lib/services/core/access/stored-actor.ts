import { z } from 'zod';
import { storedGroups, storedLoginFacts, storedTokenLimits } from '@/lib/access/accounts/stored';
import type { Actor } from './actor';

const text = z.string().nullable();

const person = z.looseObject({
  claims: z.looseObject({ user: text, groups: storedGroups, token: text }),
  way: z.enum(['proxy', 'password', 'oidc', 'ldap', 'token']),
  limits: storedTokenLimits.nullable(),
  facts: storedLoginFacts.default({}),
  userAdded: z.number().optional(),
  tokenId: z.string().optional(),
});

/** The author of a job or a saved comparison. An actor stored before logins existed has no permissions. */
export const storedActor: z.ZodType<Actor> = z.looseObject({
  address: text,
  name: text,
  reason: text,
  person: z.union([person, z.literal('console'), z.null()]).default(null),
});
