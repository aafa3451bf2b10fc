import 'server-only';
import type { NodeImage } from '@/lib/api/changes';
import { containerOwner, ttlOwner } from '@/lib/protocol/owners';
import { imageOf, type ImageParts } from '@/lib/services/core/journal/image';
import type { JobItem } from './job-items';

/** What the journal keeps for an undo. Members report containers and TTL znodes as persistent, but the plan may know their kind. */
export function imageBefore({ op, args: { kind } }: JobItem, now: ImageParts): NodeImage {
  if (op !== 'delete' || now.stat === null || (kind?.kind !== 'container' && kind?.kind !== 'ttl'))
    return imageOf(now);
  const ephemeralOwner = kind.kind === 'ttl' ? ttlOwner(BigInt(kind.ttlMs)) : containerOwner;
  return imageOf({ ...now, stat: { ...now.stat, ephemeralOwner } });
}
