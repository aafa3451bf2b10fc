'use client';

import { ListChecks, ListRestart, Square } from 'lucide-react';
import { useState } from 'react';
import { useTranslations } from 'use-intl';
import { Button } from '@/components/ui/button';
import { lazyComponent } from '@/components/ui/lazy';
import type { ClusterInfo } from '@/lib/api/clusters';
import { consoleTime } from '@/lib/base/console-clock';
import type { MembersUrlState } from '../use-members-url-state';
import type { Restart } from './use-restart';

const RestartDialog = lazyComponent(() => import('./restart-dialog').then((module) => module.RestartDialog));

interface RestartButtonProps {
  readonly cluster: ClusterInfo;
  readonly restart: Restart;
  readonly url: MembersUrlState;
}

/** One button starts, stops and resumes a restart, so it keeps the focus. On a read-only cluster, it tracks a manual one. */
export function RestartButton({ cluster, restart: { plan, action }, url }: RestartButtonProps) {
  const t = useTranslations('members.restart');
  const [isDialogOpen, setDialogOpen] = useState(false);
  if (cluster.refusesChanges !== null)
    return (
      <Button
        icon={ListChecks}
        title={t('trackHint')}
        disabled={url.since !== null}
        onClick={() => url.setSince(Math.round(consoleTime(Date.now())))}
      >
        {t('track')}
      </Button>
    );
  const isRunning = plan?.state === 'running';
  const press = (): void => {
    action.reset();
    if (isRunning) action.mutate({ act: 'stop', id: plan.id });
    else setDialogOpen(true);
  };
  return (
    <>
      <Button icon={isRunning ? Square : ListRestart} onClick={press}>
        {t(isRunning ? 'stop' : plan === null ? 'begin' : 'continue')}
      </Button>
      {isDialogOpen && (
        <RestartDialog cluster={cluster} stopped={plan} onClose={() => setDialogOpen(false)} />
      )}
    </>
  );
}
