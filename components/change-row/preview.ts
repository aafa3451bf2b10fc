import { isReadable } from '@/lib/base/readable';

export const previewBytes = 4_096;

export interface Preview {
  readonly text: string;
  readonly kind: 'text' | 'hex';
  /** The number of bytes truncated at the end. */
  readonly more: number;
}

/** Returns the beginning of a value as text if it is readable UTF-8, otherwise as hex. */
export function previewOf(base64: string): Preview {
  const bytes = Uint8Array.from(atob(base64), (char) => char.charCodeAt(0));
  const shown = bytes.slice(0, previewBytes);
  const more = bytes.length - shown.length;
  const text = textOf(shown, more > 0);
  if (text !== null) return { text, kind: 'text', more };
  const hex = [...shown].map((byte) => byte.toString(16).padStart(2, '0'));
  return { text: hex.join(' '), kind: 'hex', more };
}

function textOf(bytes: Uint8Array, truncated: boolean): string | null {
  try {
    // Truncation may split a character. In stream mode the decoder holds the incomplete character back.
    const text = new TextDecoder('utf-8', { fatal: true }).decode(bytes, { stream: truncated });
    return isReadable(text) ? text : null;
  } catch {
    return null;
  }
}
