import { z } from 'zod';
import { aclEntry } from '@/lib/api/common';

export const storedStrings = z.array(z.string());

/** Members accept ACL entries that exceed the API's input limits. */
export const storedAcl = z.array(aclEntry.extend({ scheme: z.string(), id: z.string() }));

export const storedNodeKind = z.union([
  z.looseObject({ kind: z.enum(['persistent', 'ephemeral', 'container']) }),
  z.looseObject({ kind: z.literal('ttl'), ttlMs: z.number() }),
]);
