import 'server-only';
import { cookieValue } from '@/lib/base/cookie';
import { localeCookie, pickLocale, type Locale } from './locale';

/** Returns the language from the locale cookie, or else from `Accept-Language`. */
export function languageOf({ headers }: Request): Locale {
  return pickLocale(cookieValue(headers.get('cookie'), localeCookie), headers.get('accept-language'));
}
