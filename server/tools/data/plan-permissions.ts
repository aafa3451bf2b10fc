import fs from 'node:fs';
import type { AclEntry } from '@/lib/api/common';
import { planLines } from '@/lib/data/compare/plan-file';
import { readZnodes } from '@/lib/data/subtree/read-znodes';
import { aclView } from '@/lib/protocol/acl';
import { isKeeperError } from '@/lib/protocol/errors';
import { absolutePath, parentPath } from '@/lib/protocol/path';
import { authenticating, type AclIdentity } from '@/lib/services/core/acls/lockout';
import { StorageError } from '@/server/storage/errors';
import type { ClusterClientHandle } from './cluster-client';

/** Refuses a plan before its first change if an ACL will deny one. A forgotten or wrong `--auth` would make half of it. */

const neededFor = { create: 'CREATE', delete: 'DELETE', set: 'WRITE', acl: 'ADMIN' } as const;

/** Null if any entry may match: for the superuser, and for a login on members before 3.7, which do not report it. */
async function loginsOf(cluster: ClusterClientHandle): Promise<readonly AclIdentity[] | null> {
  if (cluster.isAnonymous) return [];
  try {
    const { value } = await cluster.run((client) => client.whoAmI());
    return value.some(({ scheme }) => scheme === 'super') ? null : value;
  } catch (error) {
    if (isKeeperError(error, 'UNIMPLEMENTED')) return null;
    throw error;
  }
}

/** Only members can judge an address, or a scheme that is not built in. They report a digest without its hash. */
const mayMatch = ({ scheme, id }: AclEntry, logins: readonly AclIdentity[]): boolean =>
  !authenticating.includes(scheme) ||
  logins.some((one) => one.scheme === scheme && one.id === (scheme === 'digest' ? id.split(':')[0] : id));

export async function requirePermitted(
  file: string,
  root: string,
  cluster: ClusterClientHandle,
): Promise<void> {
  const logins = await loginsOf(cluster);
  // The plan may grant itself a permission there.
  const changed = new Set<string>();
  for await (const lines of planLines(fs.createReadStream(file))) {
    const needs = lines.flatMap(({ op, path: relative }) => {
      if (op === 'counter') return [];
      const path = absolutePath(root, relative);
      const guard = op === 'create' || op === 'delete' ? parentPath(path) : path;
      const isKnown = !changed.has(guard);
      if (op === 'acl') changed.add(path);
      return isKnown ? [{ guard, permission: neededFor[op] }] : [];
    });
    const guards = needs.map(({ guard }) => guard);
    for (const [index, node] of (await readZnodes(cluster.tree, guards, { acl: true })).entries()) {
      const { guard, permission } = needs[index]!;
      if (node === null) continue;
      const grants = (entry: AclEntry): boolean =>
        logins === null || (entry.permissions.includes(permission) && mayMatch(entry, logins));
      if (aclView(node.acl ?? []).some(grants)) continue;
      const denial = node.acl === null ? 'cannot be read' : `does not grant ${permission}`;
      throw new StorageError(
        `Nothing was changed. With these credentials, the ACL of ${guard} ${denial}. Check --auth, or remove that change from the plan.`,
      );
    }
  }
}
