import { envQuoteOf } from '@/lib/data/formats/read/env';
import type { Habits } from '@/lib/data/formats/write/habits';
import { spellingsOf, type Spelled } from '@/lib/data/formats/write/spellings';

/** Compares Java's properties and `.env`, for a text that could be either. Pure. */

/** For a stored value. */
export const isReadDifferently = (source: string): boolean =>
  /\\|[ \t]#/.test(source) || envQuoteOf(source.trim()) !== undefined;

/** For a typed one. */
export function isWrittenDifferently(habits: Habits, old: Spelled, text: string): boolean {
  const [java, env] = (['properties', 'env'] as const).map(
    (format) => spellingsOf({ ...habits, format }, old, text, 'value')[0],
  );
  return java !== env;
}
