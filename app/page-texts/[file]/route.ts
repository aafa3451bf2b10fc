import { compiledMessagesFor } from '@/lib/i18n/compiled';
import { locales } from '@/lib/i18n/locale';
import { hasFixedNames, messagesFileOf } from '../file-name';

/** The texts of the pages, one file per language. The build writes them. They need no login, like the scripts. */

export const dynamic = 'force-static';
export const dynamicParams = false;

export const generateStaticParams = (): { file: string }[] =>
  locales.map((locale) => ({ file: messagesFileOf(locale) }));

export async function GET(
  _request: Request,
  { params }: { params: Promise<{ file: string }> },
): Promise<Response> {
  const { file } = await params;
  return new Response(compiledMessagesFor(locales.find((locale) => messagesFileOf(locale) === file)!), {
    headers: {
      'content-type': 'application/json',
      'cache-control': hasFixedNames ? 'no-store' : 'public, max-age=31536000, immutable',
    },
  });
}
