import 'server-only';
import { loginFaults as en } from '@/lib/i18n/en/login-faults';
import { localeCookie, pickLocale } from '@/lib/i18n/locale';
import { loginFaults as zhCN } from '@/lib/i18n/zh-CN/login-faults';
import { cookieOf } from '@/lib/services/core/access/identify';

/** Why a login at a provider failed: a text of the catalogue, and what it names. */
export interface LoginFault {
  readonly kind: keyof typeof en;
  readonly values: Readonly<Record<string, string>>;
}

/** Ends a login at a provider. `detail` is for the log alone. */
export class LoginFaultError extends Error {
  constructor(
    readonly fault: LoginFault,
    readonly detail: string,
    options?: ErrorOptions,
  ) {
    super(`${fault.kind}: ${detail}`, options);
  }
}

/** In the language of the pages. */
export function wordsOf({ kind, values }: LoginFault, request: Request): string {
  const locale = pickLocale(
    cookieOf(request, localeCookie) ?? undefined,
    request.headers.get('accept-language'),
  );
  const text = (locale === 'zh-CN' ? zhCN : en)[kind];
  return text.replace(/\{(\w+)\}/g, (whole, name: string) => values[name] ?? whole);
}
