import type { FaultCode, FaultKind } from '@/lib/api/fault-code';
import { inLanguage, type LocalizedText } from '@/lib/base/localized-text';
import { weakTlsReason } from '@/lib/base/weak-tls';
import { faults as english } from '@/lib/i18n/en/faults';
import type { Locale } from '@/lib/i18n/locale';
import { formatMessage } from '@/lib/i18n/localize';
import { faults as chinese } from '@/lib/i18n/zh-CN/faults';

/** Converts between the code of a member's failure and its sentence. */

function sentenceOf({ code, member = '', detail = '', text }: FaultCode, locale: Locale): string {
  const texts: Readonly<Record<FaultKind, string>> = locale === 'en' ? english : chinese;
  return formatMessage(texts[code], locale, { member, detail: text ? inLanguage(text, locale) : detail });
}

export const faultMessage = (fault: FaultCode): string => sentenceOf(fault, 'en');

export const localizeFault = (fault: FaultCode): LocalizedText => ({
  en: faultMessage(fault),
  zh: sentenceOf(fault, 'zh-CN'),
});

/** The released English field, with its code. */
export const faultFields = (faultCode: FaultCode): { fault: string; faultCode: FaultCode } => ({
  fault: faultMessage(faultCode),
  faultCode,
});

/** Other errors of the operating system are `unreachable`. */
export const kindsByErrorCode: Readonly<Record<string, FaultKind>> = {
  ECONNREFUSED: 'refused',
  ENOTFOUND: 'noAddress',
  EAI_AGAIN: 'lookupFailed',
  EHOSTUNREACH: 'noRoute',
  ENETUNREACH: 'noRoute',
};

function patternOf(sentence: string): RegExp {
  const source = sentence
    .replace(/\.$/, '')
    .replace(/[.()]/g, '\\$&')
    .replace('{member}', '(?<member>\\S+?)')
    .replace('{detail}', '(?<detail>.+?)');
  return new RegExp(`^${source}\\.?$`, 'is');
}

const patterns = (Object.entries(english) as [FaultKind, string][])
  .filter(([code]) => code !== 'hop')
  .map(([code, sentence]) => [code, patternOf(sentence)] as const);

/** Node's messages, such as `connect ECONNREFUSED 127.0.0.1:2181`, after the member's name. */
const socketError = /^(?<member>\S+): (?:[a-z]+ )?(?<detail>E[A-Z_]+)(?: \S+)?$/;

/**
 * Returns the code of a sentence of `lib/client`, or undefined for a rare one. That library reports only sentences, and
 * the stored events of lost sessions have nothing else.
 */
export function faultCodeOf(sentence: string | null): FaultCode | undefined {
  if (sentence === null) return undefined;
  const { member, detail } = socketError.exec(sentence)?.groups ?? {};
  if (detail !== undefined) {
    const code = kindsByErrorCode[detail];
    return code === undefined ? { code: 'unreachable', member, detail } : { code, member };
  }
  const weakness = weakTlsReason(sentence);
  if (weakness !== null)
    return { code: 'weakTls', member: /^\S*[^\s:]/.exec(sentence)?.[0], detail: weakness };
  for (const [code, pattern] of patterns) {
    const match = pattern.exec(sentence);
    if (match !== null) return { code, ...match.groups };
  }
  return undefined;
}
