'use client';

import { Bell, BellOff, History, X } from 'lucide-react';
import { useTranslations } from 'use-intl';
import { Badge, type Tone } from '@/components/ui/badge';
import { buttonClass, IconButton } from '@/components/ui/button';
import { Link } from '@/components/ui/link';
import { ReadablePath, useReadablePath } from '@/components/ui/readable-path';
import { Table, type Column } from '@/components/ui/table';
import { Time } from '@/components/ui/time';
import { Tooltip } from '@/components/ui/tooltip';
import { VisibleText } from '@/components/ui/visible-text';
import { pagePaths } from '@/lib/queries/paths';
import { useVisibility } from '@/lib/queries/permissions';
import { ModeSelect } from './add-watch';
import { covers } from './coverage';
import { useWatchList } from './use-watch-list';
import type { ShownLog } from './use-watch-log';
import { useWatchStatus, type WatchStatus } from './use-watch-status';
import type { Watch } from './watch-list';
import { markKey } from './watch-log';

const tones: Readonly<Record<WatchStatus['state'], Tone>> = {
  active: 'good',
  starting: 'neutral',
  offline: 'warn',
  failed: 'warn',
};

export function WatchTable({ cluster, log }: { readonly cluster: string; readonly log: ShownLog }) {
  const t = useTranslations('watches');
  const readable = useReadablePath();
  const { watches, put } = useWatchList(cluster);
  const statusOf = useWatchStatus(cluster);
  const hasChanges = log.entries.some(({ kind }) => kind !== 'gap');
  const columns: readonly Column<Watch>[] = [
    {
      key: 'path',
      head: t('columns.path'),
      className: 'w-[30%] max-w-0',
      cell: ({ path }) => (
        <Link href={pagePaths.tree(cluster, path)} className="link block">
          <ReadablePath path={path} truncate />
        </Link>
      ),
    },
    {
      key: 'mode',
      head: t('mode'),
      cell: ({ path, mode }) => (
        <ModeSelect
          label={t('modeOf', { path: readable(path) })}
          value={mode}
          onChange={(next) => put({ path, mode: next })}
        />
      ),
    },
    {
      key: 'status',
      head: t('columns.status'),
      className: 'sm:min-w-28',
      cell: (watch) => {
        const { state } = statusOf(watch);
        const isMuted = state === 'active' && watch.isMuted === true;
        return (
          <Badge tone={isMuted ? 'neutral' : tones[state]}>{t(`states.${isMuted ? 'muted' : state}`)}</Badge>
        );
      },
    },
    {
      key: 'now',
      head: t('columns.now'),
      className: 'w-[30%] max-w-0 max-sm:flex-1',
      cell: (watch) => <Current cluster={cluster} watch={watch} status={statusOf(watch)} marks={log.marks} />,
    },
    {
      key: 'changed',
      head: t('columns.changed'),
      className: 'min-w-40 text-xs whitespace-nowrap text-ink-2',
      phone: 'hidden',
      cell: (watch) => {
        const newest = log.entries.find((entry) => entry.kind !== 'gap' && covers(watch, entry));
        return newest !== undefined && <Time at={newest.at} ageClassName="text-ink-3" />;
      },
    },
    {
      key: 'actions',
      head: <span className="sr-only">{t('columns.actions')}</span>,
      phone: 'aside',
      cell: (watch) => <Actions cluster={cluster} watch={watch} />,
    },
  ];
  return (
    <Table
      label={t('paths')}
      columns={hasChanges ? columns : columns.filter(({ key }) => key !== 'changed')}
      rows={watches}
      rowKey={({ path }) => path}
      className="sm:max-h-[45dvh]"
    />
  );
}

interface CurrentProps extends Pick<ShownLog, 'marks'> {
  readonly cluster: string;
  readonly watch: Watch;
  readonly status: WatchStatus;
}

/** Shows the znode's value or number of children. They are known only while the watch is active. */
function Current({ cluster, watch, status, marks }: CurrentProps) {
  const t = useTranslations('watches');
  const { sees, showsName } = useVisibility(cluster);
  if (status.state === 'failed') {
    const isHidden = !showsName(watch.path);
    return <span className="text-xs text-warn-text">{isHidden ? t('hiddenPath') : status.reason}</span>;
  }
  const mark = marks[markKey(watch, 'value')];
  if (status.state !== 'active' || mark === undefined || !sees(watch.path)) return null;
  if (mark === null) return <span className="truncate text-xs text-ink-3">{t('missing')}</span>;
  if (watch.mode === 'value' && mark.preview === undefined && mark.omitted === undefined)
    return <span className="truncate text-xs text-ink-3">{t('noValue')}</span>;
  const count = marks[markKey(watch, 'children')]?.children;
  const hasValue = watch.mode !== 'children';
  return (
    <span className="flex min-w-0 gap-2 text-xs">
      {hasValue && mark.omitted !== undefined && (
        <span className="truncate text-ink-3">{t(`omitted.${mark.omitted}`)}</span>
      )}
      {hasValue && mark.preview?.after !== undefined && (
        <span className="truncate font-mono">
          <VisibleText text={mark.preview.after} />
        </span>
      )}
      {count !== undefined && <span className="truncate text-ink-2">{t('children', { count })}</span>}
    </span>
  );
}

function Actions({ cluster, watch }: { readonly cluster: string; readonly watch: Watch }) {
  const t = useTranslations('watches');
  const readable = useReadablePath();
  const { put, remove } = useWatchList(cluster);
  const { path, isMuted = false } = watch;
  return (
    <span className="flex justify-end">
      <Tooltip content={t('history', { path: readable(path) })}>
        <Link
          href={pagePaths.changes(cluster, path)}
          aria-label={t('history', { path: readable(path) })}
          className={buttonClass('quiet', 'w-7 !px-0')}
        >
          <History aria-hidden size={15} />
        </Link>
      </Tooltip>
      <IconButton
        icon={isMuted ? BellOff : Bell}
        label={t(isMuted ? 'unmute' : 'mute', { path: readable(path) })}
        onClick={() => put({ ...watch, isMuted: !isMuted })}
      />
      <IconButton icon={X} label={t('stopPath', { path: readable(path) })} onClick={() => remove(path)} />
    </span>
  );
}
