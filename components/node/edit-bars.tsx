'use client';

import { CircleAlert, PencilLine } from 'lucide-react';
import { useTranslations } from 'use-intl';
import { Button } from '@/components/ui/button';
import type { NodeResponse } from '@/lib/api/znodes';
import { NoticeBar } from './notice-bar';
import type { ValueDraft } from './value/use-value-draft';

export interface ChangedBannerProps {
  readonly value: ValueDraft;
  readonly node: NodeResponse;
  readonly onCompare: () => void;
}

export function ChangedBanner({ value, node, onCompare }: ChangedBannerProps) {
  const t = useTranslations('node.changed');
  if (value.newerVersion === null || value.draft === null) return null;
  const versions = { from: String(value.draft.version), to: String(node.stat.version) };
  return (
    <NoticeBar
      role="alert"
      tone="warn"
      icon={CircleAlert}
      title={t('title')}
      actions={
        <>
          <Button onClick={onCompare}>{t('compare')}</Button>
          <Button onClick={value.discard}>{t('discard')}</Button>
        </>
      }
    >
      {t('versions', versions)}
    </NoticeBar>
  );
}

export interface UnsavedBarProps {
  readonly value: ValueDraft;
  readonly disabled: boolean;
  readonly onReview: () => void;
}

export function UnsavedBar({ value, disabled, onReview }: UnsavedBarProps) {
  const t = useTranslations('node.value');
  return (
    <div className="flex flex-wrap items-center gap-2 border-t border-line bg-accent-soft px-3 py-2">
      <PencilLine aria-hidden size={14} className="text-accent-text" />
      <span className="grow text-sm font-medium text-accent-text">{t('unsaved')}</span>
      <Button onClick={value.discard}>{t('discard')}</Button>
      <Button tone="primary" disabled={disabled} onClick={onReview}>
        {t('review')}
      </Button>
    </div>
  );
}
