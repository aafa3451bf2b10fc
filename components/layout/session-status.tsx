'use client';

import {
  CircleCheck,
  CircleDashed,
  CirclePause,
  KeyRound,
  LoaderCircle,
  Lock,
  Unplug,
  type LucideIcon,
} from 'lucide-react';
import dynamic from 'next/dynamic';
import { useTranslations } from 'use-intl';
import { Button } from '@/components/ui/button';
import { cx } from '@/components/ui/cx';
import { useNow } from '@/components/ui/now';
import { Popover } from '@/components/ui/popover';
import type { ClusterView, SessionState } from '@/lib/api/clusters';

const SessionFacts = dynamic(() => import('./session-facts').then((module) => module.SessionFacts), {
  ssr: false,
});

const styles: Record<SessionState | 'offline', { readonly icon: LucideIcon; readonly color: string }> = {
  connected: { icon: CircleCheck, color: '' },
  connecting: { icon: CircleDashed, color: '' },
  readOnly: { icon: Lock, color: '!text-warn-text' },
  disconnected: { icon: LoaderCircle, color: '!text-danger-text' },
  authFailed: { icon: KeyRound, color: '!text-danger-text' },
  idle: { icon: CirclePause, color: '' },
  offline: { icon: Unplug, color: '!text-danger-text' },
};

export interface SessionStatusProps {
  readonly cluster: ClusterView;
  /** The console itself is not responding, so the session state is stale. */
  readonly offline: boolean;
}

/** Shows the state of the console's own session, in words if it is not normal. A click opens the details. */
export function SessionStatus({ cluster, offline }: SessionStatusProps) {
  const t = useTranslations('frame.session');
  const { session } = cluster;
  const state = offline ? 'offline' : session.state;
  const { icon: Icon, color } = styles[state];
  return (
    <Popover
      align="end"
      title={t('label')}
      trigger={
        <Button tone="quiet" className={cx('!px-2', color)}>
          <Icon aria-hidden size={14} />
          <span role="status" className={color === '' ? 'max-sm:sr-only' : undefined}>
            {t(state)}
          </span>
          {state === 'disconnected' && <NextAttempt at={session.nextAttemptAt} />}
        </Button>
      }
    >
      <SessionFacts cluster={cluster} session={session} />
    </Popover>
  );
}

function NextAttempt({ at }: { readonly at: number | null }) {
  const t = useTranslations('frame.session');
  const now = useNow();
  if (at === null) return null;
  const seconds = Math.ceil((at - now) / 1000);
  return (
    <span className="tnum hidden font-normal text-ink-2 md:inline">
      {seconds > 0 ? t('nextAttempt', { seconds: String(seconds) }) : t('attemptNow')}
    </span>
  );
}
