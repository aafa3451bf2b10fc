import { createHash } from 'node:crypto';
import type { Locale } from '@/lib/i18n/locale';
import { messagesFor } from '@/lib/i18n/messages';

const fileNames = new Map<Locale, string>();

/** Returns the name of a language's file. It changes with the texts, so browsers can keep the file. */
export function messagesFileOf(locale: Locale): string {
  if (!fileNames.has(locale)) {
    const hash = createHash('sha256').update(JSON.stringify(messagesFor(locale)));
    fileNames.set(locale, `${locale}.${hash.digest('hex').slice(0, 16)}.json`);
  }
  return fileNames.get(locale)!;
}
