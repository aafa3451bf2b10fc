import { z } from 'zod';
import { aclEntry } from '@/lib/api/common';

/** Schemas of JSON that several stores have. */

export const storedStrings = z.array(z.string());

/** Members accept entries that the API's limits on input do not. */
export const storedAcl = z.array(aclEntry.extend({ scheme: z.string(), id: z.string() }));

export const storedNodeKind = z.union([
  z.looseObject({ kind: z.enum(['persistent', 'ephemeral', 'container']) }),
  z.looseObject({ kind: z.literal('ttl'), ttlMs: z.number() }),
]);
