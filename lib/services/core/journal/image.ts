import 'server-only';
import { hash } from 'node:crypto';
import { LRUCache } from 'lru-cache';
import { journalAclEntriesMax, journalValueBytesMax, type NodeImage } from '@/lib/api/changes';
import type { AclEntry } from '@/lib/api/common';
import { nextSequence } from '@/lib/base/sequence-numbers';
import type { ZooKeeperClient } from '@/lib/client/client';
import type { Acl, Stat } from '@/lib/protocol/data';
import { isKeeperError } from '@/lib/protocol/errors';
import { aclView } from '@/lib/protocol/acl';
import type { WalkedZnode } from '@/lib/data/subtree/walk';
import { formatSessionId } from '@/lib/protocol/session-id';
import { formatZxid } from '@/lib/protocol/zxid';
import { dataView } from '../clusters/views';
import type { CreateContext, IntendedResult } from './outcome-of';

/** An image is a znode's state at one time, in the form that the journal stores. */

function sha256(bytes: Uint8Array | string): string {
  return hash('sha256', bytes);
}

/** The hash does not depend on the order of the entries. */
export function aclHash(acl: readonly AclEntry[]): string {
  const lines = acl.map((entry) => JSON.stringify([entry.scheme, entry.id, [...entry.permissions].sort()]));
  return sha256(lines.sort().join('\n'));
}

export function dataHash(data: Uint8Array | null): string | null {
  return data === null ? null : sha256(data);
}

/** Returns the hashes that identify a change's result. An `auth` ACL has none, because the server expands it. */
export function intendedOf(
  data: Uint8Array | null,
  acl: readonly Acl[] | null,
  createContext?: CreateContext,
): IntendedResult {
  const isFixed = acl !== null && acl.every(({ scheme }) => scheme !== 'auth');
  return {
    dataHash: dataHash(data),
    aclHash: isFixed ? aclHash(aclView(acl)) : null,
    birthplace: createContext,
  };
}

export interface ImageParts {
  readonly stat: Stat | null;
  readonly data: Uint8Array | null | 'noAuth';
  readonly acl: readonly Acl[] | null;
}

/** The znode must have been read with its value and its ACL, and without its children. */
export function partsOf({ stat, data, acl, readable }: WalkedZnode): ImageParts {
  return { stat, data: readable ? data : 'noAuth', acl };
}

/** The znodes of a job have few different ACLs. */
const aclImages = new LRUCache<string, Pick<NodeImage, 'acl' | 'aclHash'>>({
  maxSize: 100_000,
  sizeCalculation: (_, key) => key.length + 100,
});

function aclImageOf(acl: readonly Acl[] | null): Pick<NodeImage, 'acl' | 'aclHash'> {
  if (acl === null) return { acl: null, aclHash: null };
  let key = '';
  for (const { perms, scheme, id } of acl) key += `${perms} ${scheme.length} ${id.length} ${scheme}${id}`;
  const known = aclImages.get(key);
  if (known !== undefined) return known;
  const entries = aclView(acl);
  const image = { acl: entries.length > journalAclEntriesMax ? null : entries, aclHash: aclHash(entries) };
  aclImages.set(key, image);
  return image;
}

export function imageOf({ stat, data, acl }: ImageParts): NodeImage {
  const hidden = data === 'noAuth';
  const bytes = hidden ? null : data;
  const tooLarge = (bytes?.byteLength ?? 0) > journalValueBytesMax;
  const aclImage = aclImageOf(acl);
  const image: NodeImage & { counter?: number } = {
    data: tooLarge ? null : dataView(bytes),
    dataOmitted: hidden ? 'noAuth' : tooLarge ? 'tooLarge' : null,
    dataLength: bytes?.byteLength ?? stat?.dataLength ?? 0,
    dataHash: dataHash(bytes),
    acl: aclImage.acl,
    aclHash: aclImage.aclHash,
    version: stat?.version ?? null,
    aversion: stat?.aversion ?? null,
    czxid: stat && formatZxid(stat.czxid),
    mzxid: stat && formatZxid(stat.mzxid),
    ephemeralOwner: stat && formatSessionId(stat.ephemeralOwner),
  };
  const counter = stat === null ? 0 : nextSequence(stat);
  if (counter > 0) image.counter = counter;
  return image;
}

/** Returns the sequence counter, or 0 if it is not known. It is stored but not in the API, because it counts hidden children. */
export function counterOf(image: NodeImage | null): number {
  return image !== null && 'counter' in image && typeof image.counter === 'number' ? image.counter : 0;
}

async function unlessHidden<T, Hidden>(read: Promise<T>, hidden: Hidden): Promise<T | Hidden> {
  try {
    return await read;
  } catch (error) {
    if (isKeeperError(error, 'NOAUTH')) return hidden;
    throw error;
  }
}

export async function readParts(client: ZooKeeperClient, path: string): Promise<ImageParts | null> {
  try {
    const [value, acl] = await Promise.all([
      unlessHidden(client.getData(path), null),
      unlessHidden(client.getACL(path), null),
    ]);
    if (value !== null) {
      return { stat: value.value.stat, data: value.value.data, acl: acl?.value.acl ?? null };
    }
    const stat = acl?.value.stat ?? (await unlessHidden(client.exists(path), null))?.value ?? null;
    return { stat, data: 'noAuth', acl: acl?.value.acl ?? null };
  } catch (error) {
    if (isKeeperError(error, 'NONODE')) return null;
    throw error;
  }
}
