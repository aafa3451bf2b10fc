'use client';

import { useQueryClient } from '@tanstack/react-query';
import { Clock, Pause, RotateCw, TriangleAlert } from 'lucide-react';
import { useSyncExternalStore } from 'react';
import { useTranslations } from 'use-intl';
import { Button, IconButton } from '@/components/ui/button';
import { cx } from '@/components/ui/cx';
import { useDisplay } from '@/components/ui/display';
import { lazyComponent } from '@/components/ui/lazy';
import { useNow } from '@/components/ui/now';
import { usePageReadings } from '@/components/ui/page-reading';
import { Popover } from '@/components/ui/popover';
import type { ClusterView } from '@/lib/api/clusters';
import { consoleTime } from '@/lib/base/console-clock';
import { formatTime } from '@/lib/base/format';
import { loginGate } from '@/lib/queries/login-gate';
import { pausedSince, refetchPolled, staleSince } from '@/lib/queries/polled';
import { usePaused } from '@/lib/queries/refresh';
import { liveStatusOf, type LiveStatus } from './live-state';

const LivePanel = lazyComponent(() => import('./live-panel').then((module) => module.LivePanel));

const tones: Record<LiveStatus['tone'], string> = {
  good: '',
  quiet: '',
  warn: '!bg-warn-soft !text-warn-text',
  danger: '!bg-danger-soft !text-danger-text',
};

export interface LiveIndicatorProps {
  readonly cluster?: ClusterView;
  readonly isOffline?: boolean;
  readonly isStreamLost?: boolean;
}

/** Says whether the page shows the present. A click opens Pause, Refresh and the console's session. */
export function LiveIndicator({ cluster, isOffline = false, isStreamLost = false }: LiveIndicatorProps) {
  const t = useTranslations('frame.live');
  const client = useQueryClient();
  const readings = usePageReadings();
  const now = useNow();
  const { zone } = useDisplay();
  const login = useSyncExternalStore(loginGate.subscribe, loginGate.get, () => 'open' as const);
  const arrivedAt = staleSince(client, now);
  const probedAt = cluster?.health?.isStale === true ? cluster.health.at : null;
  const status = liveStatusOf(
    {
      isOffline,
      isLoginWanted: login !== 'open',
      isStreamLost,
      readings,
      session: cluster?.session.state,
      staleAt: probedAt ?? (arrivedAt === null ? null : consoleTime(arrivedAt)),
      isPaused: usePaused(),
      isSnapshot: cluster?.snapshot?.mode === 'readOnly',
    },
    now,
  );
  const { kind, tone } = status;
  const pausedAt = kind === 'paused' ? pausedSince(client) : null;
  const at = pausedAt === null ? status.at : consoleTime(pausedAt);
  const refresh = (): void => {
    void refetchPolled(client);
    for (const { onRefresh } of readings) onRefresh?.();
  };
  const Icon = kind === 'paused' ? Pause : tone === 'quiet' || kind === 'asOf' ? Clock : TriangleAlert;
  return (
    <>
      <span role="status" className="flex">
        <Popover
          align="end"
          title={t('title')}
          trigger={
            <Button tone="quiet" data-live={kind} className={cx('min-w-7 !px-2', tones[tone])}>
              {kind === 'live' ? (
                <span aria-hidden className="size-2 rounded-full bg-good" />
              ) : (
                <Icon aria-hidden size={14} />
              )}
              <span
                className={cx(
                  'tnum',
                  tones[tone] === ''
                    ? 'max-sm:sr-only'
                    : 'max-sm:max-w-20 max-sm:text-left max-sm:text-xs max-sm:leading-3 max-sm:whitespace-normal',
                )}
              >
                {t(`states.${kind}`, { time: at === null ? '' : formatTime(at, now, zone) })}
              </span>
            </Button>
          }
        >
          <LivePanel {...{ cluster, readings }} status={{ ...status, at }} onRefresh={refresh} />
        </Popover>
      </span>
      {kind === 'asOf' && (
        <IconButton
          icon={RotateCw}
          label={t('refresh')}
          hint={readings.find(({ cost }) => cost)?.cost}
          aria-busy={readings.some(({ busy }) => busy) || undefined}
          className="aria-busy:*:animate-spin"
          onClick={refresh}
        />
      )}
    </>
  );
}
