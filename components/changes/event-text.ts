'use client';

import { CircleMinus, CirclePlus, KeyRound, ListTree, PencilLine, type LucideIcon } from 'lucide-react';
import { useTranslations } from 'use-intl';
import { useDisplay } from '@/components/ui/display';
import { formatBytes, formatNumber } from '@/lib/base/format';
import type { ZnodeEventKind } from '@/lib/api/live';
import type { EventRow, GapRow } from '@/lib/queries/live-feed';

export const eventIcons: Record<ZnodeEventKind, { readonly icon: LucideIcon; readonly color: string }> = {
  created: { icon: CirclePlus, color: 'text-good-text' },
  deleted: { icon: CircleMinus, color: 'text-danger-text' },
  dataChanged: { icon: PencilLine, color: 'text-accent-text' },
  childrenChanged: { icon: ListTree, color: 'text-ink-2' },
  aclChanged: { icon: KeyRound, color: 'text-warn-text' },
};

/** Describes an event by comparing its Stat with the Stat of the previous event for the same path. */
export function useEventDetails({ event, before }: EventRow): string {
  const t = useTranslations('live.details');
  const { locale } = useDisplay();
  const parts: string[] = [];
  const { stat } = event;
  if (stat === null) {
    if (event.kind !== 'deleted') parts.push(t('unread'));
  } else if (event.kind === 'dataChanged' || event.kind === 'created') {
    const size = formatBytes(stat.dataLength, locale);
    if (before !== null && before.version !== stat.version && event.kind === 'dataChanged') {
      parts.push(t('versionFrom', { from: String(before.version), to: String(stat.version) }));
      const from = formatBytes(before.dataLength, locale);
      parts.push(from === size ? t('size', { size }) : t('sizeFrom', { from, to: size }));
    } else {
      parts.push(t('version', { version: String(stat.version) }), t('size', { size }));
    }
    if (event.kind === 'created' && stat.ephemeralOwner !== '0x0') {
      parts.push(t('ephemeral', { owner: stat.ephemeralOwner }));
    }
  } else if (event.kind === 'childrenChanged') {
    parts.push(
      before !== null && before.numChildren !== stat.numChildren
        ? t('childrenFrom', {
            from: formatNumber(before.numChildren, locale),
            to: formatNumber(stat.numChildren, locale),
          })
        : t('children', { count: stat.numChildren }),
    );
  } else if (event.kind === 'aclChanged') {
    parts.push(t('acl', { version: String(stat.aversion) }));
  }
  if (event.folded > 0) parts.push(t('folded', { count: formatNumber(event.folded, locale) }));
  return parts.join(' · ');
}

export function useGapText(): (row: GapRow) => string {
  const t = useTranslations('live.gaps');
  const { locale } = useDisplay();
  return ({ gap: { count, reason } }) =>
    count === null ? t(reason) : `${t(reason)} · ${t('count', { count: formatNumber(count, locale) })}`;
}
