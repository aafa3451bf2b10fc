import type { IncomingMessage, ServerResponse } from 'node:http';
import { errorStatus, type ApiErrorBody, type ApiErrorCode } from '@/lib/api/errors';
import { cookieValue } from '@/lib/base/cookie';
import { refusalPage as english } from '@/lib/i18n/en/refusal-page';
import { localeCookie, pickLocale } from '@/lib/i18n/locale';
import { refusalPage as chinese } from '@/lib/i18n/zh-CN/refusal-page';
import { fixedHeaders } from './headers';

/** Whether a browser wants to show a page. The base path is not known here, so any path with `/api/` counts as the API. */
const wantsPage = ({ method, headers, url = '' }: IncomingMessage): boolean =>
  method === 'GET' && headers.accept?.startsWith('text/html') === true && !/^[^?]*\/api\//.test(url);

const escaped = (text: string): string => text.replace(/[&"<>]/g, (char) => `&#${char.charCodeAt(0)};`);

function pageOf({ headers }: IncomingMessage, code: ApiErrorCode, message: string): string {
  const locale = pickLocale(cookieValue(headers.cookie, localeCookie), headers['accept-language'] ?? null);
  const texts = locale === 'zh-CN' ? chinese : english;
  const { title, next } =
    texts[code === 'BAD_ORIGIN' ? 'host' : code === 'STARTING' ? 'starting' : 'request'];
  return `<!doctype html>
<html lang="${locale}">
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta name="color-scheme" content="light dark">
<title>${title}</title>
<main><h1>${title}</h1><p>${next}</p><p><samp lang="en">${escaped(message)}</samp></p></main>
</html>
`;
}

/** Rejects a request before it reaches a route: with the API's error body, or with a page in a browser's language. */
export function refuse(
  response: ServerResponse,
  code: ApiErrorCode,
  message: string,
  status: number = errorStatus[code],
): void {
  const body: ApiErrorBody = { error: { code, message, details: {} } };
  const isPage = wantsPage(response.req);
  response.writeHead(status, {
    ...fixedHeaders,
    'content-type': isPage ? 'text/html; charset=utf-8' : 'application/json',
    'cache-control': 'no-store',
    ...(isPage && { 'content-security-policy': "script-src 'none'; frame-ancestors 'none'" }),
  });
  response.end(isPage ? pageOf(response.req, code, message) : JSON.stringify(body));
}
