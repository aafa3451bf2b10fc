import { useTranslations } from 'use-intl';
import type { ComparisonList, ComparisonView } from '@/lib/api/comparisons';
import { isLive } from './direction';
import { useSideLabels } from './use-side-labels';

/** Returns the name of each list, such as "Only in staging". */
export function useListNames(view: ComparisonView): Record<ComparisonList, string> {
  const t = useTranslations('compare');
  const labels = useSideLabels(view);
  const onlyIn = (own: 'left' | 'right', other: 'left' | 'right'): string => {
    const { side } = view[other];
    const isThenAndNow = isLive(view[own].side) && side.kind === 'tree' && side.at !== undefined;
    return t('lists.only', { name: isThenAndNow ? t('values.now', { name: labels[own] }) : labels[own] });
  };
  return {
    left: onlyIn('left', 'right'),
    right: onlyIn('right', 'left'),
    different: t('lists.different'),
    unread: t('lists.unread'),
  };
}
