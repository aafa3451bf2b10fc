import { propertyLines } from '@/lib/base/properties';
import { envEntries, envQuoteOf } from '../read/env';

/** Reads the source of one value as Java's `Properties` and as dotenv do. Null if it is not one valid value. Pure. */

const asLatin1 = (text: string): string =>
  Array.from(new TextEncoder().encode(text), (byte) => String.fromCharCode(byte)).join('');

export function readByJava(source: string, isLatin1: boolean, isKey = false): string | null {
  const text = isLatin1 && /\P{ASCII}/u.test(source) ? asLatin1(source) : source;
  try {
    // The next line shows whether a final backslash continues this one.
    const [entry, next, ...rest] = propertyLines(isKey ? `${text}=v\nz` : `k=${text}\nz`);
    if (next?.key !== 'z' || rest.length > 0) return null;
    return isKey ? (entry!.value === 'v' ? entry!.key : null) : entry!.value;
  } catch {
    // The source has an invalid escape.
    return null;
  }
}

/** Python also strips some control characters. */
export const needsEnvQuotes = (text: string): boolean =>
  /^[\s\p{Cc}"'`]|[\r\n]|[\s\p{Cc}]$|\p{Cc}#/u.test(text);

/** Node ends a value without quotes at any `#`. Python ignores a line whose quotes do not end its value. */
export function readByDotenv(source: string): string | null {
  const { meaning, text, value } = envEntries(`k=${source}`)[0]!;
  if (/[\r\n]/.test(source.slice(value![1] - 2))) return null;
  // Python reads a comment as the value if there is none before it.
  if (text === '' && /^\s+#/.test(source)) return null;
  if (envQuoteOf(meaning) === undefined) return needsEnvQuotes(text) ? null : text.split('#')[0]!.trimEnd();
  return /^(?:"(?:[^"\\]|\\[^])*(?<!\\)"|'(?:[^'\\]|\\[^\\'])*')$/.test(meaning) ? text : null;
}
