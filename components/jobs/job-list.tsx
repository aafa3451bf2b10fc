'use client';

import {
  Ban,
  CircleCheck,
  CircleDashed,
  CirclePause,
  CircleX,
  Hourglass,
  LoaderCircle,
  TriangleAlert,
} from 'lucide-react';
import { useTranslations } from 'use-intl';
import { Badge, type Tone } from '@/components/ui/badge';
import { CopyRoute } from '@/components/ui/copy-route';
import { useDisplay } from '@/components/ui/display';
import { formatNumber } from '@/lib/base/format';
import { Skeleton } from '@/components/ui/panel';
import { OpenCell, PathCell, ReasonCell, WhoCell } from '@/components/ui/record-cells';
import { EmptyState, ErrorState } from '@/components/ui/states';
import { Table, type Column } from '@/components/ui/table';
import { Time } from '@/components/ui/time';
import type { JobState, JobView } from '@/lib/api/jobs';
import { useClusters } from '@/lib/queries/clusters';
import { useJobs } from '@/lib/queries/jobs';

const stateBadges = {
  planning: { tone: 'neutral', icon: LoaderCircle },
  planned: { tone: 'neutral', icon: CircleDashed },
  running: { tone: 'accent', icon: LoaderCircle },
  done: { tone: 'neutral', icon: CircleCheck },
  failed: { tone: 'danger', icon: CircleX },
  cancelled: { tone: 'neutral', icon: CirclePause },
  interrupted: { tone: 'warn', icon: TriangleAlert },
  waiting: { tone: 'accent', icon: Hourglass },
  refused: { tone: 'neutral', icon: Ban },
} as const satisfies Record<JobState, { tone: Tone; icon: typeof CircleCheck }>;

export interface JobListProps {
  readonly cluster: string;
  readonly onOpen: (id: string) => void;
}

export function JobList({ cluster, onOpen }: JobListProps) {
  const t = useTranslations('jobs.list');
  const columns = useColumns(onOpen);
  const query = useJobs(cluster);
  if (query.data === undefined) {
    if (query.error === null) return <Skeleton className="m-3 h-32" />;
    return <ErrorState error={query.error} onRetry={() => void query.refetch()} />;
  }
  if (query.data.jobs.length === 0) return <EmptyState title={t('empty')}>{t('emptyNext')}</EmptyState>;
  return <Table label={t('jobs')} columns={columns} rows={query.data.jobs} rowKey={({ id }) => id} />;
}

function useColumns(onOpen: (id: string) => void): Column<JobView>[] {
  const t = useTranslations('jobs.list');
  const kinds = useTranslations('journal.kinds');
  const clusters = useClusters().data?.clusters ?? [];
  return [
    { key: 'when', head: t('when'), cell: ({ plannedAt }) => <Time at={plannedAt} /> },
    {
      key: 'what',
      head: t('what'),
      cell: ({ id, kind, path }) => (
        <OpenCell label={t('openOf', { what: kinds(kind), path })} onOpen={() => onOpen(id)}>
          {kinds(kind)}
        </OpenCell>
      ),
      className: 'whitespace-nowrap',
    },
    {
      key: 'state',
      head: t('state'),
      cell: ({ state, error }) => (
        <Badge {...stateBadges[state]} title={error?.message}>
          {t(`states.${state}`)}
        </Badge>
      ),
    },
    {
      key: 'path',
      head: t('path'),
      cell: ({ path, copy, cluster }) =>
        copy === null ? (
          <PathCell path={path} />
        ) : (
          <CopyRoute copy={copy} target={cluster} clusters={clusters} />
        ),
      className: 'min-w-40',
    },
    { key: 'progress', head: t('progress'), numeric: true, cell: (view) => <Progress view={view} /> },
    {
      key: 'who',
      head: t('who'),
      cell: ({ by }) => <WhoCell name={by.name} address={by.address} />,
      className: 'whitespace-nowrap',
    },
    {
      key: 'reason',
      head: t('reason'),
      cell: ({ by }) => <ReasonCell reason={by.reason} />,
      className: 'min-w-32',
    },
  ];
}

function Progress({ view }: { readonly view: JobView }) {
  const t = useTranslations('jobs.list');
  const { locale } = useDisplay();
  return (
    <span className="whitespace-nowrap">
      {formatNumber(view.done, locale)} / {formatNumber(view.items, locale)}
      {view.faultCount > 0 && (
        <span className="ml-1.5 text-danger-text">{t('faults', { count: view.faultCount })}</span>
      )}
    </span>
  );
}
