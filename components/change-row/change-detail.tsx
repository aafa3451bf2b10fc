'use client';

import { Layers } from 'lucide-react';
import { useTranslations } from 'use-intl';
import { Badge } from '@/components/ui/badge';
import { OldNew } from '@/components/ui/change-row';
import { cx } from '@/components/ui/cx';
import { useDisplay } from '@/components/ui/display';
import { VisibleText } from '@/components/ui/visible-text';
import { formatBytes } from '@/lib/base/format';
import { useNamedCluster } from '@/lib/queries/clusters';
import type { EventRow } from '@/lib/queries/live-feed';
import type { EffectWords } from './use-preview-words';

export const hasEffect = ({
  unknown,
  values,
  instance,
  sentence,
  merged,
  notes = [],
}: EffectWords): boolean => (unknown ?? values ?? instance ?? sentence ?? merged ?? notes[0]) !== undefined;

/** Shows the effect of a change: old → new, who joined or left, or the size of a job. */
export function ChangeEffect({
  words,
  title,
}: {
  readonly words: EffectWords;
  readonly title?: string | undefined;
}) {
  const t = useTranslations('changeRow');
  const { unknown, values, instance, sentence, merged, notes = [] } = words;
  const note = notes.join(' · ');
  const isNoteFirst = !hasEffect({ ...words, notes: [] });
  return (
    <span className="flex min-w-0 items-center gap-1.5">
      {unknown !== undefined && (
        <span className="max-w-full shrink-0 truncate">
          {values === undefined ? unknown : `${unknown} →`}
        </span>
      )}
      {words.addedOrRemoved !== undefined && (
        <span className="shrink-0 text-ink">{words.addedOrRemoved}</span>
      )}
      {values !== undefined && <OldNew {...values} />}
      {instance !== undefined && (
        <span className="flex min-w-0 items-center text-ink">
          <OldNew {...(instance.hasJoined ? { after: instance.name } : { before: instance.name })} />
          <span className="shrink-0 whitespace-pre"> {t(instance.hasJoined ? 'joined' : 'left')}</span>
        </span>
      )}
      {sentence !== undefined && (
        <span
          title={title ?? sentence}
          className={cx('truncate', words.isActionImplied === true && 'text-ink')}
        >
          <VisibleText text={sentence} />
        </span>
      )}
      {merged !== undefined && (
        <Badge
          tone="warn"
          title={merged}
          className="min-w-8 shrink-[4] @max-[520px]:min-w-0 @max-[520px]:shrink-0"
        >
          <span className="truncate @max-[520px]:sr-only">{merged}</span>
          <Layers aria-hidden size={12} className="@min-[520px]:hidden" />
        </Badge>
      )}
      {note !== '' && (
        <span title={note} className="min-w-0 flex-1 truncate text-ink-3">
          <VisibleText text={isNoteFirst ? note : `· ${note}`} />
        </span>
      )}
    </span>
  );
}

export function SourceCluster({ id }: { readonly id: string }) {
  const t = useTranslations('jobs.list');
  const text = t('from', { cluster: useNamedCluster(id)?.label ?? id });
  return (
    <span className="truncate">
      <VisibleText text={text} />
    </span>
  );
}

/** A watch reports no values, so this shows what the Stat says. */
export function EventDetail({ row: { event, before } }: { readonly row: EventRow }) {
  const t = useTranslations('changes.detail');
  const { locale } = useDisplay();
  const { kind, stat, folded } = event;
  const parts: string[] = [];
  if (stat !== null && (kind === 'dataChanged' || kind === 'created')) {
    const [from, to] = [before ?? stat, stat].map(({ dataLength }) => formatBytes(dataLength, locale));
    parts.push(t('version', { version: String(stat.version) }));
    parts.push(from === to || kind === 'created' ? to! : `${from} → ${to}`);
  } else if (stat !== null && kind === 'childrenChanged')
    parts.push(t('children', { count: stat.numChildren }));
  if (folded > 0) parts.push(t('folded', { count: folded }));
  return parts.length > 0 && <span className="tnum truncate">{parts.join(' · ')}</span>;
}
