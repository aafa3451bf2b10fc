import compile from 'icu-minify/compile';
import format, { type CompiledMessage, type FormatValues } from 'icu-minify/format';
import type { ICUArgs, MessageKeys, NestedKeyOf, NestedValueOf } from 'use-intl/core';
import { type Explained, inLanguage, type LocalizedText } from '@/lib/base/localized-text';
import { en } from './en/server';
import type { Locale } from './locale';
import type { Translation } from './shape';
import { zhCN } from './zh-CN/server';

// use-intl gives typed catalogues without a build step.

/** Formats ICU messages on the server, also outside Next. `{n}` prints plain digits; `{n, number}` groups them. */

export type ServerTexts = typeof en;
type Key = MessageKeys<ServerTexts, NestedKeyOf<ServerTexts>>;
/** An argument that is itself localized is inserted in the language of the message. */
type Value = string | number | LocalizedText;

/** The arguments of a message, as a parameter list. A wrapper names those that it adds itself in `Provided`. */
export type Arguments<
  Message extends string,
  Provided extends string = never,
  Values = ICUArgs<Message, { ICUArgument: Value; ICUNumberArgument: number; ProvidedArgs: Provided }>,
> = object extends Values ? [values?: Values] : [values: Values];

const formatters = {
  getDateTimeFormat: Intl.DateTimeFormat,
  getNumberFormat: Intl.NumberFormat,
  getPluralRules: (...args: ConstructorParameters<typeof Intl.PluralRules>) => new Intl.PluralRules(...args),
};
const compiled = new Map<string, CompiledMessage>();

export function formatMessage(message: string, locale: Locale, values: FormatValues<string>): string {
  const ready = compiled.getOrInsertComputed(message, compile);
  return [format<string>(ready, locale, values, { formatters })].flat().join('');
}

/** Like `localize`, for computed keys. The caller is responsible for passing the right arguments. */
export function localizeKey(key: Key, values: object = {}): LocalizedText {
  const text = (texts: Translation<ServerTexts>, locale: Locale): string => {
    const message: unknown = key.split('.').reduce((inner, name) => Reflect.get(inner, name), texts);
    const plain = Object.entries(values as Record<string, Value>).map(
      ([name, value]) => [name, typeof value === 'object' ? inLanguage(value, locale) : value] as const,
    );
    return formatMessage(message as string, locale, Object.fromEntries(plain));
  };
  return { en: text(en, 'en'), zh: text(zhCN, 'zh-CN') };
}

/** Formats a message in all languages, because the result may be stored, or shared by several users. */
export const localize = <One extends Key>(
  key: One,
  ...[values]: Arguments<NestedValueOf<ServerTexts, One> & string>
): LocalizedText => localizeKey(key, values);

/** Joins a problem and its advice into one text. */
export function explanation({ is, next }: Explained): LocalizedText {
  const { en, zh } = localize('explanation', { is, next });
  return { en: en.trimEnd(), zh: zh.trimEnd() };
}
