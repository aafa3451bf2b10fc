import { permissionNames, type AclEntry } from '@/lib/api/common';
import { pathError } from '@/lib/protocol/path';
import type { BackupNode } from './format';

/** Accepts ordinary znode lines several times faster than the schema, which still decides about all other lines. */

type Fields = Readonly<Record<string, unknown>>;

const base64 = /^[A-Za-z0-9+/]*={0,2}$/;
/** A persistent znode as Zoodeck writes it, before and after its ACL. */
const lineStart = /\{"path":("[ !#-[\]-~]*"),"data":(?:null|"([A-Za-z0-9+/]*={0,2})"),"acl":/y;
const number = String.raw`(0|[1-9]\d{0,14})`;
const lineEnd = new RegExp(
  String.raw`,"version":${number},"cversion":${number},"mtime":${number}(?:,"ctime":${number})?\}$`,
  'y',
);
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
    if (key === 'version' || key === 'cversion' || key === 'mtime' || key === 'ctime') {
      if (!Number.isSafeInteger(value)) return false;
    } else if ((key !== 'ephemeral' && key !== 'container') || value !== true) return false;
  }
  const { path, data } = json;
  if (typeof path !== 'string' || pathError(path) !== null) return false;
  return data === null || (typeof data === 'string' && data.length % 4 === 0 && base64.test(data));
}

export class CommonNodes {
  private lastAcl: AclEntry[] = [];
  /** Only computed for an ACL that repeats. */
  private lastAclText: string | null = null;

  /** Reads a line without a JSON parser. Returns null unless it has the usual form, and the ACL of the lines before. */
  nodeOfLine(text: string): BackupNode | null {
    const { lastAclText } = this;
    if (lastAclText === null) return null;
    lineStart.lastIndex = 0;
    const start = lineStart.exec(text);
    if (start === null) return null;
    lineEnd.lastIndex = lineStart.lastIndex + lastAclText.length;
    if (text.slice(lineStart.lastIndex, lineEnd.lastIndex) !== lastAclText) return null;
    const end = lineEnd.exec(text);
    const data = start[2] ?? null;
    if (end === null || (data !== null && data.length % 4 !== 0)) return null;
    // A slice would keep the text of the whole batch in memory, for as long as the caller keeps the path.
    const path = JSON.parse(start[1]!) as string;
    if (pathError(path) !== null) return null;
    const node: BackupNode = {
      path,
      data,
      acl: this.lastAcl,
      version: Number(end[1]),
      cversion: Number(end[2]),
      mtime: Number(end[3]),
    };
    if (end[4] !== undefined) node.ctime = Number(end[4]);
    return node;
  }

  /** Returns null if the schema has to decide. Neighbours with the same ACL get the same array. */
  nodeOf(json: object): BackupNode | null {
    if (!hasCommonFields(json as Fields)) return null;
    const node = json as BackupNode;
    const acl: unknown = node.acl;
    if (acl === null) return node;
    if (!Array.isArray(acl) || acl.length === 0) return null;
    const entries = acl as (Fields | null)[];
    const { lastAcl } = this;
    if (entries.length === lastAcl.length && lastAcl.every((entry, at) => isSameEntry(entry, entries[at]!))) {
      node.acl = lastAcl;
      this.lastAclText ??= JSON.stringify(lastAcl);
    } else if (entries.every(isCommonEntry)) {
      this.lastAcl = node.acl!;
      this.lastAclText = null;
    } else return null;
    return node;
  }
}
