import { screen } from '@testing-library/react';
import { expect, test } from 'vitest';
import { ReadingNotes } from '@/components/ui/reading-notes';
import { ErrorLine, FaultText, useReasonText } from '@/components/ui/server-text';
import { ErrorNote, ErrorState } from '@/components/ui/states';
import { ApiError } from '@/lib/api/errors';
import { markdownFenceReason } from '@/lib/base/markdown-fence';
import { zhCN } from '@/lib/i18n/zh-CN';
import { setBundledLabels, withBundledLabel } from '@/lib/queries/bundled-label';
import { ConsoleUnreachableError } from '@/lib/queries/fetcher';
import { renderComponent, renderedText } from '../support/dom/render';

const faultCode = { code: 'refused', member: 'zk1:2181' } as const;
const fault = 'zk1:2181 refuses connections.';
const refused = zhCN.faults.refused.replace('{member}', 'zk1:2181');

test('a member’s failure is translated by its code, and quoted without one', () => {
  expect(renderedText(<FaultText fault={fault} code={faultCode} />)).toBe(fault);
  expect(renderedText(<FaultText fault={fault} code={faultCode} />, 'zh-CN')).toBe(refused);
  const source = {
    member: 'zk1:2181',
    asked: 'cons',
    tookMs: 1,
    bytes: 0,
    truncated: false,
    enableWith: null,
  };
  expect(renderedText(<ReadingNotes sources={[{ ...source, fault, faultCode }]} />, 'zh-CN')).toContain(
    refused,
  );
  renderComponent(<FaultText fault="a rare failure" code={undefined} />, 'zh-CN');
  expect(screen.getByText('a rare failure').lang).toBe('en');
});

test('a Markdown fence is named once in each language', () => {
  const note = (
    <ErrorNote error={new ApiError('BAD_REQUEST', `a.csv has an error: ${markdownFenceReason}.`)} />
  );
  expect(renderedText(note).match(/Markdown/g)).toHaveLength(1);
  expect(renderedText(note, 'zh-CN')).toContain(zhCN.apiTexts.markdownFence);
});

test.each([ErrorState, ErrorNote])(
  'Chinese folds the server’s message, unless only it names the cause',
  (View) => {
    const isOpen = (error: Error, locale: 'en' | 'zh-CN') => {
      const { getByText, unmount } = renderComponent(<View error={error} />, locale);
      const details = getByText(error.message).closest('details');
      unmount();
      return details?.open ?? 'not folded';
    };
    const missing = new ApiError('NO_NODE', '/a does not exist.');
    expect(isOpen(missing, 'en')).toBe('not folded');
    expect(isOpen(missing, 'zh-CN')).toBe(false);
    expect(isOpen(new ApiError('BAD_REQUEST', '"ttl" is 0, and the minimum is 1.'), 'zh-CN')).toBe(true);
    expect(isOpen(new Error('x is undefined'), 'zh-CN')).toBe(true);
    const lost = <View error={new ApiError('DISCONNECTED', `Nothing was sent: ${fault}`, { faultCode })} />;
    expect(renderedText(lost)).toContain(`Nothing was sent: ${fault}`);
    expect(renderedText(lost, 'zh-CN')).toContain(refused);
    expect(renderedText(lost, 'zh-CN')).not.toContain(fault);
  },
);

test('an error’s line is its message in English, and its title with the known facts in Chinese', () => {
  const { errors } = zhCN;
  const cases = [
    [new ApiError('NO_NODE', '/a does not exist.', { path: '/a' }), `${errors.NO_NODE.title}：/a`],
    [new ApiError('TIMEOUT', fault, { faultCode }), `${errors.TIMEOUT.title}：${refused}`],
    [new ApiError('TOO_MANY', 'The limit is 5.'), `${errors.TOO_MANY.title}：The limit is 5.`],
    [new ConsoleUnreachableError('The connection was lost.'), errors.consoleUnreachable.title],
    [{ code: 'NOAUTH', message: 'The ACL denies it.' }, errors.NO_AUTH.title],
    [{ code: 'OF_A_LATER_RELEASE', message: 'It failed.' }, 'It failed.'],
  ] as const;
  for (const [error, chinese] of cases) {
    expect(renderedText(<ErrorLine error={error} />)).toBe(error.message);
    expect(renderedText(<ErrorLine error={error} />, 'zh-CN')).toBe(chinese);
  }
});

test('the console’s own reasons are translated, and those of users stay', () => {
  const Reason = ({ text }: { readonly text: string }) => useReasonText()(text);
  const reasons = [
    'start the sample',
    'remove the sample',
    'guided scene',
    'Emergency: db {down}',
    'restart the sample',
  ];
  expect(reasons.map((text) => renderedText(<Reason text={text} />))).toEqual(reasons);
  const { startSample, removeSample, emergency } = zhCN.apiTexts.reasons;
  expect(reasons.map((text) => renderedText(<Reason text={text} />, 'zh-CN'))).toEqual([
    startSample,
    removeSample,
    '引导场景',
    emergency.replace('{reason}', 'db {down}'),
    'restart the sample',
  ]);
});

test('only the bundled cluster gets its label in the page’s language', () => {
  const clusters = [
    { label: 'Bundled ensemble', source: 'bundled' },
    { label: 'Bundled server', source: 'bundled' },
    { label: 'Bundled ensemble', source: 'form' },
  ];
  const labels = () =>
    (withBundledLabel('GET clusters', { clusters }) as { clusters: typeof clusters }).clusters.map(
      ({ label }) => label,
    );
  renderComponent(null, 'zh-CN');
  expect(labels()).toEqual([zhCN.apiTexts.bundledEnsemble, zhCN.apiTexts.bundledServer, 'Bundled ensemble']);
  const english = { ensemble: 'Bundled ensemble', server: 'Bundled server' };
  expect([setBundledLabels(english), setBundledLabels(english)]).toEqual([true, false]);
  expect(labels()).toEqual(clusters.map(({ label }) => label));
});
