import compile from 'icu-minify/compile';
import type { Locale } from './locale';
import { messagesFor } from './messages';

const compiled = new Map<Locale, string>();

/**
 * A catalogue with each message parsed already, in the shape that use-intl's small formatter reads: so the browser gets no parser
 * (next.config.js points use-intl at that formatter). It is JSON text, which React sends much faster than thousands of objects.
 */
export function compiledMessagesFor(locale: Locale): string {
  const text = compiled.get(locale) ?? JSON.stringify(compileAll(messagesFor(locale)));
  compiled.set(locale, text);
  return text;
}

function compileAll(words: unknown): unknown {
  if (typeof words === 'string') return compile(words);
  return Object.fromEntries(
    Object.entries(words as Record<string, unknown>).map(([key, inner]) => [key, compileAll(inner)]),
  );
}
