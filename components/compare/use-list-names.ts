import { useTranslations } from 'use-intl';
import type { ComparisonList, ComparisonView } from '@/lib/api/comparisons';
import { isLive } from './direction';
import { useSideLabels } from './use-side-labels';

type Names = Readonly<Record<'left' | 'right', string>>;

const shortChars = 24;

/** Two long paths of one cluster would be cut before the names in which they differ. */
function withoutSharedStart({ left, right }: Names): Names {
  let start = 0;
  for (let at = 0; at < left.length && left[at] === right[at]; at += 1) if (left[at] === '/') start = at;
  const isShortened = left.startsWith('/') && start > 0 && Math.max(left.length, right.length) > shortChars;
  return isShortened ? { left: `…${left.slice(start)}`, right: `…${right.slice(start)}` } : { left, right };
}

/** Returns the name of each list, such as "Only in staging". */
export function useListNames(view: ComparisonView): Record<ComparisonList, string> {
  const t = useTranslations('compare');
  const labels = withoutSharedStart(useSideLabels(view));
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
