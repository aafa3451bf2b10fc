import { expect, test } from 'vitest';
import { useDurationText } from '@/components/metrics/timeline/use-duration-text';
import { useTimelineEntryText } from '@/components/metrics/timeline/use-entry-text';
import type { TimelineEntry } from '@/lib/api/timeline';
import { zhCN } from '@/lib/i18n/zh-CN';
import { renderedText } from '../support/dom/render';

function Entry({ entry }: { readonly entry: TimelineEntry }) {
  const { subject, detail } = useTimelineEntryText()(entry);
  return [subject, useDurationText('row')(entry), detail].filter(Boolean).join(' · ');
}

const textsOf = (entry: TimelineEntry) =>
  (['en', 'zh-CN'] as const).map((locale) => renderedText(<Entry entry={entry} />, locale).trim());
const instant = { at: 1_000, until: null, lasts: false };

test.each([
  [{ until: 1_400 }, 'Less than 1 s', '不到 1 秒'],
  [{ until: 4_000 }, 'Lasted 3 s', '持续 3 秒'],
  [{ lasts: true }, 'Ongoing', '持续中'],
  [{ isEndUnknown: true }, 'End not observed', '结束时间未知'],
  [{ until: 4_000, isEndUnknown: true }, 'Lasted at least 3 s', '至少持续 3 秒'],
])('an outage with %o', (end, english, chinese) => {
  expect(textsOf({ ...instant, kind: 'console', fault: null, ...end })).toEqual([
    `The console had no session · ${english}`,
    `控制台连接中断 · ${chinese}`,
  ]);
});

test('a past change of role does not name the current role', () => {
  expect(textsOf({ ...instant, kind: 'member', what: 'role', member: 'zk4', role: 'observer' })).toEqual([
    'zk4 · Changed to Observer',
    'zk4 · 变为：Observer',
  ]);
});

test('the console’s own reason is translated, and a user’s is not', () => {
  const chineseOf = (reason: string) => {
    const unset = { name: null, address: null, items: null, undoes: null, undoneBy: null };
    const change = { ...unset, id: 1, kind: 'create', path: '/a', outcome: 'done', reason } as const;
    return textsOf({ ...instant, kind: 'change', change })[1];
  };
  expect(chineseOf('start the sample')).toBe(`/a · ${zhCN.apiTexts.reasons.startSample}`);
  expect(chineseOf('repair')).toBe('/a · repair');
});
