'use client';

import { CircleCheck } from 'lucide-react';
import { useTranslations } from 'use-intl';
import { Button } from '@/components/ui/button';
import { useNow } from '@/components/ui/now';
import { Panel, Skeleton } from '@/components/ui/panel';
import { ErrorNote } from '@/components/ui/states';
import { Time } from '@/components/ui/time';
import { useRestartOrder } from '@/lib/queries/members';
import type { MembersUrlState } from '../use-members-url-state';
import { RestartAdvice } from './advice';
import { RestartProgress } from './progress';
import type { Restart } from './use-restart';

/** How long the page confirms a finished restart. The timeline keeps it afterwards. */
const doneShownMs = 3_600_000;

interface RestartPanelProps {
  readonly cluster: string;
  readonly restart: Restart;
  readonly url: MembersUrlState;
}

/** Shows a restart that is running, stopped, tracked by hand or just finished. Otherwise it takes no space. */
export function RestartPanel({ cluster, restart: { newest, plan, action, error }, url }: RestartPanelProps) {
  const t = useTranslations('members.restart');
  return (
    <>
      {error !== null && <ErrorNote error={error} />}
      {plan !== null && (
        <Panel
          flush
          title={plan.by === null ? t('title') : t('titleBy', { by: plan.by })}
          note={t.rich('begun', { time: () => <Time at={plan.startedAt} /> })}
          actions={
            plan.state === 'stopped' && (
              <Button busy={action.isPending} onClick={() => action.mutate({ act: 'close', id: plan.id })}>
                {t('close')}
              </Button>
            )
          }
        >
          <RestartProgress plan={plan} />
        </Panel>
      )}
      {plan === null && url.since !== null && (
        <TrackedRestart cluster={cluster} since={url.since} onEnd={() => url.setSince(null)} />
      )}
      {newest?.state === 'done' && newest.endedAt !== null && <Finished at={newest.endedAt} />}
    </>
  );
}

function Finished({ at }: { readonly at: number }) {
  const t = useTranslations('members.restart');
  if (useNow() - at > doneShownMs) return null;
  return (
    <p className="flex flex-wrap items-center gap-x-2.5 rounded-base bg-good-soft px-3 py-2 text-good-text">
      <CircleCheck aria-hidden size={16} />
      <span role="status">{t('last')}</span>
      <Time at={at} className="ml-auto text-xs" />
    </p>
  );
}

interface TrackedRestartProps {
  readonly cluster: string;
  readonly since: number;
  readonly onEnd: () => void;
}

function TrackedRestart({ cluster, since, onEnd }: TrackedRestartProps) {
  const t = useTranslations('members.restart');
  const { data: advice, error } = useRestartOrder(cluster, since);
  return (
    <Panel
      flush
      title={t('manualTitle')}
      note={t.rich('begun', { time: () => <Time at={since} /> })}
      actions={<Button onClick={onEnd}>{t('end')}</Button>}
    >
      {error !== null && <ErrorNote error={error} className="m-3" />}
      {advice !== undefined ? (
        <RestartAdvice advice={advice} />
      ) : (
        error === null && <Skeleton className="m-3 h-24" />
      )}
    </Panel>
  );
}
