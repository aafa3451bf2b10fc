'use client';

import { Download, RotateCw, ScanSearch, Square } from 'lucide-react';
import { useTranslations } from 'use-intl';
import { Button } from '@/components/ui/button';
import { cx } from '@/components/ui/cx';
import { Skeleton } from '@/components/ui/panel';
import { ProgressBar } from '@/components/ui/progress-bar';
import { saveText } from '@/components/ui/save-text';
import { ErrorLine } from '@/components/ui/server-text';
import { SpeedNote } from '@/components/ui/speed-note';
import { ErrorNote } from '@/components/ui/states';
import { Time } from '@/components/ui/time';
import { TreeOriginNote } from '@/components/ui/tree-origin';
import type { AclScanView } from '@/lib/api/acl-scans';
import type { ClusterInfo } from '@/lib/api/clusters';
import type { NodeResponse } from '@/lib/api/znodes';
import { automaticZnodesMax, useAclScan } from '@/lib/queries/acl-scans';
import { usePermissions } from '@/lib/queries/permissions';
import { aclScanCsv } from './acl-csv';
import { AclFindings } from './acl-findings';
import type { OpenChange } from './acl-group-row';
import { AclGroups, useIdentityFilter } from './acl-groups';
import { NextSteps } from './next-steps';
import { aclVerdictOf, type AclVerdict } from './verdict';

export interface SubtreeAclsProps {
  readonly cluster: ClusterInfo;
  readonly node: NodeResponse;
  readonly subtreeRefusal: string | null;
  readonly onChangeSubtree: NonNullable<OpenChange>;
}

/** Shows who can access the znodes of a subtree: the conclusion, the findings, and then each distinct ACL. */
export function SubtreeAcls({ cluster, node, subtreeRefusal, onChangeSubtree }: SubtreeAclsProps) {
  const t = useTranslations('aclScan');
  const { path, stat } = node;
  const { view, error, isOutdated, start, stop } = useAclScan(
    cluster.id,
    path,
    `${stat.czxid} ${stat.aversion}`,
  );
  const [filter] = useIdentityFilter();
  const onChange = subtreeRefusal === null ? onChangeSubtree : null;
  const isRunning = view?.state === 'running' && error === null;
  const save = (shown: AclScanView): void =>
    saveText(`acls-${cluster.id}.csv`, 'text/csv', aclScanCsv(shown, filter.trim()));
  return (
    <div
      role="region"
      aria-label={t('label')}
      tabIndex={0}
      className="flex h-full flex-col gap-3 overflow-auto p-3"
    >
      <div className="flex flex-wrap items-start gap-2">
        <div role="status" className="min-w-0 grow basis-64">
          {view === undefined ? (
            error === null && <Skeleton className="h-10" />
          ) : (
            <AclScanSummary view={view} />
          )}
        </div>
        {/* One button, so that it keeps the focus when a scan starts and ends. */}
        <Button
          icon={isRunning ? Square : view?.isOverLimit === true ? ScanSearch : RotateCw}
          tone={view?.isOverLimit === true && !isRunning ? 'primary' : undefined}
          onClick={() => (isRunning ? stop.mutate(view.id) : start.isPending || start.mutate({ path }))}
        >
          {t(isRunning ? 'stop' : view?.isOverLimit === true ? 'scanAll' : 'again')}
        </Button>
        {view !== undefined && !isRunning && view.znodes > 0 && (
          <Button icon={Download} onClick={() => save(view)}>
            {t('export')}
          </Button>
        )}
      </div>
      {error !== null && <ErrorNote error={error} />}
      {isOutdated && <p className="text-sm text-warn-text">{t('outdated')}</p>}
      {isRunning && <Progress view={view} />}
      {view?.state === 'failed' && (
        <p role="alert" className="text-sm text-danger-text">
          <ErrorLine error={view.error} />
        </p>
      )}
      {view !== undefined && view.znodes > 0 && (
        <>
          <AclFindings cluster={cluster.id} view={view} />
          <NextSteps cluster={cluster} view={view} onChange={onChange} />
          <AclGroups
            onChange={onChange}
            cluster={cluster.id}
            view={view}
            onScan={(identity) => start.mutate({ path, identity })}
          />
          <Notes cluster={cluster.id} view={view} />
        </>
      )}
    </div>
  );
}

const colours: Partial<Record<AclVerdict, string>> = {
  skipped: 'text-danger-text',
  open: 'text-warn-text',
  openSoFar: 'text-warn-text',
  exposed: 'text-warn-text',
};

function AclScanSummary({ view }: { readonly view: AclScanView }) {
  const t = useTranslations('aclScan');
  const { znodes, state, isOverLimit } = view;
  const verdict = aclVerdictOf(view);
  const isCut = state === 'stopped' || state === 'failed';
  return (
    <>
      {verdict !== null && (
        <p className={cx('text-sm font-semibold', colours[verdict])}>
          {t(`verdict.${verdict}`, { znodes, open: view.findings.open.znodes })}
        </p>
      )}
      {isCut && (
        <p className="text-sm text-ink-2">
          {isOverLimit ? t('overLimit', { max: automaticZnodesMax }) : t('stopped')}
        </p>
      )}
      {state !== 'running' && (
        <p className="text-xs text-ink-3">
          <Time at={view.startedAt} />
        </p>
      )}
    </>
  );
}

function Progress({ view: { znodes: read, expected, speed } }: { readonly view: AclScanView }) {
  const t = useTranslations('aclScan.run');
  const total = expected === null ? null : Math.max(expected, read);
  return (
    <div className="flex flex-col gap-1">
      <p className="tnum text-xs text-ink-2">
        {total === null ? t('read', { read }) : t('readOf', { read, total })}
      </p>
      {total !== null && <ProgressBar label={t('progress')} value={read} max={total} />}
      <SpeedNote speed={speed} />
    </div>
  );
}

function Notes({ cluster, view }: { readonly cluster: string; readonly view: AclScanView }) {
  const t = useTranslations('aclScan.notes');
  const isPartial = !usePermissions(cluster).below('read', view.path);
  const assumes =
    view.state === 'done' && view.enforcement === 'unknown' && view.findings.open.znodes < view.znodes;
  return (
    <div className="text-xs text-ink-3">
      {isPartial && <p>{t('partial')}</p>}
      {assumes && <p>{t('enforcement')}</p>}
      <TreeOriginNote origin={view} />
    </div>
  );
}
