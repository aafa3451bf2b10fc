import { textIn } from '@/lib/base/decode-text';
import type { Encoding } from '@/lib/base/encodings';

export const previewBytes = 4_096;

export interface Preview {
  readonly text: string;
  readonly kind: 'text' | 'hex';
  /** The number of bytes truncated at the end. */
  readonly more: number;
}

/** Returns the beginning of a value as text if it is readable in its encoding, otherwise as hex. */
export function previewOf(base64: string, encoding: Encoding): Preview {
  const bytes = Uint8Array.from(atob(base64), (char) => char.charCodeAt(0));
  const shown = bytes.slice(0, previewBytes);
  const more = bytes.length - shown.length;
  // Truncation may split a character, which has at most four bytes.
  for (const cut of more > 0 ? [0, 1, 2, 3] : [0]) {
    const text = textIn(shown.subarray(0, shown.length - cut), encoding);
    if (text !== null) return { text: text.replace(/^\uFEFF/, ''), kind: 'text', more: more + cut };
  }
  const hex = [...shown].map((byte) => byte.toString(16).padStart(2, '0'));
  return { text: hex.join(' '), kind: 'hex', more };
}
