import 'server-only';
import { isAscii } from 'node:buffer';
import { textIn } from '@/lib/base/decode-text';
import { keepsAscii, type Encoding } from '@/lib/base/encodings';
import type { ImportNode } from '@/lib/data/imports/imported';
import { encodeAs } from '@/lib/data/values/encode-text';
import { parseOne } from '@/lib/services/core/parser-pool/parse';

/** An import writes text in the encoding that is declared for its target, and other values as they are. */

export const isNonAsciiText = ({ data, isText }: ImportNode): boolean =>
  isText === true && data !== null && !isAscii(data);

/** Returns undefined if the encoding lacks a character. */
export function bytesToWrite({ data, isText }: ImportNode, encoding: Encoding): Buffer | null | undefined {
  if (data === null || isText !== true || encoding === 'utf-8') return data;
  if (keepsAscii(encoding) && isAscii(data)) return data;
  const bytes = encodeAs(data.toString(), encoding);
  return bytes === null ? undefined : Buffer.from(bytes);
}

/** Whether the text would replace a value in an undeclared encoding, whose application could then not read it. */
export async function replacesUndecoded(
  node: ImportNode,
  stored: Uint8Array | null,
  encoding: Encoding,
): Promise<boolean> {
  if (!isNonAsciiText(node) || stored === null || textIn(stored, encoding) !== null) return false;
  const outcome = await parseOne('decode', null, { path: node.path, data: stored, message: null, encoding });
  return !('value' in outcome) || outcome.value.isUndecoded;
}
