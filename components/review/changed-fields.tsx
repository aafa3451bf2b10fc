'use client';

import { useTranslations } from 'use-intl';
import { MarkedWords } from '@/components/ui/marked-words';
import { VisibleText } from '@/components/ui/visible-text';
import type { ValueSummary } from '@/lib/api/advice';

export function ChangedFields({ changes, more }: Pick<ValueSummary, 'changes' | 'more'>) {
  const t = useTranslations('editor.review');
  const review = useTranslations('review');
  return (
    <ul aria-label={t('label')} className="flex min-w-0 flex-col gap-1 font-mono text-xs wrap-anywhere">
      {changes.map((change, index) => {
        const { field = '', before, after, times } = change;
        return (
          <li key={index}>
            <VisibleText text={field} />
            {field !== '' && ': '}
            {field !== '' && (before === undefined || after === undefined) && (
              <span className="font-sans text-ink-2">{t(before === undefined ? 'added' : 'removed')} </span>
            )}
            <MarkedWords change={change} />
            {times !== undefined && (
              <span className="font-sans whitespace-nowrap text-ink-2">
                {' '}
                {review('times', { count: times })}
              </span>
            )}
          </li>
        );
      })}
      {more > 0 && <li className="font-sans text-ink-2">{t('more', { count: more })}</li>}
    </ul>
  );
}
