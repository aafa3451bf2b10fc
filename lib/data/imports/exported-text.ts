import { isAscii, isUtf8 } from 'node:buffer';
import { textIn } from '@/lib/base/decode-text';
import { keepsAscii, type Encoding } from '@/lib/base/encodings';
import { encodeAs } from '@/lib/data/values/encode-text';

/** Returns the text of a value, or null if an import of that text into the same encoding would not give the same bytes. */
export function exportedText(data: Buffer, encoding: Encoding): string | null {
  if (encoding === 'utf-8' || (keepsAscii(encoding) && isAscii(data)))
    return isUtf8(data) ? data.toString() : null;
  // Most binary values are valid Latin-1, and an import into another encoding would change them.
  const text = textIn(data, encoding);
  const again = text === null ? null : encodeAs(text, encoding);
  return again !== null && data.equals(again) ? text : null;
}
