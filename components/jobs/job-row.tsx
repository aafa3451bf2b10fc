'use client';

import { LoaderCircle } from 'lucide-react';
import { useTranslations } from 'use-intl';
import { Badge, type Tone } from '@/components/ui/badge';
import { routeOf, useChangeAction } from '@/components/ui/change-kinds';
import { ChangeRow } from '@/components/ui/change-row';
import { useDisplay } from '@/components/ui/display';
import { useNow } from '@/components/ui/now';
import { useErrorLine, useReasonText } from '@/components/ui/server-text';
import { VisibleText } from '@/components/ui/visible-text';
import type { JobState, JobView } from '@/lib/api/jobs';
import { formatTime } from '@/lib/base/format';
import { useNamedCluster } from '@/lib/queries/clusters';
import { endedPartly } from './job-subject';
import { useJobAction, useUndoneText } from './use-job-words';

const tones: Readonly<Record<Exclude<JobState, 'done'>, Tone>> = {
  planning: 'neutral',
  planned: 'neutral',
  running: 'accent',
  failed: 'danger',
  cancelled: 'neutral',
  interrupted: 'warn',
  waiting: 'warn',
  refused: 'neutral',
};

export function JobRow({ view, onOpen }: { readonly view: JobView; readonly onOpen: () => void }) {
  const action = useJobAction();
  const detail = useDetail(view);
  return (
    <ChangeRow
      at={view.approval?.asked.at ?? view.plannedAt}
      action={action(view)}
      subject={view.copy === null ? view.path : routeOf(view.copy, view.cluster)}
      detail={
        detail !== '' && (
          <span title={detail} className="truncate">
            <VisibleText text={detail} />
          </span>
        )
      }
      who={<Who view={view} />}
      status={<Status view={view} onOpen={onOpen} />}
      isUndone={view.isUndone}
      onOpen={onOpen}
    />
  );
}

function useDetail(view: JobView): string {
  const t = useTranslations('jobs.list');
  const archived = useTranslations('jobs.archived');
  const changeAction = useChangeAction();
  const undoneText = useUndoneText();
  const reasonText = useReasonText();
  const { zone } = useDisplay();
  const now = useNow();
  const { kind, undoes, restoredTo, items, done, total, faultCount, approval, proposal, by } = view;
  const source = view.copy?.from.cluster === view.cluster ? undefined : view.copy?.from.cluster;
  const sourceLabel = useNamedCluster(source)?.label;
  const entry = undoes?.entry;
  return [
    source !== undefined && t('from', { cluster: sourceLabel ?? source }),
    restoredTo !== undefined &&
      t(kind === 'import' ? 'backupOf' : 'pointInTime', { time: formatTime(restoredTo, now, zone) }),
    entry !== undefined &&
      t('entry', { action: changeAction(entry.kind).label, time: formatTime(entry.at, now, zone) }),
    entry === undefined && undoes !== undefined && undoneText(view),
    done > 0 && done < total
      ? !(endedPartly(view) && !view.isUndone) && t('progress', { done, count: total })
      : undoes === undefined && view.copy === null && items > 1 && t('count', { count: items }),
    view.archivedAt !== undefined && view.state !== 'done' && archived('row'),
    (view.skipped?.children ?? 0) > 0 && t('skipped', { count: view.skipped!.children }),
    faultCount > 0 && t('faults', { count: faultCount }),
    approval?.asked.note ?? reasonText(by.reason) ?? proposal?.note,
  ]
    .filter(Boolean)
    .join(' · ');
}

function Who({ view: { by, begunBy, approval } }: { readonly view: JobView }) {
  const t = useTranslations('jobs.list.decided');
  const author = useTranslations('changes.author');
  const decided = approval?.decided ?? null;
  const who = by.name ?? author('console');
  return (
    <span title={by.address ?? undefined}>
      {begunBy === undefined || begunBy === by.name ? who : author('resumed', { who: begunBy, other: who })}
      {decided !== null && (
        <span className="text-ink-3"> · {t(decided.how, { name: decided.name ?? '?' })}</span>
      )}
    </span>
  );
}

function Status({ view, onOpen }: { readonly view: JobView; readonly onOpen: () => void }) {
  const t = useTranslations('jobs.list');
  const errorLine = useErrorLine();
  const { state, error, isUndone, mayDecide } = view;
  if (mayDecide)
    return (
      <button type="button" className="link font-medium" onClick={onOpen}>
        {t('review')}
      </button>
    );
  if (isUndone) return <Badge>{t('undone')}</Badge>;
  if (endedPartly(view))
    return <Badge tone="warn">{t('share', { done: view.done, total: view.total })}</Badge>;
  if (state === 'done') return <span className="text-ink-3">{t('states.done')}</span>;
  return (
    <Badge
      tone={tones[state]}
      icon={state === 'running' ? LoaderCircle : undefined}
      title={error ? errorLine(error) : undefined}
    >
      {t(`states.${state}`)}
    </Badge>
  );
}
