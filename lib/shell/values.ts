import { encodeText, fromBase64, toBase64 } from '@/lib/data/values/bytes';
import { CommandError, type Arguments } from './words';

/** The encodings of `get -b`, `get -x` and `set -b`. */

const border = `+--------+${'-'.repeat(49)}+${'-'.repeat(16)}+`;

/** The layout of Netty's `prettyHexDump`, which Apache's shell prints. */
function hexDump(bytes: Uint8Array): string {
  if (bytes.length === 0) return '';
  const columns = [...'0123456789abcdef'].map((digit) => `  ${digit}`).join('');
  const lines = [`         +${'-'.repeat(49)}+`, `         |${columns} |`, border];
  for (let start = 0; start < bytes.length; start += 16) {
    const row = [...bytes.subarray(start, start + 16)];
    const hex = row.map((byte) => ` ${byte.toString(16).padStart(2, '0')}`).join('');
    const text = row.map((byte) => (byte < 0x20 || byte > 0x7e ? '.' : String.fromCharCode(byte))).join('');
    lines.push(`|${start.toString(16).padStart(8, '0')}|${hex.padEnd(49)}|${text.padEnd(16)}|`);
  }
  return [...lines, border].join('\n');
}

/** Returns null without `-b` and `-x`. As in Apache's shell, a missing value is encoded as the text `null`. */
export function encodedValue({ flags }: Arguments, data: Uint8Array | null): string | null {
  if (flags.has('x')) return hexDump(data ?? encodeText('null'));
  return flags.has('b') ? toBase64(data ?? encodeText('null')) : null;
}

/** The bytes that `set` writes. */
export function valueToSet({ flags, operands: [, text = ''] }: Arguments): Uint8Array {
  if (!flags.has('b')) return encodeText(text);
  try {
    return fromBase64(text);
  } catch {
    throw new CommandError('-b needs a value in base64');
  }
}
