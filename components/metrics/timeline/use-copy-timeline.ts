'use client';

import { useTranslations } from 'use-intl';
import { useDisplay } from '@/components/ui/display';
import { useToast } from '@/components/ui/toast';
import { copyText } from '@/components/ui/values';
import type { TimelineResponse } from '@/lib/api/timeline';
import { formatAbsolute } from '@/lib/base/format';
import { markdownLink, markdownTable } from './markdown';
import { useDurationText } from './use-duration-text';
import { useTimelineEntryText } from './use-entry-text';

/** Copies the shown entries as Markdown, oldest first, with a link to the same range. */
export function useCopyTimeline(
  cluster: string,
  { from, to, entries }: Pick<TimelineResponse, 'from' | 'to' | 'entries'>,
): () => void {
  const t = useTranslations('timeline');
  const { locale, zone } = useDisplay();
  const describeEntry = useTimelineEntryText();
  const durationOf = useDurationText('column');
  const toast = useToast();
  const clock = (at: number) => formatAbsolute(at, locale, zone).replace(/\.\d{3}(?!\d)/, '');
  const text = (): string => {
    const rows = [...entries].reverse().map((entry) => {
      const { what, detail, who } = describeEntry(entry);
      const event = detail === null ? what : t('withDetail', { what, detail });
      return [clock(entry.at), durationOf(entry) ?? '', event, who ?? ''];
    });
    const heads = [t('from'), t('lasted'), t('what'), t('who')];
    // Pin the end of the range, even if the page follows the current time.
    const link = new URL(window.location.href);
    link.searchParams.set('to', String(Math.round(to)));
    const title = `**${markdownLink(`${cluster}: ${clock(from)} – ${clock(to)}`, link.href)}**`;
    return `${title}\n\n${markdownTable(heads, rows)}\n`;
  };
  return () =>
    void copyText(text()).then((done) =>
      toast(done ? { tone: 'good', title: t('copied') } : { tone: 'danger', title: t('copyFailed') }),
    );
}
