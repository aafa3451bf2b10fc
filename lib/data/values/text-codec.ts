import type { Encoding } from '@/lib/base/encodings';
import { encodeText } from './bytes';

/** The encoder of one encoding, for pages. They load its tables only when a value needs them. */
export interface TextCodec {
  readonly encoding: Encoding;
  /** Returns null if the encoding lacks a character. */
  readonly encode: (text: string) => Uint8Array | null;
  /** Names the first character that the encoding lacks. */
  readonly lacked: (text: string) => string | null;
}

export const utf8Codec: TextCodec = { encoding: 'utf-8', encode: encodeText, lacked: () => null };

export async function codecOf(encoding: Encoding): Promise<TextCodec> {
  if (encoding === 'utf-8') return utf8Codec;
  const { encodeAs, lackedCharacter } = await import('./encode-text');
  return {
    encoding,
    encode: (text) => encodeAs(text, encoding),
    lacked: (text) => lackedCharacter(text, encoding),
  };
}
