import type { Metadata, Viewport } from 'next';
import { cookies, headers } from 'next/headers';
import { redirect } from 'next/navigation';
import type { ReactNode } from 'react';
import { Providers } from '@/components/layout/providers';
import { GlossaryHost } from '@/components/terms/glossary-host';
import { pagePaths } from '@/lib/queries/paths';
import { pageVisitor } from '@/lib/services/entry/login/page-visitor';
import { compiledMessagesFor } from '@/lib/i18n/compiled';
import { localeCookie, pickLocale, pickTheme, pickZone, themeCookie, zoneCookie } from '@/lib/i18n/locale';

import './globals.css';

export const metadata: Metadata = {
  title: { default: 'Zoodeck', template: '%s · Zoodeck' },
  description: 'A console for ZooKeeper ensembles.',
  robots: { index: false, follow: false },
};
export const viewport: Viewport = { colorScheme: 'light dark', width: 'device-width', initialScale: 1 };

export default async function RootLayout({ children }: { readonly children: ReactNode }) {
  const [jar, head] = await Promise.all([cookies(), headers()]);
  const { visitor, loginFor } = pageVisitor(head);
  if (loginFor !== null) redirect(pagePaths.logIn(loginFor === '/' ? undefined : loginFor));
  const locale = pickLocale(jar.get(localeCookie)?.value, head.get('accept-language'));
  const theme = pickTheme(jar.get(themeCookie)?.value);
  return (
    <html lang={locale} data-theme={theme}>
      <body>
        <Providers
          locale={locale}
          messages={compiledMessagesFor(locale)}
          theme={theme}
          visitor={visitor}
          zone={pickZone(jar.get(zoneCookie)?.value)}
          nonce={nonceOf(head.get('content-security-policy'))}
        >
          {children}
          <GlossaryHost />
        </Providers>
      </body>
    </html>
  );
}

/** Extracts the nonce from this response's Content Security Policy. The console's server also sets it on the request. */
function nonceOf(policy: string | null): string | undefined {
  return /'nonce-([^']+)'/.exec(policy ?? '')?.[1];
}
