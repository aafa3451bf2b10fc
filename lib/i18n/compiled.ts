import compile from 'icu-minify/compile';
import { recovery as recoveryEn } from './en/recovery';
import type { Locale } from './locale';
import { messagesFor, type Messages } from './messages';
import { recovery as recoveryZh } from './zh-CN/recovery';

/** Precompiles messages, so the browser needs no ICU parser (next.config.js selects use-intl's format-only build). */

/** Returns a language's catalogue as JSON text. */
export const compiledMessagesFor = (locale: Locale): string =>
  JSON.stringify(compileAll(messagesFor(locale)));

/** Returns a catalogue that compiles each section on first use. The server renders only a few of them. */
export function lazyMessagesFor(locale: Locale): Messages {
  const sections = Object.entries(messagesFor(locale)).map(([name, section]) => {
    let compiled: unknown;
    return [name, { enumerable: true, get: () => (compiled ??= compileAll(section)) }] as const;
  });
  return Object.defineProperties({}, Object.fromEntries(sections)) as Messages;
}

/** Only the page of the guided recovery loads its texts. */
export const compiledRecoveryTexts = (locale: Locale): string =>
  JSON.stringify(compileAll(locale === 'zh-CN' ? recoveryZh : recoveryEn));

function compileAll(catalogue: unknown): unknown {
  if (typeof catalogue === 'string') return compile(catalogue);
  return Object.fromEntries(
    Object.entries(catalogue as Record<string, unknown>).map(([key, inner]) => [key, compileAll(inner)]),
  );
}
