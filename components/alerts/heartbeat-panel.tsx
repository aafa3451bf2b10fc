'use client';

import { useTranslations } from 'use-intl';
import { Badge } from '@/components/ui/badge';
import { Panel } from '@/components/ui/panel';
import { Time } from '@/components/ui/time';
import { CopyLine } from '@/components/ui/values';
import type { HeartbeatView } from '@/lib/api/alerts';

const example = 'heartbeat: { url: "https://monitor.example.org/ping/ID" }';
const stateTones = { working: 'good', failing: 'danger', paused: 'warn', unused: 'neutral' } as const;

function stateOf({ isPaused, sentAt, failing }: HeartbeatView): keyof typeof stateTones {
  if (failing !== null) return 'failing';
  if (sentAt === null) return 'unused';
  return isPaused ? 'paused' : 'working';
}

export function HeartbeatPanel({ heartbeat }: { readonly heartbeat: HeartbeatView | null }) {
  const t = useTranslations('alerts.heartbeat');
  return (
    <Panel flush title={t('title')}>
      <div className="flex flex-col items-start gap-1 px-3 py-2.5 wrap-anywhere">
        {heartbeat === null ? (
          <>
            <p className="text-ink-2">{t('none')}</p>
            <CopyLine line={example} what={t('example')} />
          </>
        ) : (
          <HeartbeatState heartbeat={heartbeat} />
        )}
      </div>
    </Panel>
  );
}

function HeartbeatState({ heartbeat }: { readonly heartbeat: HeartbeatView }) {
  const t = useTranslations('alerts.heartbeat');
  const { host, everySeconds, isPaused, sentAt, failing } = heartbeat;
  const state = stateOf(heartbeat);
  return (
    <>
      <p className="flex flex-wrap items-center gap-x-3 gap-y-1 text-xs text-ink-2">
        <Badge tone={stateTones[state]}>{t(`states.${state}`)}</Badge>
        {host !== null && <span className="font-mono text-ink">{host}</span>}
        <span>{t('every', { seconds: everySeconds })}</span>
      </p>
      {failing !== null && (
        <p className="text-danger-text">
          {t.rich('failing', { proxy: '', ...failing.failure, time: () => <Time at={failing.since} /> })}
        </p>
      )}
      {isPaused && <p className="text-ink-2">{t('paused')}</p>}
      {sentAt !== null && (
        <p className="text-ink-2">{t.rich('sent', { time: () => <Time at={sentAt} hasAge /> })}</p>
      )}
    </>
  );
}
