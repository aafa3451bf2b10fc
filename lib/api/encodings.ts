import { z } from 'zod';
import { encodingNamed, encodings } from '@/lib/base/encodings';
import { subtreePath } from './common';

/**
 * GET /encodings lists the subtrees whose encoding is declared, and PUT declares one. A declaration applies to all users,
 * and does not change the cluster.
 */

/** For each cluster, apart from those in the configuration. */
export const declarationsMax = 1_000;

export const encoding = z.enum(encodings);

/** Also accepts other spellings, such as `GBK` and `cp936`. */
export const namedEncoding = z.preprocess(
  (label) => (typeof label === 'string' ? (encodingNamed(label) ?? label) : label),
  encoding,
);

export const fileEncoding = namedEncoding.describe(
  'The encoding of a text file without a byte order mark, or of the names that a zip does not mark. The default is UTF-8',
);

export const encodingsResponse = z.object({
  paths: z
    .array(z.object({ path: z.string(), encoding, isConfigured: z.boolean() }))
    .describe('The longest path wins, and then the later one. All other values are UTF-8'),
});
export type EncodingsResponse = z.infer<typeof encodingsResponse>;

/** A null `encoding` removes the declaration. */
export const declareEncoding = z.strictObject({
  path: subtreePath,
  encoding: namedEncoding.nullable().nonoptional(),
});
export type DeclareEncoding = z.output<typeof declareEncoding>;

export const listedEncodings = z.object({
  count: z.int(),
  listed: z.array(z.object({ path: z.string(), encoding })),
});
