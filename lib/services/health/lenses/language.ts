import 'server-only';
import { localeCookie, pickLocale, type Locale } from '@/lib/i18n/locale';

/** Returns the language from the locale cookie, or else from `Accept-Language`. */
export function languageOf(request: Request): Locale {
  const cookies = (request.headers.get('cookie') ?? '').split(/;\s*/);
  const chosen = cookies.find((cookie) => cookie.startsWith(`${localeCookie}=`));
  return pickLocale(chosen?.slice(localeCookie.length + 1), request.headers.get('accept-language'));
}
