import { z } from 'zod';
import { aclEntry, epochMs, partError, znodePath } from './common';
import { sizesRequest } from './sizes';
import { workSpeed } from './speed';
import { treeOrigin } from './tree-origin';

/**
 * POST /acl-scans starts to read the ACLs of a subtree, GET /acl-scans/:id returns their summary so far, and DELETE
 * stops it.
 */
export const aclScanRequest = z.object({
  path: znodePath,
  limit: sizesRequest.shape.limit,
  identity: z
    .string()
    .min(1)
    .max(10_000)
    .optional()
    .describe(
      'Lists only ACLs with an entry whose scheme:id contains this text, or whose range contains this IP address. Findings are not filtered',
    ),
});
export type AclScanRequest = z.infer<typeof aclScanRequest>;

const places = z.object({
  znodes: z.int(),
  starts: z.int().describe('The number of paths that a complete list would have'),
  paths: z.array(z.string()).describe('The first of them'),
});
export type AclPlaces = z.infer<typeof places>;

const aclGroup = places.extend({
  acl: z.array(aclEntry).describe('Sorted, with one entry per identity. Members may hide a digest as user:x'),
  everyone: aclEntry.shape.permissions.describe('What any client can do, or grant itself through ADMIN'),
});
export type AclGroup = z.infer<typeof aclGroup>;

const findings = z.object({
  open: places.describe('Anyone can change these. The paths are the topmost ones'),
  openBelowProtected: places.describe('Anyone can change these, but not their parents'),
  deletable: places.describe('Protected leaves that anyone can delete through the ACL of their parent'),
  credentials: places.describe('Credentials of known systems that anyone can read'),
  deletableOnceEmpty: places.describe('Like deletable, but they have children, or may have some'),
  aclUnread: places.describe('The console may not read their ACLs'),
  childrenUnread: places.describe('The console could not list their children, which are in no count'),
  parentUnread: places.describe('The ACL of their parent was not read, so anyone may be able to delete them'),
});

export const aclScanView = z.object({
  id: z.string(),
  path: z.string(),
  identity: z.string().nullable(),
  state: z.enum(['running', 'done', 'stopped', 'failed']),
  isOverLimit: z.boolean().describe('It stopped at the limit of the request'),
  startedAt: epochMs,
  expected: z.int().nullable().describe('The total number of znodes, if it is known'),
  speed: workSpeed,
  znodes: z.int(),
  enforcement: z
    .enum(['enforced', 'skipped', 'unknown'])
    .describe('With skipped, members ignore all ACLs (skipACL). All other fields describe the stored ACLs'),
  findings,
  acls: z
    .array(aclGroup)
    .describe(
      'Open ones first, then by size; only the first while it runs. An ACL starts where the parent has another one',
    ),
  unlisted: z
    .int()
    .describe('The znodes whose ACLs are not listed, because there are too many different ones'),
  ...treeOrigin.shape,
  error: partError.nullable(),
});
export type AclScanView = z.infer<typeof aclScanView>;
