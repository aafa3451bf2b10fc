'use client';

import { ListChecks, ListRestart, Square } from 'lucide-react';
import dynamic from 'next/dynamic';
import { useState } from 'react';
import { useTranslations } from 'use-intl';
import { Button } from '@/components/ui/button';
import { useDisplay } from '@/components/ui/display';
import { Panel, Skeleton } from '@/components/ui/panel';
import { ErrorNote } from '@/components/ui/states';
import { Time } from '@/components/ui/time';
import { useCluster } from '@/lib/queries/clusters';
import { useRestartOrder } from '@/lib/queries/members';
import { useNewestRestart, useRestartAction } from '@/lib/queries/restarts';
import type { useMembersUrlState } from '../use-members-url-state';
import { RestartAdvice } from './advice';
import { RestartProgress } from './progress';

const RestartDialog = dynamic(() => import('./restart-dialog').then((module) => module.RestartDialog), {
  ssr: false,
});

interface RestartPanelProps {
  readonly cluster: string;
  readonly url: ReturnType<typeof useMembersUrlState>;
}

/** Shows the current rolling restart, or else the recommended order. On a read-only cluster it tracks manual restarts. */
export function RestartPanel({ cluster, url }: RestartPanelProps) {
  const t = useTranslations('members.restart');
  const view = useCluster(cluster);
  const { data: advice, error: adviceError } = useRestartOrder(cluster, url.since);
  const { data: newest, error: planError } = useNewestRestart(cluster, useDisplay().locale);
  const action = useRestartAction(cluster);
  const [isDialogOpen, setDialogOpen] = useState(false);
  const plan = newest && newest.state !== 'done' && !newest.isClosed ? newest : null;
  const error = action.error ?? planError ?? adviceError;
  const since = plan?.startedAt ?? url.since;
  const isRunning = plan?.state === 'running';
  const isReadOnly = Boolean(view?.refusesChanges);
  const hasOrder = advice !== undefined && advice.steps.length > 0;
  const press = (): void => {
    action.reset();
    if (isRunning) action.mutate({ act: 'stop', id: plan.id });
    else setDialogOpen(true);
  };
  return (
    <Panel
      flush
      title={t('title')}
      note={
        since === null ? undefined : (
          <>
            {t('begun')} <Time at={since} />
            {plan?.by && ` · ${plan.by}`}
          </>
        )
      }
      actions={
        <>
          {plan?.state === 'stopped' && (
            <Button busy={action.isPending} onClick={() => action.mutate({ act: 'close', id: plan.id })}>
              {t('close')}
            </Button>
          )}
          {plan === null && hasOrder && (isReadOnly || since !== null) && (
            <Button
              icon={ListChecks}
              title={t('trackHint')}
              onClick={() => url.setSince(since === null ? advice.at : null)}
            >
              {t(since === null ? 'track' : 'end')}
            </Button>
          )}
          {/* One button starts, stops and continues, so that it keeps the focus. */}
          {!isReadOnly && (plan !== null || hasOrder) && (
            <Button icon={isRunning ? Square : ListRestart} onClick={press}>
              {t(isRunning ? 'stop' : plan === null ? 'begin' : 'continue')}
            </Button>
          )}
        </>
      }
    >
      {error !== null && <ErrorNote error={error} className="m-3" />}
      {plan !== null && <RestartProgress plan={plan} />}
      {plan === null &&
        (advice === undefined || newest === undefined ? (
          error === null && <Skeleton className="m-3 h-24" />
        ) : (
          <RestartAdvice advice={advice} />
        ))}
      {newest?.state === 'done' && newest.endedAt !== null && (
        <p role="status" className="border-t border-line bg-good-soft px-3 py-2 text-good-text">
          {t('last')} · <Time at={newest.endedAt} />
        </p>
      )}
      {isDialogOpen && view && (
        <RestartDialog cluster={view} stopped={plan} onClose={() => setDialogOpen(false)} />
      )}
    </Panel>
  );
}
