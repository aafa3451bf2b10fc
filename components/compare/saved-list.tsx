'use client';

import { Play, Trash2 } from 'lucide-react';
import { useTranslations } from 'use-intl';
import { Badge } from '@/components/ui/badge';
import { IconButton } from '@/components/ui/button';
import { Panel } from '@/components/ui/panel';
import { ErrorNote } from '@/components/ui/states';
import { Table, type Column } from '@/components/ui/table';
import { useToast } from '@/components/ui/toast';
import { Time } from '@/components/ui/time';
import type { SavedView } from '@/lib/api/saved-comparisons';
import { parseBackupTimes } from '@/lib/api/backup-times';
import { useSavedComparisons, useSavedStep } from '@/lib/queries/comparisons';
import { SideName } from './side-name';

export interface SavedListProps {
  readonly cluster: string;
  readonly onOpen: (saved: SavedView) => void;
}

/** Lists saved comparisons with their last result. Renders nothing if there are none. */
export function SavedList({ cluster, onOpen }: SavedListProps) {
  const t = useTranslations('compare.saved');
  const { data, error, refetch } = useSavedComparisons(cluster);
  const step = useSavedStep(cluster);
  const toast = useToast();
  const remove = ({ id, name }: SavedView): void =>
    step.mutate({ step: 'remove', id }, { onSuccess: () => toast({ title: t('removed', { name }) }) });
  const columns: Column<SavedView>[] = [
    {
      key: 'name',
      head: t('columns.name'),
      cell: (saved) => (
        <button
          type="button"
          aria-label={t('open', { name: saved.name })}
          className="link text-left wrap-anywhere"
          onClick={() => onOpen(saved)}
        >
          {saved.name}
        </button>
      ),
    },
    {
      key: 'result',
      phone: 'aside',
      head: t('columns.result'),
      cell: (saved) => <LastResult saved={saved} />,
    },
    {
      key: 'ran',
      head: t('columns.ran'),
      cell: ({ last }) => (last === null ? null : <Time at={last.at} />),
      className: 'whitespace-nowrap',
    },
    { key: 'schedule', head: t('columns.schedule'), cell: (saved) => <Schedule saved={saved} /> },
    {
      key: 'sides',
      phone: 'hidden',
      head: t('columns.sides'),
      cell: ({ left, right }) => (
        <span className="flex flex-col">
          <SideName side={left} />
          <SideName side={right} />
        </span>
      ),
    },
    {
      key: 'actions',
      head: <span className="sr-only">{t('columns.actions')}</span>,
      cell: (saved) => (
        <span className="flex justify-end">
          <IconButton
            icon={Play}
            label={t('run', { name: saved.name })}
            disabled={saved.running}
            onClick={() => step.mutate({ step: 'run', id: saved.id })}
          />
          <IconButton icon={Trash2} label={t('remove', { name: saved.name })} onClick={() => remove(saved)} />
        </span>
      ),
    },
  ];
  if (error !== null && data === undefined)
    return <ErrorNote error={error} onRetry={() => void refetch()} className="mt-3" />;
  if (data === undefined || data.comparisons.length === 0) return null;
  return (
    <Panel flush title={t('title')} className="mt-3">
      {step.error !== null && <ErrorNote error={step.error} className="m-3" />}
      <Table label={t('title')} columns={columns} rows={data.comparisons} rowKey={({ id }) => id} />
    </Panel>
  );
}

function Schedule({ saved: { when, timeZone } }: { readonly saved: SavedView }) {
  const t = useTranslations('compare.saved');
  const times = when === null ? null : parseBackupTimes(when);
  if (times === null) return t('manual');
  if (typeof times !== 'string' && times.kind === 'daily')
    return t('dailyAt', { at: times.at, zone: timeZone });
  return `${when} (${timeZone})`;
}

function LastResult({ saved: { last, running } }: { readonly saved: SavedView }) {
  const t = useTranslations('compare.saved');
  if (running) return <Badge tone="accent">{t('running')}</Badge>;
  if (last === null) return <span className="text-ink-2">{t('never')}</span>;
  if (last.counts === null)
    return (
      <span className="flex flex-wrap items-center gap-1.5">
        <Badge tone="danger">{t('failed')}</Badge>
        <span lang="en" className="text-xs text-ink-2">
          {last.fault}
        </span>
      </span>
    );
  const { left, right, different, unread } = last.counts;
  const count = left + right + different;
  const { missing, unmatchedRules = [] } = last;
  const notes = [
    missing !== undefined && t('missing', { side: missing }),
    unread > 0 && t('unread', { count: unread }),
    unmatchedRules.length > 0 && t('unmatched', { count: unmatchedRules.length }),
  ].filter(Boolean);
  return (
    <span className="flex flex-wrap items-center gap-1.5">
      {count > 0 && <Badge tone="warn">{t('differs', { count })}</Badge>}
      {count === 0 && unread === 0 && <Badge tone="good">{t('equal')}</Badge>}
      {notes.length > 0 && <span className="text-xs text-ink-2">{notes.join(' · ')}</span>}
    </span>
  );
}
