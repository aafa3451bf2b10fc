import { z } from 'zod';

/** Pieces that several resources share. Ids are hex text (`0x…`), times are epoch milliseconds, bytes are base64. */

export const hexId = z
  .string()
  .regex(/^0x[0-9a-f]{1,16}$/)
  .describe('A 64-bit id in hex, such as 0x1a');
export const epochMs = z.number().describe('Milliseconds since 1970');
export const base64 = z.base64().describe('Bytes in base64');
export const znodePath = z.string().min(1).max(1_000_000).describe('The absolute path of a znode');
/** Matches the path and its descendants. `*` matches any one name. */
export const subtreePath = z
  .string()
  .max(10_000)
  .regex(/^(\/|(\/[^/]+)+)$/, { error: 'must be a path such as /shop/orders or /shop/*/orders' });
export const version = z.int().min(-1).max(2_147_483_647).describe('The expected version, or -1 for any');
export const expectedCzxid = hexId
  .optional()
  .describe('The czxid that was read. The request fails if the znode was deleted and created again since');
export const undoableChange = z
  .int()
  .nullable()
  .describe('The id for POST changes/{id}/undo, or null if the caller cannot undo the change there');

/** A Stat as clients of ZooKeeper see it. */
export const statView = z.object({
  czxid: hexId.describe('The zxid that created the znode, in hex'),
  mzxid: hexId.describe('The zxid that last changed the value, in hex'),
  pzxid: hexId.describe('The zxid that last added or removed a child, in hex'),
  ctime: epochMs,
  mtime: epochMs,
  version: z.int().describe('The number of changes of the value'),
  cversion: z.int().describe('The number of changes of the children'),
  aversion: z.int().describe('The number of changes of the ACL'),
  ephemeralOwner: hexId.describe('The id of the owning session, or 0x0 if the znode is not ephemeral'),
  dataLength: z.int().describe('The size of the value in bytes'),
  numChildren: z.int(),
});
export type StatView = z.infer<typeof statView>;

export const permissionNames = ['READ', 'WRITE', 'CREATE', 'DELETE', 'ADMIN'] as const;
export type PermissionName = (typeof permissionNames)[number];
export const aclEntry = z.object({
  scheme: z.string().min(1).max(255).describe('Such as world, digest, sasl, ip or x509'),
  id: z.string().max(10_000),
  permissions: z.array(z.enum(permissionNames)),
});
export type AclEntry = z.infer<typeof aclEntry>;

/** The member that served a response, the time, and the newest zxid that the session had seen by then. */
export const provenance = z.object({ member: z.string(), at: epochMs, zxid: hexId });
export type Provenance = z.infer<typeof provenance>;

/** The error of one item in a larger response, so that the other items can still be shown. */
export const partError = z.object({ code: z.string(), message: z.string() });
export type PartError = z.infer<typeof partError>;
