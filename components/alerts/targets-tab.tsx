'use client';

import { EyeOff, Send } from 'lucide-react';
import { useTranslations } from 'use-intl';
import { Badge } from '@/components/ui/badge';
import { Button } from '@/components/ui/button';
import { Panel } from '@/components/ui/panel';
import { EmptyState, ErrorNote } from '@/components/ui/states';
import { Time } from '@/components/ui/time';
import { useToast } from '@/components/ui/toast';
import { CopyLine } from '@/components/ui/values';
import type { AlertsResponse, AlertTargetView } from '@/lib/api/alerts';
import { useTestAlert } from '@/lib/queries/alerts';
import { HeartbeatPanel } from './heartbeat-panel';

const example = 'alerts: [{ type: alertmanager, url: "http://alertmanager:9093" }]';

interface TargetsTabProps {
  readonly cluster: string;
  readonly alerts: AlertsResponse;
}

export function TargetsTab({ cluster, alerts }: TargetsTabProps) {
  return (
    <>
      <Targets cluster={cluster} alerts={alerts} />
      {alerts.targets !== null && <HeartbeatPanel heartbeat={alerts.heartbeat} />}
    </>
  );
}

function Targets({ cluster, alerts: { targets, assumedUrl } }: TargetsTabProps) {
  const t = useTranslations('alerts.targets');
  if (targets === null || targets.length === 0)
    return (
      <Panel>
        {targets === null ? (
          <EmptyState icon={EyeOff} title={t('hidden')} />
        ) : (
          <EmptyState icon={Send} title={t('none')} actions={<CopyLine line={example} what={t('example')} />}>
            {t('noneHelp')}
          </EmptyState>
        )}
      </Panel>
    );
  return (
    <>
      <Panel flush title={t('title')} note={t('note')}>
        <ul aria-label={t('title')} className="divide-y divide-line">
          {targets.map((target) => (
            <TargetRow key={target.name} cluster={cluster} target={target} />
          ))}
        </ul>
      </Panel>
      {assumedUrl !== null && (
        <p role="note" className="text-sm wrap-anywhere text-ink-2">
          {t('assumedUrl', { url: assumedUrl })}
        </p>
      )}
    </>
  );
}

const stateTones = { working: 'good', failing: 'danger', partly: 'warn', unused: 'neutral' } as const;

function stateOf({ failing, lastResult }: AlertTargetView): keyof typeof stateTones {
  if (failing !== null) return failing.count < failing.total ? 'partly' : 'failing';
  return lastResult === null ? 'unused' : 'working';
}

function TargetRow({ cluster, target }: { readonly cluster: string; readonly target: AlertTargetView }) {
  const t = useTranslations('alerts.targets');
  const { name, type, addresses, least, paths, applications, coversCluster, mayTest } = target;
  const toast = useToast();
  const test = useTestAlert(cluster, name);
  const state = stateOf(target);
  const send = (): void => {
    if (test.isPending) return;
    test.mutate(undefined, {
      onSuccess: ({ failure }) =>
        toast(
          failure === null
            ? { title: t('sent', { name }) }
            : { tone: 'danger', title: t('notSent', { name }) },
        ),
    });
  };
  return (
    <li className="flex flex-col gap-2 px-3 py-2.5">
      <div className="flex items-start gap-x-4 gap-y-2 max-sm:flex-col">
        <div className="flex min-w-0 grow flex-col gap-1 wrap-anywhere">
          <div className="flex flex-wrap items-center gap-2">
            <h3 className="text-sm font-semibold">{name}</h3>
            <Badge tone={stateTones[state]}>{t(`states.${state}`)}</Badge>
            {!coversCluster && <Badge>{t('otherClusters')}</Badge>}
          </div>
          <p className="flex flex-wrap gap-x-3 text-xs text-ink-2">
            <span>{t(`types.${type}`)}</span>
            {addresses.length > 0 && <span className="font-mono text-ink">{addresses.join(', ')}</span>}
            <span>{t(`least.${least}`)}</span>
          </p>
          <Limit name="applications" patterns={applications} />
          <Limit name="paths" patterns={paths} />
          <LastResult target={target} />
        </div>
        {mayTest && (
          // Not `disabled`, because the button would lose the focus.
          <Button
            icon={Send}
            aria-label={t('testTo', { name })}
            aria-disabled={test.isPending}
            onClick={send}
          >
            {t('test')}
          </Button>
        )}
      </div>
      {test.error !== null && <ErrorNote error={test.error} />}
    </li>
  );
}

function Limit({
  name,
  patterns,
}: {
  readonly name: 'paths' | 'applications';
  readonly patterns: string[] | null;
}) {
  const t = useTranslations('alerts.targets.limits');
  if (patterns === null) return null;
  return (
    <p className="text-xs text-ink-2">
      {t(name)} <span className="font-mono text-ink">{patterns.join(', ')}</span>
    </p>
  );
}

function LastResult({ target: { lastResult, failing } }: { readonly target: AlertTargetView }) {
  const t = useTranslations('alerts.targets');
  if (lastResult === null) return <p className="text-ink-2">{t('unused')}</p>;
  const { at, isTest, failure } = lastResult;
  const values = { test: isTest ? 'yes' : 'no', time: () => <Time at={at} /> };
  if (failure === null || failing === null)
    return <p className="text-ink-2">{t.rich('delivered', values)}</p>;
  const { since, count, total } = failing;
  return (
    <>
      <p className="text-danger-text">{t.rich('failed', { ...values, proxy: '', ...failure })}</p>
      {(since < at || count < total) && (
        <p className="text-ink-2">
          {t.rich('failingSince', {
            partly: count < total ? 'yes' : 'no',
            count: String(count),
            total: String(total),
            time: () => <Time at={since} />,
          })}
        </p>
      )}
    </>
  );
}
