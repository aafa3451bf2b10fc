import { int, list, long, record, text, ustring, type RecordOf } from '@/lib/jute/codec';
import type { JuteReader } from '@/lib/jute/reader';
import { JuteWriter } from '@/lib/jute/writer';

/** Module `org.apache.zookeeper.data`. */

export const id = record('Id', { scheme: text, id: text });
export type Id = RecordOf<typeof id>;

/** `perms` is a mask of `permissions`. */
export const acl = record('ACL', { perms: int, scheme: text, id: text });
export type Acl = RecordOf<typeof acl>;

/** A node's metadata as clients see it: 68 bytes. `cversion` counts creates and deletes of children. */
export const stat = record('Stat', {
  czxid: long,
  mzxid: long,
  ctime: long,
  mtime: long,
  version: int,
  cversion: int,
  aversion: int,
  ephemeralOwner: long,
  dataLength: int,
  numChildren: int,
  pzxid: long,
});
export type Stat = RecordOf<typeof stat>;
export const statBytes = 68;

/** Returns the Stat of a newly created znode, as far as it follows from the zxid. The times are unknown. */
export function createdStat(zxid: bigint, dataLength: number, ephemeralOwner = 0n): Stat {
  return {
    czxid: zxid,
    mzxid: zxid,
    pzxid: zxid,
    ephemeralOwner,
    ctime: 0n,
    mtime: 0n,
    version: 0,
    cversion: 0,
    aversion: 0,
    numChildren: 0,
    dataLength,
  };
}

/** A node's metadata as stored in snapshots: 60 bytes. Here `cversion` counts only creates of children. */
export const statPersisted = record('StatPersisted', {
  czxid: long,
  mzxid: long,
  ctime: long,
  mtime: long,
  version: int,
  cversion: int,
  aversion: int,
  ephemeralOwner: long,
  pzxid: long,
});
export const statPersistedBytes = 60;

export const permissions = { READ: 1, WRITE: 2, CREATE: 4, DELETE: 8, ADMIN: 16, ALL: 31 } as const;
export type PermissionName = Exclude<keyof typeof permissions, 'ALL'>;

/** The letters of the bits, in the order in which ZooKeeper writes them. */
export const permissionBits = [
  ['c', permissions.CREATE],
  ['d', permissions.DELETE],
  ['r', permissions.READ],
  ['w', permissions.WRITE],
  ['a', permissions.ADMIN],
] as const;

/** Returns the letters (`cdrwa`) of the bits that are set. */
export function permissionText(perms: number): string {
  return permissionBits.map(([letter, bit]) => ((perms & bit) === 0 ? '' : letter)).join('');
}

export const openAcl: readonly Acl[] = [{ perms: permissions.ALL, scheme: 'world', id: 'anyone' }];

export const aclList = list(acl);

/** An ACL entry in a request. A null scheme or id is rejected by ACL validation, not by decoding. */
export const requestedAcl = record('ACL', { perms: int, scheme: ustring, id: ustring });
export type RequestedAcl = RecordOf<typeof requestedAcl>;
export const requestedAclList = list(requestedAcl);

const openAclBytes = ((): Buffer => {
  const writer = new JuteWriter();
  aclList.write(writer, [...openAcl]);
  return writer.copy();
})();

/** Consumes the open ACL, which nearly every znode has, by comparing bytes. Returns false for any other ACL. */
function readOpenAcl(reader: JuteReader): boolean {
  const { bytes, offset } = reader;
  if (reader.remaining < openAclBytes.length) return false;
  let same = 0;
  while (same < openAclBytes.length && bytes[offset + same] === openAclBytes[same]) same += 1;
  if (same < openAclBytes.length) return false;
  reader.offset = offset + same;
  return true;
}

/** Like `aclList.read`, with a fast path for the open ACL. */
export function readAcl(reader: JuteReader): readonly Acl[] {
  return readOpenAcl(reader) ? openAcl : aclList.read(reader);
}

/** Like `requestedAclList.read`, with a fast path for the open ACL. */
export function readRequestedAcl(reader: JuteReader): readonly RequestedAcl[] {
  return readOpenAcl(reader) ? openAcl : requestedAclList.read(reader);
}

/** Like `aclList.write`, with a fast path for the open ACL. */
export function writeAcl(writer: JuteWriter, acl: readonly Acl[]): void {
  if (acl === openAcl) writer.raw(openAclBytes);
  else aclList.write(writer, [...acl]);
}
