'use client';

import { ArrowLeftRight, Lock } from 'lucide-react';
import { useId } from 'react';
import { useTranslations } from 'use-intl';
import { Button } from '@/components/ui/button';
import { useReadablePath } from '@/components/ui/readable-path';
import type { ChangeRefusal } from '@/lib/api/clusters';
import type { ComparedSide, ComparisonView } from '@/lib/api/comparisons';
import type { JobRequest } from '@/lib/api/jobs';
import { useCluster } from '@/lib/queries/clusters';
import { usePermissions } from '@/lib/queries/permissions';
import { isLive } from './direction';

export interface SyncTarget {
  readonly cluster: string;
  readonly label: string;
  readonly path: string;
  readonly refusal: ChangeRefusal | null;
}

/** Returns where a sync would write, or null if the side is a file or a point in time. */
export function useSyncTarget(side: ComparedSide, pageCluster: string): SyncTarget | null {
  const cluster = isLive(side) ? side.cluster : pageCluster;
  const view = useCluster(cluster);
  const mayRun = usePermissions(cluster).at('jobs', side.path);
  if (!isLive(side)) return null;
  const refusal = view?.refusesChanges ?? (mayRun ? null : 'noRight');
  return { cluster, label: view?.label ?? cluster, path: side.path, refusal };
}

export interface SyncActionsProps {
  readonly view: ComparisonView;
  readonly target: SyncTarget | null;
  readonly hasMissing: boolean;
  readonly marked: ReadonlySet<string>;
  readonly onSync: (cluster: string, request: JobRequest) => void;
  readonly onSwap: () => void;
}

const barClass = 'flex flex-wrap items-center gap-2 border-t border-line bg-surface px-3 py-2';

export function SyncActions({ view, target, hasMissing, marked, onSync, onSwap }: SyncActionsProps) {
  const t = useTranslations('compare.bring');
  const swap = useTranslations('compare')('swap');
  const readable = useReadablePath();
  const reasonId = useId();
  if (target === null)
    return (
      isLive(view.left.side) && (
        <div className={barClass}>
          <Button icon={ArrowLeftRight} onClick={onSwap}>
            {swap}
          </Button>
          <span className="text-xs text-ink-2">{t('onlyNow')}</span>
        </div>
      )
    );
  const { cluster, label, path, refusal } = target;
  const isOff = view.counts === null || refusal !== null;
  const reason = refusal ?? (view.left.isMissing && marked.size === 0 ? 'noSource' : null);
  const described = reason === null ? undefined : reasonId;
  const sync = (change: Partial<JobRequest & { kind: 'bringOver' }>): void =>
    onSync(cluster, {
      kind: 'bringOver',
      path,
      comparison: view.id,
      lists: [],
      paths: [],
      ...change,
    });
  return (
    <div data-sticky-buttons className={`sticky bottom-0 ${barClass}`}>
      {marked.size > 0 ? (
        <Button tone="primary" disabled={isOff} onClick={() => sync({ paths: [...marked] })}>
          {t('selected', { count: marked.size })}
        </Button>
      ) : (
        <Button
          className="max-w-full"
          disabled={isOff || view.left.isMissing}
          aria-describedby={described}
          onClick={() => sync({ lists: ['left', 'different', 'right'] })}
        >
          <span className="truncate">{t('all', { cluster: label, path: readable(path) })}</span>
        </Button>
      )}
      {hasMissing && (
        <Button disabled={isOff} aria-describedby={described} onClick={() => sync({ lists: ['left'] })}>
          {t('fresh')}
        </Button>
      )}
      {reason === null ? (
        <span className="text-xs text-ink-3 max-sm:hidden">{t('hint')}</span>
      ) : (
        <span id={reasonId} className="flex items-center gap-1 text-xs text-ink-2">
          <Lock aria-hidden size={12} className="shrink-0" />
          {t(reason, { cluster: label })}
        </span>
      )}
    </div>
  );
}
