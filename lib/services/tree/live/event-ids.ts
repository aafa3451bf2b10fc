import 'server-only';
import { createCipheriv, createDecipheriv, randomBytes } from 'node:crypto';

export interface EventIdCodec {
  readonly write: (seq: number) => string;
  readonly read: (text: string) => number | null;
}

export const plainEventIds: EventIdCodec = {
  write: String,
  read: (text) => (/^\d{1,15}$/.test(text) ? Number(text) : null),
};

const cipher = 'aes-128-ecb';
const blockBytes = 16;

/** Encrypts the ids, so that a user with partial access cannot count the hidden events in between. */
export function encryptedEventIds(): EventIdCodec {
  const key = randomBytes(blockBytes);
  return {
    write(seq) {
      const block = Buffer.alloc(blockBytes);
      block.writeBigUInt64BE(BigInt(seq));
      return createCipheriv(cipher, key, null).setAutoPadding(false).update(block).toString('hex');
    },
    read(text) {
      if (!/^[0-9a-f]{32}$/.test(text)) return null;
      const block = createDecipheriv(cipher, key, null)
        .setAutoPadding(false)
        .update(Buffer.from(text, 'hex'));
      // An id that was not created here decrypts to a nonzero second half.
      return block.readBigUInt64BE(8) === 0n ? Number(block.readBigUInt64BE()) : null;
    },
  };
}
