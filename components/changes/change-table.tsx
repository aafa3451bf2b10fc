'use client';

import { CircleCheck, CircleHelp, CircleX, Undo2 } from 'lucide-react';
import { useTranslations } from 'use-intl';
import { Badge, type Tone } from '@/components/ui/badge';
import { CopyRoute } from '@/components/ui/copy-route';
import { OpenCell, PathCell, ReasonCell, WhoCell } from '@/components/ui/record-cells';
import { Table, type Column } from '@/components/ui/table';
import { Time } from '@/components/ui/time';
import type { ChangeOutcome, ChangeRow } from '@/lib/api/changes';
import { useClusters } from '@/lib/queries/clusters';
import { recordedAuthor, useRecordedDetails } from './recorded-text';

const outcomes = {
  done: { tone: 'neutral', icon: CircleCheck },
  failed: { tone: 'danger', icon: CircleX },
  unknown: { tone: 'warn', icon: CircleHelp },
} as const satisfies Record<ChangeOutcome, { tone: Tone; icon: typeof CircleCheck }>;

export interface ChangeTableProps {
  readonly cluster: string;
  readonly label: string;
  readonly changes: readonly ChangeRow[];
  /** False if all rows belong to one znode. */
  readonly withPath: boolean;
  readonly onOpen: (id: number) => void;
}

export function ChangeTable({ cluster, label, changes, withPath, onOpen }: ChangeTableProps) {
  const t = useTranslations('journal');
  const clusters = useClusters().data?.clusters ?? [];
  const recordedDetails = useRecordedDetails();
  const columns: Column<ChangeRow>[] = [
    { key: 'at', head: t('at'), cell: ({ at }) => <Time at={at} /> },
    {
      key: 'kind',
      head: t('kind'),
      cell: (row) => <KindCell row={row} onOpen={onOpen} />,
      className: 'whitespace-nowrap',
    },
    {
      key: 'path',
      head: t('path'),
      cell: ({ path, copy }) =>
        copy === null ? (
          <PathCell path={path} />
        ) : (
          <CopyRoute copy={copy} target={cluster} clusters={clusters} />
        ),
      className: 'min-w-40',
    },
    {
      key: 'who',
      head: t('who'),
      cell: (row) => (
        <WhoCell
          name={row.name ?? row.recorded?.user ?? null}
          address={row.recorded ? recordedAuthor(row) : row.address}
        />
      ),
      className: 'whitespace-nowrap',
    },
    {
      key: 'reason',
      head: t('reason'),
      cell: (row) =>
        row.recorded ? (
          <span className="text-xs text-ink-2">{recordedDetails(row)}</span>
        ) : (
          <ReasonCell reason={row.reason} />
        ),
      className: 'min-w-32',
    },
    { key: 'outcome', head: t('outcome'), cell: (row) => <Outcome row={row} /> },
  ];
  return (
    <Table
      label={label}
      columns={columns.filter(({ key }) => withPath || key !== 'path')}
      rows={changes}
      rowKey={({ id }) => String(id)}
    />
  );
}

interface KindCellProps {
  readonly row: ChangeRow;
  readonly onOpen: (id: number) => void;
}

function KindCell({ row, onOpen }: KindCellProps) {
  const t = useTranslations('journal');
  if (row.kind === 'gap') return <span className="text-warn-text">{t('kinds.gap')}</span>;
  return (
    <span className="inline-flex items-center gap-1.5">
      {row.undoes !== null && <Undo2 aria-label={t('isUndo')} size={13} className="text-ink-3" />}
      <OpenCell
        label={t('openOf', { what: t(`kinds.${row.kind}`), path: row.path })}
        onOpen={() => onOpen(row.id)}
      >
        {t(`kinds.${row.kind}`)}
      </OpenCell>
      {row.items !== null && (
        <span className="tnum text-xs text-ink-3">{t('items', { count: row.items })}</span>
      )}
    </span>
  );
}

export function Outcome({ row }: { readonly row: ChangeRow }) {
  const t = useTranslations('journal');
  const { tone, icon } = outcomes[row.outcome];
  if (row.undoneBy !== null) {
    return (
      <Badge icon={Undo2} tone="accent">
        {t('undone')}
      </Badge>
    );
  }
  return (
    <Badge icon={icon} tone={tone} title={row.message ?? undefined}>
      {t(`outcomes.${row.outcome}`)}
    </Badge>
  );
}
