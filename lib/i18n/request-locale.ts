import 'server-only';
import { cookieValue } from '@/lib/base/cookie';
import { localeCookie, pickLocale, type Locale } from './locale';

export function languageOf({ headers }: Request): Locale {
  return pickLocale(cookieValue(headers.get('cookie'), localeCookie), headers.get('accept-language'));
}
