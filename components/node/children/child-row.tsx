'use client';

import { Ellipsis, Zap } from 'lucide-react';
import { memo, useContext, type ReactNode } from 'react';
import { useTranslations } from 'use-intl';
import { useDraft } from '@/components/editing/use-draft';
import { CertaintyMark } from '@/components/ui/certainty-note';
import { cx } from '@/components/ui/cx';
import { useDisplay } from '@/components/ui/display';
import { useNow } from '@/components/ui/now';
import { phoneRowClass } from '@/components/ui/phone-row';
import { ReadablePath, useReadablePath } from '@/components/ui/readable-path';
import { PendingMark, ProtectedMark } from '@/components/ui/row-mark';
import { useErrorLine } from '@/components/ui/server-text';
import { SiblingName } from '@/components/ui/sibling-name';
import { Time } from '@/components/ui/time';
import { Bytes, Num } from '@/components/ui/values';
import type { PendingChange } from '@/components/ui/znode-commands';
import type { StatView } from '@/lib/api/common';
import type { SubtreeSize } from '@/lib/api/sizes';
import type { ListedValue } from '@/lib/api/znodes';
import { formatAbsolute, formatAge } from '@/lib/base/format';
import { driftOf } from '@/lib/data/editing/edit';
import { isWithin, nodeName } from '@/lib/protocol/path';
import { OwnMovesContext } from '@/lib/queries/own-moves';
import type { RowStat } from '@/lib/queries/row-stats';
import { isValueRecord } from '../value/value-record';
import { cellValueOf } from './cell-value';
import { nameClass, rowClass, type Columns, type ChildColumn } from './columns';
import { InstanceCells } from './instance-cells';
import type { InstanceRow } from './instance-rows';
import { DraftMark, ValueInput, ValueText, type CellExit } from './value-cell';

interface ChildRowProps {
  readonly cluster: string;
  readonly path: string;
  readonly id: string;
  readonly index: number;
  readonly heightPx: number;
  readonly around: string;
  readonly columns: Columns;
  readonly row: RowStat | undefined;
  readonly listed: ListedValue | undefined;
  /** Only set if the children are shown as instances. */
  readonly instance: InstanceRow | undefined;
  /** A Dubbo rule may replace the instance's weight. */
  readonly isOverridden: boolean;
  /** Undefined if the subtree was not measured. */
  readonly size: SubtreeSize | undefined;
  readonly pending: PendingChange | undefined;
  readonly isProtected: boolean;
  readonly isDeleted: boolean;
  readonly isActive: boolean;
  readonly isSelected: boolean;
  /** Set while the value is edited. */
  readonly onExit: ((exit: CellExit) => void) | null;
}

/** The table handles the clicks and keys of all rows. It finds the parts by their `data-` attributes. */
export const ChildRow = memo(function ChildRow(props: ChildRowProps) {
  const { index, heightPx, columns, row, size, isDeleted, isSelected } = props;
  const t = useTranslations('node.children');
  return (
    <div
      id={props.id}
      role="row"
      data-index={index}
      aria-rowindex={index + 2}
      aria-selected={isSelected}
      style={{ height: heightPx, transform: `translateY(${index * heightPx}px)` }}
      className={cx(
        rowClass,
        phoneRowClass,
        'absolute top-0 left-0 w-full border-b border-line text-sm max-sm:content-center',
        'sm:overflow-clip',
        isDeleted ? 'bg-danger-soft' : isSelected ? 'bg-selected' : 'hover:bg-hover',
        props.isActive && '-outline-offset-2 outline-accent-text group-focus-visible/grid:outline-2',
      )}
    >
      <NameCell {...props} />
      {columns.hasValues && <ValueCell {...props} />}
      {/* While the value is edited (`onExit` is set), its input takes the space of the numeric columns. */}
      {props.pending !== undefined && !isDeleted ? (
        <span role="gridcell" className="flex">
          <PendingMark change={props.pending} />
        </span>
      ) : columns.instances !== undefined && props.instance !== undefined ? (
        <InstanceCells layout={columns.instances} row={props.instance} isOverridden={props.isOverridden} />
      ) : (
        props.onExit === null && (
          <div className="flex gap-x-2 max-sm:contents">
            {columns.figures.map(([figure, classes]) => {
              const content = cells[figure](row?.stat ?? null, size);
              return (
                <span
                  key={figure}
                  role="gridcell"
                  className={cx(
                    'relative shrink-0 truncate text-right text-xs text-ink-2 sm:leading-5',
                    classes,
                  )}
                >
                  {content !== null && figure !== 'modified' && (
                    <span aria-hidden className="mr-1 sm:hidden">
                      {t(figure)}
                    </span>
                  )}
                  {content}
                </span>
              );
            })}
          </div>
        )
      )}
    </div>
  );
});

function NameCell({ path, around, columns, row, instance, isDeleted, isProtected }: ChildRowProps) {
  const address = instance?.instance?.address ?? '';
  const t = useTranslations('node.children');
  const owner = row?.stat?.ephemeralOwner ?? '0x0';
  return (
    <span
      role="gridcell"
      className={cx('flex items-center gap-1 max-sm:-order-3 max-sm:flex-1 sm:h-full', nameClass(columns))}
    >
      {row !== undefined && row.changes > 0 && (
        <span key={row.changes} data-glow aria-hidden className="pointer-events-none absolute inset-0" />
      )}
      <button
        type="button"
        tabIndex={-1}
        data-name
        className={cx('relative min-w-0', isDeleted ? 'text-danger-text line-through' : 'link')}
      >
        {address === '' ? (
          <SiblingName name={nodeName(path)} around={around} />
        ) : (
          <ReadablePath path={address} truncate />
        )}
      </button>
      {owner !== '0x0' && (
        <span
          role="img"
          aria-label={t('ephemeral')}
          title={`${t('ephemeral')} · ${owner}`}
          className="relative shrink-0 text-accent-text"
        >
          <Zap aria-hidden size={12} />
        </span>
      )}
      {isProtected && <ProtectedMark />}
      {isDeleted && <span className="shrink-0 text-xs font-medium text-danger-text">{t('deleted')}</span>}
      <CertaintyMark certainty={row?.certainty} />
      <button
        type="button"
        tabIndex={-1}
        data-menu
        aria-label={t('menu')}
        className="relative -my-1 ml-auto flex h-7 w-8 shrink-0 items-center justify-center text-ink-2 sm:pointer-fine:hidden"
      >
        <Ellipsis aria-hidden size={15} />
      </button>
    </span>
  );
}

function ValueCell({ cluster, path, row, listed, isDeleted, onExit }: ChildRowProps) {
  const t = useTranslations('node.children');
  const readable = useReadablePath();
  const errorLine = useErrorLine();
  const kept = useDraft(cluster, path, 'value', isValueRecord);
  const record = kept.value;
  const node = listed?.node ?? null;
  const stat = row?.stat ?? null;
  const value = cellValueOf(row, listed, record);
  // A znode that has just moved cannot be read at its old path. Its row is about to go, so it does not show "unknown".
  const hasMoved = useContext(OwnMovesContext).some(({ from }) => isWithin(path, from));
  return (
    <span
      role="gridcell"
      data-value
      title={row?.fault ? errorLine(row.fault) : undefined}
      className={cx(
        'relative flex h-6 min-w-0 flex-1 cursor-text items-center gap-1 rounded-base px-1.5 max-sm:-ml-1.5',
        record !== null && 'bg-accent-soft',
      )}
    >
      {onExit !== null && node?.masked === false ? (
        <ValueInput
          label={t('valueOf', { name: readable(nodeName(path)) })}
          node={node}
          kept={kept}
          onExit={onExit}
        />
      ) : (
        !isDeleted &&
        !(hasMoved && value.kind === 'unknown') && (
          <>
            <ValueText value={value} bytes={stat?.dataLength ?? 0} />
            {record !== null && <DraftMark drift={driftOf(record.base, stat ?? record.base)} />}
          </>
        )
      )}
    </span>
  );
}

const cells: Record<ChildColumn, (stat: StatView | null, size: SubtreeSize | undefined) => ReactNode> = {
  znodes: (_, size) => (size ? <Num value={size.znodes} /> : null),
  bytes: (_, size) => (size ? <Bytes value={size.bytes} /> : null),
  added: (_, size) => (size ? <Num value={size.newZnodes} /> : null),
  size: (stat) => stat && <Bytes value={stat.dataLength} />,
  children: (stat) => stat && <Num value={stat.numChildren} />,
  version: (stat) => stat && <Num value={stat.version} />,
  modified: (stat) => (stat !== null && stat.mtime > 0 ? <Modified at={stat.mtime} /> : null),
};

/** A narrow pane has room only for the age. */
function Modified({ at }: { readonly at: number }) {
  const { locale, zone } = useDisplay();
  const now = useNow();
  return (
    <>
      <Time at={at} className="@max-[980px]:hidden" />
      <span title={formatAbsolute(at, locale, zone)} className="tnum @min-[980px]:hidden">
        {formatAge(at, now, locale)}
      </span>
    </>
  );
}
