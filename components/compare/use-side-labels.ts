import { useTranslations } from 'use-intl';
import { useDisplay } from '@/components/ui/display';
import { useReadablePath } from '@/components/ui/readable-path';
import type { ComparedSide, ComparisonView } from '@/lib/api/comparisons';
import { formatAbsolute } from '@/lib/base/format';
import { useClusters } from '@/lib/queries/clusters';
import { directionOf, isLive, sidesOf, type Direction } from './direction';

/** Returns the names of both sides, and those of the old and the new values: "prod now" and "after a sync from dev". */
export function useSideLabels(view: ComparisonView): Record<keyof Direction | 'left' | 'right', string> {
  const t = useTranslations('compare.values');
  const { locale, zone } = useDisplay();
  const readable = useReadablePath();
  const clusters = useClusters().data?.clusters;
  const sides = sidesOf(view);
  const { left, right } = sides;
  const sharesCluster = left.kind === 'tree' && right.kind === 'tree' && left.cluster === right.cluster;
  const nameOf = (side: ComparedSide, file: string | undefined): string => {
    if (side.kind === 'upload') return side.name ?? t('file');
    if (side.kind === 'backup') return left.kind === right.kind ? (file ?? t('backup')) : t('backup');
    const label = clusters?.find(({ id }) => id === side.cluster)?.label ?? side.cluster;
    const name = sharesCluster && left.path !== right.path ? readable(side.path) : label;
    return side.at === undefined ? name : t('at', { name, time: formatAbsolute(side.at, locale, zone) });
  };
  const one = nameOf(left, view.left.file?.name);
  const other = nameOf(right, view.right.file?.name);
  // Two clusters can share a label, and two files a name.
  const names =
    one === other
      ? { left: t('left', { name: one }), right: t('right', { name: other }) }
      : { left: one, right: other };
  const labelOf = (which: 'left' | 'right'): string => {
    const name = names[which];
    if (which === 'left' && isLive(right)) return t('synced', { name });
    return isLive(sides[which]) ? t('now', { name }) : name;
  };
  const { before, after } = directionOf(sides);
  return { ...names, before: labelOf(before), after: labelOf(after) };
}
