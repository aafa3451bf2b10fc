/** Joins texts with the punctuation of a language. Chinese has full-width marks, and no spaces around them. */

const isChinese = (locale: string): boolean => locale.startsWith('zh');

export const sentenceGap = (locale: string): string => (isChinese(locale) ? '' : ' ');

/** Empty sentences are left out. */
export const formatSentences = (sentences: readonly (string | false)[], locale: string): string =>
  sentences.filter(Boolean).join(sentenceGap(locale));

export const formatLabelled = (label: string, value: string, locale: string): string =>
  isChinese(locale) ? `${label}：${value}` : `${label}: ${value}`;

export const inParentheses = (text: string, locale: string): string =>
  isChinese(locale) ? `（${text}）` : `(${text})`;

export const withRemark = (text: string, remark: string, locale: string): string =>
  text + sentenceGap(locale) + inParentheses(remark, locale);
