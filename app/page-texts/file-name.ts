import { createHash } from 'node:crypto';
import { pageTextsPath } from '@/lib/config/host';
import type { Locale } from '@/lib/i18n/locale';
import { messagesFor } from '@/lib/i18n/messages';

const hashes = new Map<Locale, string>();

function hashOf(locale: Locale): string {
  if (!hashes.has(locale)) {
    const hash = createHash('sha256').update(JSON.stringify(messagesFor(locale)));
    hashes.set(locale, hash.digest('hex').slice(0, 16));
  }
  return hashes.get(locale)!;
}

/** `next dev` remembers the route's file names, and would answer 404 to the new name of an edited text. */
export const hasFixedNames = process.env.NODE_ENV === 'development';

/** Returns the name of a language's file. In a build it changes with the texts, so browsers can keep the file. */
export const messagesFileOf = (locale: Locale): string =>
  hasFixedNames ? `${locale}.json` : `${locale}.${hashOf(locale)}.json`;

/** Returns the URL of a language's file, without the base path. It changes with the texts, also in development. */
export const messagesUrlOf = (locale: Locale): string =>
  `${pageTextsPath}${messagesFileOf(locale)}${hasFixedNames ? `?hash=${hashOf(locale)}` : ''}`;
