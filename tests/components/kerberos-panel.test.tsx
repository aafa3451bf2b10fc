import { QueryClient, QueryClientProvider } from '@tanstack/react-query';
import type { ReactNode } from 'react';
import { renderToStaticMarkup } from 'react-dom/server';
import { IntlProvider } from 'use-intl';
import { expect, test } from 'vitest';
import { KerberosPanel, KerberosSteps } from '@/components/members/kerberos-panel';
import { messagesFor } from '@/lib/i18n/messages';

/** Tests the Kerberos login panel in both languages. */

const textOf = (locale: 'en' | 'zh-CN', content: ReactNode): string =>
  renderToStaticMarkup(
    <IntlProvider locale={locale} messages={messagesFor(locale)} timeZone="UTC">
      <QueryClientProvider client={new QueryClient()}>{content}</QueryClientProvider>
    </IntlProvider>,
  );

const settings = { kind: 'settings', member: null, isPassed: true, text: '/etc/krb5.conf' } as const;
const ticket = {
  kind: 'ticket',
  member: 'zk1:2181',
  isPassed: false,
  text: 'the KDC has no service',
} as const;

test('offers the login test, and shows the step at which the login fails', () => {
  expect(textOf('en', <KerberosPanel cluster="a" />)).toContain('Test Kerberos');
  expect(textOf('zh-CN', <KerberosPanel cluster="a" />)).toContain('测试 Kerberos');
  expect(textOf('en', <KerberosSteps steps={[settings]} />)).toContain('Kerberos login works on all members');
  const stopped = textOf('en', <KerberosSteps steps={[settings, ticket]} />);
  for (const part of [
    'Kerberos login failed',
    'Service ticket',
    'zk1:2181',
    'the KDC has no service',
    'aria-label="failed"',
  ])
    expect(stopped).toContain(part);
});
