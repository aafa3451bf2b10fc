import { renderToStaticMarkup } from 'react-dom/server';
import { IntlProvider } from 'use-intl';
import { expect, test } from 'vitest';
import { ReadersReport } from '@/components/changes/readers';
import type { ReadersResponse } from '@/lib/api/readers';
import { messagesFor } from '@/lib/i18n/messages';

const counts = { again: 0, notified: 0, since: 0, gone: 0 };

const reportOf = (after: ReadersResponse['after'], locale: 'en' | 'zh-CN' = 'en'): string =>
  renderToStaticMarkup(
    <IntlProvider locale={locale} messages={messagesFor(locale)} timeZone="UTC">
      <ReadersReport cluster="a" data={{ path: '/a', before: 1_000, after, counts, readers: [] }} />
    </IntlProvider>,
  );

test('without a reading from after the change, no count is shown', () => {
  expect(reportOf(null)).toContain('The watches have not been loaded since this change');
  expect(reportOf(null)).not.toContain('0 of 0');
  expect(reportOf(null, 'zh-CN')).toContain('此变更之后尚未读取监听');
});

test('the count is marked as incomplete if a member did not list its watches', () => {
  const source = {
    member: 'zk1:2181',
    asked: 'wchp',
    tookMs: 1,
    bytes: 0,
    truncated: false,
    enableWith: null,
  };
  const withFault = (fault: string | null) => reportOf({ at: 2_000, sources: [{ ...source, fault }] });
  expect(withFault('zk1:2181 refused wchp')).toContain('One member did not report everything');
  expect(withFault('zk1:2181 refused wchp')).toContain('zk1:2181 refused wchp');
  expect(withFault(null)).toContain('0 of 0 notified sessions');
  expect(withFault(null)).not.toContain('did not report');
});
