'use client';

import { ArrowLeft, EyeOff, ListOrdered } from 'lucide-react';
import { useMemo } from 'react';
import { useTranslations } from 'use-intl';
import { Badge } from '@/components/ui/badge';
import { Button } from '@/components/ui/button';
import { useDisplay } from '@/components/ui/display';
import { Link } from '@/components/ui/link';
import { usePageReading } from '@/components/ui/page-reading';
import { formatNumber } from '@/lib/base/format';
import { SequenceLimitNote } from '@/components/ui/sequence-limit-note';
import { Panel } from '@/components/ui/panel';
import { ReadablePath, useReadablePath } from '@/components/ui/readable-path';
import { EmptyState, ErrorNote } from '@/components/ui/states';
import { Table, type Column } from '@/components/ui/table';
import { Time } from '@/components/ui/time';
import { Unknown } from '@/components/ui/values';
import type { LockEntry, LockQueue, LocksResponse } from '@/lib/api/locks';
import { mayWarn } from '@/lib/api/member-facts/reading-costs';
import { joinPath } from '@/lib/protocol/path';
import { pagePaths } from '@/lib/queries/paths';
import { useReadOnOpen, useWatchesBytes } from '@/lib/queries/read-on-open';
import { useReadWatches } from '@/lib/queries/watches';
import { LockAge } from './lock-age';
import { LongWait } from './long-wait';
import { OwnerCell } from './owner-cell';
import type { LockRelease } from './release';

export interface LockQueuesProps {
  readonly cluster: string;
  readonly locks: LocksResponse;
  /** Search results are already shown above, so do not suggest a search. */
  readonly searched: boolean;
  readonly busy: boolean;
  readonly onRefresh: () => void;
  readonly onBack: () => void;
  /** Null if the cluster does not allow changes. */
  readonly onRelease: ((release: LockRelease) => void) | null;
}

export function LockQueues(props: LockQueuesProps) {
  const { cluster, locks, searched, busy, onRefresh, onBack, onRelease } = props;
  const t = useTranslations('locks');
  const readable = useReadablePath();
  const words = useTranslations('sessions');
  const watches = useReadWatches(cluster);
  const waits = locks.queues.some(({ entries }) => entries.some(({ waitsFor }) => waitsFor !== null));
  const bytes = useWatchesBytes(cluster);
  const needsConfirmation = useReadOnOpen(watches, cluster, waits ? bytes : undefined);
  const { locale } = useDisplay();
  const entries = locks.queues.reduce((sum, queue) => sum + queue.entries.length, 0);
  usePageReading({
    at: locks.at,
    busy,
    onRefresh: () => {
      onRefresh();
      if (waits && !needsConfirmation) watches.mutate();
    },
  });
  return (
    <>
      <div className="flex flex-wrap items-center gap-2">
        <Button icon={ArrowLeft} onClick={onBack}>
          {t('all')}
        </Button>
        <h2 className="min-w-0 text-sm">
          <Link href={pagePaths.tree(cluster, locks.path)} className="link">
            <ReadablePath path={locks.path} truncate />
          </Link>
        </h2>
        <span className="ml-auto flex flex-wrap items-center gap-2">
          {needsConfirmation && (
            <Button busy={watches.isPending} title={words('watches.cost')} onClick={() => watches.mutate()}>
              {t('readWatches')}
            </Button>
          )}
        </span>
      </div>
      <SequenceLimitNote used={locks.numbersUsed} className="rounded-base" />
      {watches.error !== null && <ErrorNote error={watches.error} />}
      {locks.queues.map((queue) => (
        <QueuePanel
          key={`${queue.family} ${queue.kind}`}
          cluster={cluster}
          path={locks.path}
          queue={queue}
          onRelease={onRelease}
        />
      ))}
      {locks.queues.length > 0 && locks.sessionsAt !== null && !mayWarn(locks.sessionsAt, locks.at) && (
        <p className="text-xs text-ink-3">
          {t.rich('sessionsAt', { time: () => <Time at={locks.sessionsAt!} /> })}
        </p>
      )}
      {locks.queues.length === 0 && (
        <EmptyState icon={ListOrdered} title={t('none', { path: readable(locks.path) })}>
          {t('noneNext', { count: locks.children })} {!searched && t('noneSearch')}
        </EmptyState>
      )}
      {locks.queues.length > 0 && entries < locks.recognised && (
        <p className="text-xs text-ink-3">
          {t('more', {
            shown: formatNumber(entries, locale),
            total: formatNumber(locks.recognised, locale),
          })}
        </p>
      )}
    </>
  );
}

interface QueueProps {
  readonly cluster: string;
  readonly path: string;
  readonly queue: LockQueue;
  readonly onRelease: LockQueuesProps['onRelease'];
}

/** Only two recipes prove an election. For the others, the note says that the path suggests it. */
function noteOf({ kind, use }: LockQueue) {
  if (kind === 'latch' || kind === 'leader') return kind;
  return use === 'lock' && kind === 'readWrite' ? 'exclusive' : use;
}

function QueuePanel(props: QueueProps) {
  const { queue } = props;
  const t = useTranslations('locks');
  const holders = queue.entries.filter(({ holds }) => holds);
  const hasAges = queue.entries.some(({ hidden }) => !hidden);
  const columns = useColumns(props).filter(({ key }) => key !== 'since' || hasAges);
  const counts = { holders: holders.length, waiting: queue.entries.length - holders.length };
  return (
    <Panel
      flush
      title={
        <>
          {t(`kinds.${queue.use}`)}{' '}
          <span className="font-normal text-ink-2">{t(`families.${queue.family}`)}</span>
        </>
      }
      note={t('counts', counts)}
    >
      <p className="flex flex-wrap items-center gap-2 border-b border-line px-3 py-1.5 text-xs text-ink-2">
        {queue.longWait !== null && <LongWait since={queue.longWait} />}
        {t(`kindNotes.${noteOf(queue)}`)}
      </p>
      <Table
        label={t(`kinds.${queue.use}`)}
        columns={columns}
        rows={queue.entries}
        rowKey={({ name }) => name}
        className="max-h-[max(320px,calc(100dvh-300px))]"
      />
    </Panel>
  );
}

function useColumns({ cluster, path, queue, onRelease }: QueueProps): readonly Column<LockEntry>[] {
  const t = useTranslations('locks');
  return useMemo((): readonly Column<LockEntry>[] => {
    const positions = new Map(queue.entries.map(({ name }, index) => [name, index + 1]));
    const next = new Set(queue.entries.flatMap((entry) => entry.next));
    const hasWatches = queue.entries.some((entry) => entry.waitsFor !== null && entry.watches !== null);
    const watches: Column<LockEntry> = {
      key: 'watches',
      head: t('columns.watches'),
      phone: 'hidden',
      className: 'text-xs',
      cell: (entry) => <WatchCell entry={entry} />,
    };
    const byName = new Map(queue.entries.map((entry) => [entry.name, entry]));
    const release: Column<LockEntry> = {
      key: 'release',
      head: <span className="sr-only">{t('columns.action')}</span>,
      numeric: true,
      phone: 'aside',
      cell: (entry) =>
        entry.holds && (
          <Button
            onClick={() =>
              onRelease?.({
                path,
                holder: entry,
                next: entry.next.flatMap((name) => byName.get(name) ?? []),
                waiting: queue.entries.filter(({ holds }) => !holds).length,
              })
            }
          >
            {t('release.open')}…
          </Button>
        ),
    };
    return [
      {
        key: 'place',
        head: t('columns.place'),
        className: 'whitespace-nowrap',
        cell: ({ name, holds, reads }) => (
          <span className="flex items-center gap-1.5">
            <span className="tnum w-5 text-right text-ink-3">{positions.get(name)}</span>
            <Badge tone={holds ? 'accent' : 'neutral'}>
              {queue.kind === 'member'
                ? t('serves')
                : holds
                  ? t(queue.use === 'election' ? 'leads' : 'holds')
                  : next.has(name)
                    ? t('isNext')
                    : t('waits')}
            </Badge>
            {queue.use === 'readWrite' && (
              <span className="text-xs text-ink-2">{reads ? t('reads') : t('writes')}</span>
            )}
          </span>
        ),
      },
      {
        key: 'client',
        head: t('columns.client'),
        phone: 'title',
        cell: (entry) => (
          <OwnerCell detailed cluster={cluster} owner={entry} value={entry.value} hidden={entry.hidden} />
        ),
      },
      {
        key: 'node',
        head: t('columns.node'),
        phone: 'hidden',
        className: 'max-w-72',
        cell: ({ name }) => (
          <Link href={pagePaths.tree(cluster, joinPath(path, name))} className="link block">
            <ReadablePath path={name} truncate />
          </Link>
        ),
      },
      {
        key: 'since',
        head: t('columns.since'),
        hint: t('sinceHint'),
        numeric: true,
        cell: ({ createdAt, hidden }) => (hidden ? <Unknown /> : <LockAge at={createdAt} />),
      },
      ...(hasWatches ? [watches] : []),
      ...(onRelease !== null && queue.kind !== 'member' ? [release] : []),
    ];
  }, [cluster, path, queue, onRelease, t]);
}

/** Shows whether the session has a watch on the znode that it waits for. */
function WatchCell({ entry }: { readonly entry: LockEntry }) {
  const t = useTranslations('locks');
  if (entry.waitsFor === null) return null;
  if (entry.watches === null) return <span className="text-ink-3">{t('watchUnread')}</span>;
  if (entry.watches) return <span title={entry.waitsFor}>{t('watchSeen')}</span>;
  return (
    <Badge tone="warn" icon={EyeOff} title={t('watchMissingHint')}>
      {t('watchMissing')}
    </Badge>
  );
}
