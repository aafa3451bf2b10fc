import type { Metadata, Viewport } from 'next';
import { cookies, headers } from 'next/headers';
import { redirect } from 'next/navigation';
import type { ReactNode } from 'react';
import { GlossaryHost } from '@/components/terms/glossary-host';
import { iconUrl } from '@/components/ui/logo';
import { pageHeader, subPathHeader } from '@/lib/config/host';
import { earlyScript } from '@/lib/queries/early-responses';
import { basePath, pagePaths } from '@/lib/queries/paths';
import { pageVisitor } from '@/lib/services/entry/login/page-visitor';
import { lazyMessagesFor } from '@/lib/i18n/compiled';
import { localeCookie, pickLocale, pickTheme, pickZone, themeCookie, zoneCookie } from '@/lib/i18n/locale';
import { firstRequestsOf } from './early-requests';
import { messagesUrlOf } from './page-texts/file-name';
import { RootProviders } from './root-providers';
import { serverMessages } from './server-messages';

import './globals.css';

export const metadata: Metadata = {
  title: { default: 'Zoodeck', template: '%s · Zoodeck' },
  description: 'A console for ZooKeeper ensembles.',
  // A browser requests an icon's file again after each change of the address.
  icons: iconUrl,
  robots: { index: false, follow: false },
};
export const viewport: Viewport = { colorScheme: 'light dark', width: 'device-width', initialScale: 1 };

export default async function RootLayout({ children }: { readonly children: ReactNode }) {
  const [jar, head] = await Promise.all([cookies(), headers()]);
  const { visitor, loginFor } = pageVisitor(head);
  if (loginFor !== null) redirect(pagePaths.logIn(loginFor === '/' ? undefined : loginFor));
  const locale = pickLocale(jar.get(localeCookie)?.value, head.get('accept-language'));
  const theme = pickTheme(jar.get(themeCookie)?.value);
  const nonce = nonceOf(head.get('content-security-policy'));
  const messagesUrl = basePath + messagesUrlOf(locale);
  if (!serverMessages().has(messagesUrl)) serverMessages().set(messagesUrl, lazyMessagesFor(locale));
  const urls = [messagesUrl, ...firstRequestsOf(head.get(pageHeader) ?? '')];
  // React sends a long text with its length, so replacing the built base path inside it would break the page.
  const early = earlyScript(urls.map((url) => (head.get(subPathHeader) ?? '') + url.slice(basePath.length)));
  return (
    <html lang={locale} data-theme={theme}>
      <head>
        {/* Unlike a plain script, an asynchronous module does not wait for the style sheet. */}
        <script
          type="module"
          async
          nonce={nonce}
          suppressHydrationWarning
          dangerouslySetInnerHTML={{ __html: early }}
        />
      </head>
      <body>
        <RootProviders
          locale={locale}
          messagesUrl={messagesUrl}
          theme={theme}
          visitor={visitor}
          zone={pickZone(jar.get(zoneCookie)?.value)}
          nonce={nonce}
        >
          {children}
          <GlossaryHost />
        </RootProviders>
      </body>
    </html>
  );
}

/** Extracts the nonce from this response's Content Security Policy. The console's server also sets it on the request. */
function nonceOf(policy: string | null): string | undefined {
  return /'nonce-([^']+)'/.exec(policy ?? '')?.[1];
}
