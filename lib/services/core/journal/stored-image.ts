import { constants, deflateRawSync, inflateRawSync } from 'node:zlib';
import { z } from 'zod';
import { nodeImage, type NodeImage } from '@/lib/api/changes';
import { parseStored } from '@/lib/base/stored-json';
import { storedAcl } from '../databases/stored-values';

/** A znode's image in the journal's database: JSON, deflated if it is large. */
export type StoredImage = string | Uint8Array;

/** Shorter texts stay uncompressed, which is faster and keeps them readable in the database. */
const plainCharacters = 65_536;

/** A value may have megabytes, so its base64 is not checked. */
const imageSchema = nodeImage.extend({ data: z.string().nullable(), acl: storedAcl.nullable() }).loose();

export function storedImage(image: NodeImage | null): StoredImage | null {
  if (image === null) return null;
  const text = JSON.stringify(image);
  if (text.length <= plainCharacters) return text;
  return deflateRawSync(text, { level: constants.Z_BEST_SPEED });
}

export function imageFrom(stored: StoredImage | null): NodeImage | null {
  if (stored === null) return null;
  const text = typeof stored === 'string' ? stored : inflateRawSync(stored).toString('utf8');
  return parseStored(imageSchema, text, 'state of a znode');
}
