import 'server-only';
import type { NodeImage } from '@/lib/api/changes';
import { containerOwner, nodeKindOf, ttlOwner, type NodeKind } from '@/lib/protocol/owners';
import { imageOf, type ImageParts } from '@/lib/services/core/journal/image';
import type { JobItem } from './item';

/** What the journal keeps of a created or deleted znode. Members report containers and TTL znodes as persistent, but the item may know better. */
export function imageWithKind({ args: { kind } }: Pick<JobItem, 'args'>, parts: ImageParts): NodeImage {
  if (parts.stat === null || (kind?.kind !== 'container' && kind?.kind !== 'ttl')) return imageOf(parts);
  const ephemeralOwner = kind.kind === 'ttl' ? ttlOwner(BigInt(kind.ttlMs)) : containerOwner;
  return imageOf({ ...parts, stat: { ...parts.stat, ephemeralOwner } });
}

/** Returns undefined unless it is a container or a TTL znode. */
export function kindOfImage(image: NodeImage | null): NodeKind | undefined {
  const kind = nodeKindOf(BigInt(image?.ephemeralOwner ?? '0x0'));
  return kind.kind === 'container' || kind.kind === 'ttl' ? kind : undefined;
}
