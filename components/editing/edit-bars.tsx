'use client';

import { CircleAlert } from 'lucide-react';
import { useEffect } from 'react';
import { useTranslations } from 'use-intl';
import { holdEnter } from '@/components/review/hold-enter';
import { Button } from '@/components/ui/button';
import { shortcutOf } from '@/components/ui/shortcuts';
import type { Drift } from '@/lib/data/editing/edit';
import type { DraftKey, MemoryOnlyCause } from '@/lib/queries/draft-store';
import { useDiscard } from './use-discard';

interface DriftNoticeProps {
  readonly drift: Drift;
  /** Null while the draft cannot be saved. */
  readonly onReview: (() => void) | null;
}

/** Reports another client's change during an edit. The page reports a deletion by itself. */
function DriftNotice({ drift, onReview }: DriftNoticeProps) {
  const t = useTranslations('editing.drift');
  if (drift === 'none' || drift === 'deleted') return null;
  return (
    <div
      role="alert"
      className="flex flex-wrap items-center gap-2 border-t border-line bg-warn-soft px-3 py-2 text-sm text-warn-text"
    >
      <CircleAlert aria-hidden size={15} className="mt-0.5 shrink-0 self-start" />
      <p className="min-w-48 grow basis-0">
        <span className="block font-medium">{t(drift)}</span>
        <span className="block text-ink-2">{t('next')}</span>
      </p>
      {onReview !== null && <Button onClick={onReview}>{t('compare')}</Button>}
    </div>
  );
}

export interface UnsavedBarProps extends DriftNoticeProps {
  readonly kept: { readonly key: DraftKey; readonly memoryOnly: MemoryOnlyCause | null };
  /** Further drafts that are saved and discarded with it. */
  readonly others?: readonly DraftKey[];
  readonly label: string;
}

/** The actions of a draft. They are below the editor, so that no text moves when they appear. */
export function UnsavedBar({ kept, others = [], label, drift, onReview }: UnsavedBarProps) {
  const t = useTranslations('editing');
  const discard = useDiscard();
  useEffect(() => {
    const onKey = (event: KeyboardEvent): void => {
      if (event.defaultPrevented || shortcutOf(event, 'value') !== 'save') return;
      if (event.target instanceof Element && event.target.closest('[role=dialog], [role=alertdialog]'))
        return;
      event.preventDefault();
      if (onReview !== null) holdEnter();
      onReview?.();
    };
    window.addEventListener('keydown', onKey);
    return () => window.removeEventListener('keydown', onKey);
  }, [onReview]);
  return (
    <div data-action-bar>
      <DriftNotice drift={drift} onReview={onReview} />
      <div className="flex flex-wrap items-center justify-end gap-2 border-t border-line bg-accent-soft px-3 py-2">
        <span
          aria-live="polite"
          className="line-clamp-3 grow basis-0 wrap-anywhere text-sm font-medium text-accent-text"
        >
          {label}
        </span>
        <Button
          onClick={({ currentTarget }) => {
            // The button disappears with the draft.
            currentTarget.closest('section')?.querySelector<HTMLElement>('[role=tabpanel]')?.focus();
            discard(kept.key, ...others);
          }}
        >
          {t('discard')}
        </Button>
        <Button
          tone="primary"
          aria-keyshortcuts="Control+S"
          disabled={onReview === null}
          onClick={onReview ?? undefined}
        >
          {t('review')}
        </Button>
        {kept.memoryOnly !== null && (
          <p className="basis-full text-xs text-ink-2">{t(`memoryOnly.${kept.memoryOnly}`)}</p>
        )}
      </div>
    </div>
  );
}
