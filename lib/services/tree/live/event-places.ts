import 'server-only';
import { createCipheriv, createDecipheriv, randomBytes } from 'node:crypto';

/** How the ids of events name their place in the order of all events of the cluster. */
export interface EventPlaces {
  readonly write: (seq: number) => string;
  /** Null for what is none. */
  readonly read: (text: string) => number | null;
}

export const plainPlaces: EventPlaces = {
  write: String,
  read: (text) => (/^\d{1,15}$/.test(text) ? Number(text) : null),
};

const cipher = 'aes-128-ecb';
const blockBytes = 16;

/** For somebody who does not see all events, and must not learn from the ids how many there were in between. */
export function hiddenPlaces(): EventPlaces {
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
      // Of a text that was not written here, the second half is noise.
      return block.readBigUInt64BE(8) === 0n ? Number(block.readBigUInt64BE()) : null;
    },
  };
}
