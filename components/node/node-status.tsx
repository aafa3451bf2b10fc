'use client';

import { CircleAlert, CircleCheck, CircleDashed, UserCheck } from 'lucide-react';
import { useTranslations } from 'use-intl';
import { Badge } from '@/components/ui/badge';
import { buttonClass } from '@/components/ui/button';
import { useDisplay } from '@/components/ui/display';
import { Link } from '@/components/ui/link';
import { useReadableText } from '@/components/ui/readable-path';
import { Time } from '@/components/ui/time';
import { VisibleText } from '@/components/ui/visible-text';
import type { ClusterInfo } from '@/lib/api/clusters';
import type { NodeResponse } from '@/lib/api/znodes';
import { needsApproval } from '@/lib/queries/approval-paths';
import { pagePaths } from '@/lib/queries/paths';
import { useZnodeChecks } from '@/lib/queries/znode-checks';
import { ApprovalNotices } from './approval-notices';
import { checkAt, type ZnodeCheck } from './check-state';
import { LastChange, useLastChange } from './last-change';
import { NoticeBar } from './notice-bar';

export interface NodeStatusProps {
  readonly cluster: ClusterInfo;
  readonly path: string;
  /** Undefined if there is no znode at the path. */
  readonly node: NodeResponse | undefined;
}

function useChecksAt(cluster: string, path: string): readonly ZnodeCheck[] {
  const { checks, isStale } = useZnodeChecks(cluster, path, useDisplay().locale);
  return checks.map((check) => checkAt(check, path, isStale));
}

/** The line beside the tabs: the last change, and whether the znode has checks or needs approval. */
export function NodeSummary({ cluster, path, node }: NodeStatusProps) {
  const t = useTranslations('node.approval');
  return (
    <div className="flex h-full items-center gap-2 text-xs text-ink-2 @2xl:justify-end">
      <span className="line-clamp-1 @2xl:line-clamp-2 @2xl:text-right">
        {node && <Changed cluster={cluster.id} node={node} />}
      </span>
      <ChecksBadge cluster={cluster.id} path={path} />
      {needsApproval(cluster, path) && (
        <Badge icon={UserCheck} title={t('markHint')}>
          {t('mark')}
        </Badge>
      )}
    </div>
  );
}

function Changed({ cluster, node }: { readonly cluster: string; readonly node: NodeResponse }) {
  const t = useTranslations('node.last');
  const { mzxid, mtime } = node.stat;
  const row = useLastChange(cluster, node.path, mzxid, node.mayHaveHistory === true);
  if (row !== undefined && row !== null) return <LastChange cluster={cluster} row={row} what="changed" />;
  return mtime > 0 && t.rich('changed', { time: () => <Time at={mtime} hasAge /> });
}

const checkMarks = {
  failing: { tone: 'warn', icon: CircleAlert },
  unknown: { tone: 'neutral', icon: CircleDashed },
  passing: { tone: 'good', icon: CircleCheck },
} as const;

function ChecksBadge({ cluster, path }: { readonly cluster: string; readonly path: string }) {
  const t = useTranslations('node.checks');
  const checks = useChecksAt(cluster, path);
  const countOf = (state: ZnodeCheck['state']) => checks.filter((check) => check.state === state).length;
  const worst = (['failing', 'unknown', 'passing'] as const).find((state) => countOf(state) > 0);
  if (worst === undefined) return null;
  const title = checks
    .map(({ name, state, finding }) => `${name}: ${finding ?? t(`states.${state}`)}`)
    .join('\n');
  const { tone, icon } = checkMarks[worst];
  const isSevere = checks.some((check) => check.state === 'failing' && check.isSevere);
  return (
    <Link href={pagePaths.checks(cluster)} className="flex">
      <Badge tone={isSevere ? 'danger' : tone} icon={icon} title={title}>
        {t(worst, { count: countOf(worst) })}
      </Badge>
    </Link>
  );
}

/** Further failing checks get no notice. They are only counted in the badge. */
const failuresShownMax = 2;

/** What needs attention at this path: requests for approval, and failing checks. */
export function NodeNotices(props: NodeStatusProps) {
  const { cluster, path } = props;
  const t = useTranslations('node.checks');
  const readableText = useReadableText();
  const failing = useChecksAt(cluster.id, path).filter(({ state }) => state === 'failing');
  return (
    <>
      <ApprovalNotices {...props} />
      {failing.slice(0, failuresShownMax).map(({ id, name, finding, isSevere }) => (
        <NoticeBar
          key={id}
          tone={isSevere ? 'danger' : 'warn'}
          icon={CircleAlert}
          title={t('failed', { name })}
          actions={
            <Link href={pagePaths.checks(cluster.id)} className={buttonClass()}>
              {t('open')}
            </Link>
          }
        >
          <VisibleText text={readableText(finding ?? '')} />
        </NoticeBar>
      ))}
    </>
  );
}
