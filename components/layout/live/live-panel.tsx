'use client';

import { Pause, Play, RotateCw } from 'lucide-react';
import { Fragment } from 'react';
import { useTranslations } from 'use-intl';
import { Button } from '@/components/ui/button';
import type { PageReading } from '@/components/ui/page-reading';
import { Time } from '@/components/ui/time';
import type { ClusterView } from '@/lib/api/clusters';
import { loginGate } from '@/lib/queries/login-gate';
import { setPaused, usePaused } from '@/lib/queries/refresh';
import type { LiveStatus } from './live-state';
import { ConsoleSessionFacts } from './session-facts';

interface LivePanelProps {
  readonly cluster: ClusterView | undefined;
  readonly status: LiveStatus;
  readonly readings: readonly PageReading[];
  readonly onRefresh: () => void;
}

export function LivePanel({ cluster, status: { kind, at }, readings, onRefresh }: LivePanelProps) {
  const t = useTranslations('frame.live');
  const isPaused = usePaused();
  return (
    <div className="flex flex-col gap-2 text-sm">
      <p className="text-ink-2">
        {t(`notes.${kind}`)} {at !== null && t.rich('dataFrom', { time: () => <Time at={at} hasAge /> })}
      </p>
      <div className="flex gap-2">
        {kind === 'loginExpired' && (
          <Button tone="primary" onClick={loginGate.ask}>
            {t('logIn')}
          </Button>
        )}
        <Button icon={isPaused ? Play : Pause} onClick={() => setPaused(!isPaused)}>
          {t(isPaused ? 'resume' : 'pause')}
        </Button>
        <Button
          icon={RotateCw}
          aria-busy={readings.some(({ busy }) => busy) || undefined}
          onClick={onRefresh}
        >
          {t('refresh')}
        </Button>
      </div>
      {readings.map(({ cost, details }, index) => (
        <Fragment key={index}>
          {cost !== undefined && <p className="text-xs text-ink-3">{cost}</p>}
          {details}
        </Fragment>
      ))}
      {cluster !== undefined && kind !== 'offline' && kind !== 'loginExpired' && (
        <ConsoleSessionFacts cluster={cluster} />
      )}
    </div>
  );
}
