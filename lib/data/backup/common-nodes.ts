import { permissionNames, type AclEntry } from '@/lib/api/common';
import { pathError } from '@/lib/protocol/path';
import type { BackupNode } from './format';

/** Accepts ordinary znode lines several times faster than the schema, which still decides about all other lines. */

type Fields = Readonly<Record<string, unknown>>;

const base64 = /^[A-Za-z0-9+/]*={0,2}$/;
const knownPermissions: ReadonlySet<unknown> = new Set(permissionNames);
/** Within the schema's limits for both a scheme and an id. */
const aclCharsMax = 255;

function isCommonEntry(entry: Fields | null): boolean {
  if (typeof entry !== 'object' || entry === null || Object.keys(entry).length !== 3) return false;
  const { scheme, id, permissions } = entry;
  if (typeof scheme !== 'string' || scheme === '' || scheme.length > aclCharsMax) return false;
  if (typeof id !== 'string' || id.length > aclCharsMax) return false;
  return Array.isArray(permissions) && permissions.every((name) => knownPermissions.has(name));
}

function isSameEntry({ scheme, id, permissions }: AclEntry, entry: Fields | null): boolean {
  if (entry?.scheme !== scheme || entry.id !== id) return false;
  const names = entry.permissions;
  if (!Array.isArray(names) || names.length !== permissions.length) return false;
  for (let at = 0; at < names.length; at += 1) if (names[at] !== permissions[at]) return false;
  return true;
}

function hasCommonFields(json: Fields): boolean {
  for (const key in json) {
    const value = json[key];
    if (key === 'path' || key === 'data' || key === 'acl') continue;
    if (key === 'version' || key === 'cversion' || key === 'mtime') {
      if (!Number.isSafeInteger(value)) return false;
    } else if ((key !== 'ephemeral' && key !== 'container') || value !== true) return false;
  }
  const { path, data } = json;
  if (typeof path !== 'string' || pathError(path) !== null) return false;
  return data === null || (typeof data === 'string' && data.length % 4 === 0 && base64.test(data));
}

export class CommonNodes {
  private lastAcl: AclEntry[] = [];

  /** Returns null if the schema has to decide. Neighbours with the same ACL get the same array. */
  nodeOf(json: object): BackupNode | null {
    if (!hasCommonFields(json as Fields)) return null;
    const node = json as BackupNode;
    const acl: unknown = node.acl;
    if (acl === null) return node;
    if (!Array.isArray(acl) || acl.length === 0) return null;
    const entries = acl as (Fields | null)[];
    const { lastAcl } = this;
    if (entries.length === lastAcl.length && lastAcl.every((entry, at) => isSameEntry(entry, entries[at]!)))
      node.acl = lastAcl;
    else if (entries.every(isCommonEntry)) this.lastAcl = node.acl!;
    else return null;
    return node;
  }
}
