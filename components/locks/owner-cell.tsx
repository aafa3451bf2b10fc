'use client';

import { HeartOff, Unplug } from 'lucide-react';
import { useTranslations } from 'use-intl';
import { Badge } from '@/components/ui/badge';
import { useDisplay } from '@/components/ui/display';
import { Link } from '@/components/ui/link';
import { formatDuration } from '@/lib/base/format';
import { Time } from '@/components/ui/time';
import { Duration } from '@/components/ui/values';
import { VisibleText } from '@/components/ui/visible-text';
import type { LockOwner } from '@/lib/api/locks';
import { pagePaths } from '@/lib/queries/paths';

interface OwnerCellProps {
  readonly cluster: string;
  readonly owner: LockOwner;
  /** The znode's value, which by convention is the owner's name. */
  readonly value: string | null;
  readonly hidden?: boolean;
}

/** Shows a znode's owner: its host, self-reported name and session, and whether the client may be dead. */
export function OwnerCell({ cluster, owner, value, hidden = false }: OwnerCellProps) {
  const t = useTranslations('locks');
  const common = useTranslations('common');
  const { address, member, session, persists } = owner;
  if (hidden) {
    return (
      <span className="text-xs text-ink-3" title={t('hiddenHint')}>
        {t('hidden')}
      </span>
    );
  }
  return (
    <span className="flex max-w-72 min-w-36 flex-col items-start py-0.5 text-xs">
      {address !== null && <span className="font-mono break-all">{address}</span>}
      {value !== null && (
        <span className="line-clamp-2 break-all text-ink-2" title={value}>
          <VisibleText text={value} />
        </span>
      )}
      {persists ? (
        <Badge tone="warn" icon={Unplug} title={t('persistsHint')}>
          {t('persists')}
        </Badge>
      ) : (
        <Link
          href={pagePaths.sessions(cluster, { id: session })}
          aria-label={`${common('sessionId')} ${session}`}
          className="link tnum font-mono"
        >
          {session}
        </Link>
      )}
      {member !== null && <span className="text-ink-3">{t('onMember', { member })}</span>}
      <ClientState owner={owner} />
    </span>
  );
}

/** Warns if the session's client has disconnected or stopped sending heartbeats. */
function ClientState({ owner }: { readonly owner: LockOwner }) {
  const t = useTranslations('locks');
  const { locale } = useDisplay();
  const { client, idleMs, timeoutMs } = owner;
  if (client === 'gone') {
    return (
      <Badge tone="warn" icon={Unplug} title={t('goneHint')}>
        {t('gone')}
      </Badge>
    );
  }
  if (client !== 'silent' || idleMs === null || timeoutMs === null) return null;
  return (
    <Badge
      tone="warn"
      icon={HeartOff}
      title={t('silentHint', { timeout: formatDuration(timeoutMs, locale) })}
    >
      {t('silent')} <Duration ms={idleMs} />
    </Badge>
  );
}

/** Shows when a holder's session expires, which releases its lock. */
export function SessionEnd({ owner }: { readonly owner: LockOwner }) {
  const t = useTranslations('locks');
  const { locale } = useDisplay();
  const { client, expiresAt, timeoutMs, persists } = owner;
  if (persists) return <span className="text-ink-2">{t('never')}</span>;
  if (client !== null && client !== 'live' && expiresAt !== null) return <Time at={expiresAt} />;
  if (timeoutMs === null) return null;
  return <span className="text-ink-2">{t('endsAfter', { time: formatDuration(timeoutMs, locale) })}</span>;
}
