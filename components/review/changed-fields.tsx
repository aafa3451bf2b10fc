'use client';

import { useTranslations } from 'use-intl';
import { VisibleText } from '@/components/ui/visible-text';
import type { FieldChanges } from '@/lib/data/editing/review/field-changes';

export function ChangedFields({ changes, more }: FieldChanges) {
  const t = useTranslations('editor.review');
  const common = useTranslations('common');
  return (
    <ul aria-label={t('label')} className="flex flex-col gap-1 font-mono text-xs wrap-anywhere">
      {changes.map(({ field = '', before, after }, index) => (
        <li key={index}>
          <VisibleText text={field} />
          {field !== '' && ': '}
          {field !== '' && (before === undefined || after === undefined) && (
            <span className="font-sans text-ink-2">{t(before === undefined ? 'added' : 'removed')} </span>
          )}
          {before !== undefined && (
            <del className="rounded-base bg-danger-soft px-1 whitespace-pre-wrap text-danger-text no-underline">
              <VisibleText text={before} />
            </del>
          )}
          {before !== undefined && after !== undefined && (
            <span role="img" aria-label={common('to')} className="text-ink-3">
              {' → '}
            </span>
          )}
          {after !== undefined && (
            <ins className="rounded-base bg-good-soft px-1 whitespace-pre-wrap text-good-text no-underline">
              <VisibleText text={after} />
            </ins>
          )}
        </li>
      ))}
      {more > 0 && <li className="font-sans text-ink-2">{t('more', { count: more })}</li>}
    </ul>
  );
}
