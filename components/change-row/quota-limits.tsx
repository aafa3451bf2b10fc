'use client';

import { useTranslations } from 'use-intl';
import { OldNew } from '@/components/ui/change-row';
import type { NodeImage } from '@/lib/api/changes';
import { changedLimits, type ChangedLimit } from '@/lib/protocol/quota';

/** Returns the limits that differ. It is empty if a text is not available or not in ZooKeeper's format. */
export function limitsBetween(before: NodeImage | null, after: NodeImage | null): ChangedLimit[] {
  const textOf = (image: NodeImage | null) => image && atob(image.data ?? '');
  return changedLimits(textOf(before), textOf(after));
}

/** Shows the old and the new value of one limit of a quota. */
export function QuotaLimit({
  field,
  before,
  after,
  more,
}: ChangedLimit & { readonly more?: number | undefined }) {
  const t = useTranslations('quota');
  return (
    <OldNew
      field={t(`limits.${field}`)}
      before={before ?? t('none')}
      after={after ?? t('none')}
      more={more}
    />
  );
}
