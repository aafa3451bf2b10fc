'use client';

import { EyeOff, TriangleAlert } from 'lucide-react';
import { useTranslations } from 'use-intl';
import { cx } from '@/components/ui/cx';
import { Skeleton } from '@/components/ui/panel';
import { Time } from '@/components/ui/time';
import { VisibleText } from '@/components/ui/visible-text';
import type { Instance } from '@/lib/api/instances';
import type { InstanceColumn, InstanceLayout } from './instance-columns';
import { cellTextOf, type InstanceField, type InstanceRow } from './instance-rows';
import { useFieldWords } from './use-instances';

interface InstanceCellsProps {
  readonly layout: InstanceLayout;
  readonly row: InstanceRow;
  readonly isOverridden: boolean;
}

/** On a phone, these values do not explain themselves without their header. */
const labelled: readonly InstanceField[] = ['zone', 'sslPort', 'id', 'rack', 'weight'];
/** On a phone, the cells share one line, and these fields are truncated first. */
const minor: readonly InstanceField[] = ['id', 'otherListeners', 'application'];
const uncutCharacters = 8;

/** The cells after the address, or why a child has none. */
export function InstanceCells({ layout, row: { instance, other }, isOverridden }: InstanceCellsProps) {
  const t = useTranslations('node.children.instances');
  if (instance === undefined)
    return (
      <span
        role="gridcell"
        aria-colspan={layout.columns.length}
        className="relative flex items-center gap-1 text-xs text-ink-2 italic"
      >
        {(other === 'masked' || other === 'noAuth') && <EyeOff aria-hidden size={12} />}
        {other === 'loading' ? <Skeleton className="h-3 w-16" /> : t(`others.${other}`)}
      </span>
    );
  return (
    <div className="flex min-w-0 flex-1 items-center gap-x-2 max-sm:basis-full max-sm:gap-x-3">
      {layout.columns.map((column) => (
        <Cell
          key={column.field}
          {...{ column, instance }}
          isOverridden={isOverridden && column.field === 'weight'}
        />
      ))}
    </div>
  );
}

interface CellProps {
  readonly column: InstanceColumn;
  readonly instance: Instance;
  readonly isOverridden: boolean;
}

function Cell({ column: { field, style, isFigure }, instance, isOverridden }: CellProps) {
  const t = useTranslations('node.children.instances');
  const words = useFieldWords();
  const text = field === 'since' ? '' : cellTextOf(instance, field, words);
  const isOff = field === 'status' && text !== 'UP';
  return (
    <span
      role="gridcell"
      title={text || undefined}
      style={style}
      className={cx(
        'relative min-w-0 truncate text-xs max-sm:!min-w-0 max-sm:!grow-0 max-sm:!basis-auto max-sm:empty:hidden',
        isFigure && 'tnum text-right',
        text.length <= uncutCharacters ? 'max-sm:!shrink-0' : minor.includes(field) && 'max-sm:!shrink-20',
        (field === 'since' || field === 'level') && 'max-sm:hidden',
        isOff ? 'font-medium text-warn-text' : (field === 'since' || field === 'id') && 'text-ink-2',
      )}
    >
      {text !== '' && (labelled.includes(field) || text === words.notStored) && (
        <span aria-hidden className="mr-1 text-ink-2 sm:hidden">
          {t(`columns.${field}`)}
        </span>
      )}
      {isOverridden && (
        <span role="img" aria-label={t('overridden')} title={t('overridden')} className="mr-1 text-warn-text">
          <TriangleAlert aria-hidden size={12} className="inline align-[-1px]" />
        </span>
      )}
      {field === 'since'
        ? instance.since !== null && <Time at={instance.since} hidesSeconds />
        : text !== '' && <VisibleText text={text} />}
    </span>
  );
}
