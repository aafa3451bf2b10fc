import { z } from 'zod';
import { accessVerbs } from './access-rules';
import { aclEntry, hexId, znodePath } from './common';
import { aclEntriesMax } from './limits';

/** What the console reports about a change of ACLs before it is made. */

export const aclIdentity = aclEntry.pick({ scheme: true, id: true });
export type AclIdentity = z.infer<typeof aclIdentity>;

/** The permissions that the console itself needs. */
export const lockoutPermissions = z.array(z.enum(['ADMIN', 'READ']));

/** The permissions of one identity. An empty list means that it has no entry. */
const groupEntry = z.object({
  scheme: z.string(),
  /** For a digest, only the user's name. */
  id: z.string(),
  /** Numbers the digests of a user who has several in this plan. */
  password: z.int().optional(),
  /** The start of the hash, as in a summary, if the entry changes or the user has several digests in this plan. */
  hashMark: z.string().optional(),
  before: aclEntry.shape.permissions,
  after: aclEntry.shape.permissions,
});
export type AclGroupEntry = z.infer<typeof groupEntry>;

/** Znodes that have the same ACL before the change, and therefore after it. `paths` and `entries` are truncated. */
const aclGroup = z.object({
  count: z.int(),
  paths: z.array(z.string()),
  entries: z.array(groupEntry),
  moreEntries: z.int(),
});
export type AclGroup = z.infer<typeof aclGroup>;

/** The facts of an `aclChange` plan. They contain no whole digest hashes. Older plans lack the optional fields. */
export const aclChangeFacts = z.object({
  paths: z.array(z.string()),
  /** The largest first. `ungrouped` counts the znodes of the others. */
  groups: z.array(aclGroup),
  ungrouped: z.int(),
  /** Znodes where a revoked permission stays, because everyone has it, or has ADMIN and can grant it. */
  stillOpen: z.object({
    count: z.int(),
    listed: z.array(z.string()),
    /** The first identities that give everyone such a permission, and those that give everyone ADMIN. */
    holders: z.array(z.string()).optional(),
    admins: z.array(z.string()).optional(),
  }),
  /**
   * Znodes on which the change leaves nobody with ADMIN, or nobody with WRITE. `count` is their total, and `admin` and
   * `write` count them per permission.
   */
  unheld: z
    .object({
      count: z.int(),
      admin: z.int(),
      write: z.int(),
      listed: z.array(z.object({ path: z.string(), permissions: aclEntry.shape.permissions })),
    })
    .optional(),
  /** Granted schemes that need an authentication provider, with no sign that the members have one. */
  unknownSchemes: z.array(z.string()).optional(),
  /** How many of the changed znodes are ephemeral. */
  ephemerals: z.int(),
  /** The first sessions that own ephemerals in the subtrees, changed or not. */
  owners: z.array(z.object({ id: hexId, ephemerals: z.int() })),
});
export type AclChangeFacts = z.infer<typeof aclChangeFacts>;

/**
 * What one identity gains, loses or keeps on `count` znodes. `world:anyone` also covers `ip` ranges with /0. A permission
 * is not lost if everyone still has it, or gained if everyone had it. Overlapping `ip` ranges count separately.
 */
const accessRow = groupEntry.pick({ scheme: true, id: true, password: true }).extend({
  verb: z.enum(accessVerbs),
  permissions: aclEntry.shape.permissions,
  count: z.int(),
  /** The first of them. */
  paths: z.array(z.string()),
});
export type AccessRow = z.infer<typeof accessRow>;

/** Who gains and who loses access through a whole plan. A copy is compared with its source. It contains no hashes. */
export const accessStatement = z.object({
  /** The znodes on which somebody's access changes. */
  count: z.int(),
  rows: z.array(accessRow),
  /** The znodes with gains or losses of identities that `rows` has no room for. */
  unlisted: z.int(),
  /** The znodes with an ACL that the console may not read in full, so that `rows` may be incomplete. */
  unknown: z.int(),
  /** The protected znodes on which everyone gains permissions, and the first of their paths. */
  opened: z
    .object({ count: z.int(), paths: z.array(z.string()), permissions: aclEntry.shape.permissions })
    .optional(),
});
export type AccessStatement = z.infer<typeof accessStatement>;

/** The sessions that are known to use some subtrees. Members do not report clients that only read. */
export const subtreeClients = z.object({
  total: z.int(),
  /** How many of them have no known identity. */
  unidentified: z.int(),
  /** Whether the history has writes of the last day in the subtrees, with their sessions. */
  hasHistory: z.boolean(),
  listed: z.array(
    z.object({
      session: hexId,
      address: z.string().nullable(),
      /** Its identities as the members' audit logs name them, or null if they are unknown. */
      user: z.string().nullable(),
      ephemerals: z.int(),
      watches: z.int(),
      writes: z.int(),
    }),
  ),
});
export type SubtreeClients = z.infer<typeof subtreeClients>;

/** POST /acl/lockout: which permissions the console would lack under this ACL. It changes nothing. */
export const lockoutRequest = z.object({ path: znodePath, acl: z.array(aclEntry).min(1).max(aclEntriesMax) });
export const lockoutResponse = z.object({ lockout: lockoutPermissions });

/** GET /acl/identities?path= : identities in a sample of the ACLs around a znode, the most frequent first. */
export const identitiesQuery = z.object({ path: znodePath });
export const identitiesResponse = z.object({ identities: z.array(aclIdentity) });

/** GET /acl/denied?path= : omits a permission if the console has it, or if that is uncertain. */
export const deniedQuery = z.object({ path: znodePath });
export const deniedResponse = z.object({ denied: z.array(z.enum(['WRITE', 'ADMIN'])) });
