import { envQuoteOf } from '@/lib/data/formats/read/env';
import type { Escaping } from '@/lib/data/formats/write/escaping';
import { spellingsOf, type Spelled } from '@/lib/data/formats/write/spellings';

/** Compares Java's properties and `.env`, for a text that could be either. Pure. */

/** Whether properties and `.env` read a stored value differently. */
export const isReadDifferently = (source: string): boolean =>
  /\\|[ \t]#/.test(source) || envQuoteOf(source.trim()) !== undefined;

/** Whether properties and `.env` would write a typed value differently. */
export function isWrittenDifferently(escaping: Escaping, old: Spelled, text: string): boolean {
  const [java, env] = (['properties', 'env'] as const).map(
    (format) => spellingsOf({ ...escaping, format }, old, text, 'value')[0],
  );
  return java !== env;
}
