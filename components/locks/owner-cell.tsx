'use client';

import { HeartOff, Unplug } from 'lucide-react';
import { useTranslations } from 'use-intl';
import { ClientName } from '@/components/clients/client-name';
import { Badge } from '@/components/ui/badge';
import { useDisplay } from '@/components/ui/display';
import { useMemberNames } from '@/components/ui/member-names';
import { formatDuration } from '@/lib/base/format';
import { Time } from '@/components/ui/time';
import { Duration } from '@/components/ui/values';
import { VisibleText } from '@/components/ui/visible-text';
import type { LockOwner } from '@/lib/api/locks';
import { useClientNames } from '@/lib/queries/client-names';

interface OwnerCellProps {
  readonly cluster: string;
  readonly owner: LockOwner;
  /** The znode's value, which by convention is the owner's name. */
  readonly value: string | null;
  readonly hidden?: boolean;
  /** Adds the session id and the member. */
  readonly detailed?: boolean;
}

/** Shows a znode's owner: its client, the name that it stored, and whether the client may be dead. */
export function OwnerCell({ cluster, owner, value, hidden = false, detailed = false }: OwnerCellProps) {
  const { nameOf } = useMemberNames();
  const t = useTranslations('locks');
  const { address, member, session, persists } = owner;
  const [name] = useClientNames(cluster, value === null || persists || hidden ? null : { session });
  if (hidden) {
    return (
      <span className="text-xs text-ink-3" title={t('hiddenHint')}>
        {t('hidden')}
      </span>
    );
  }
  return (
    <span className="flex max-w-96 min-w-36 flex-col items-start gap-0.5 py-0.5">
      {persists ? (
        <Badge tone="warn" icon={Unplug} title={t('persistsHint')}>
          {t('persists')}
        </Badge>
      ) : (
        <ClientName withAddress cluster={cluster} session={session} address={address} />
      )}
      <span className="flex flex-wrap gap-x-2 text-xs text-ink-3 empty:hidden">
        {value !== null && value !== name?.name && (
          <span className="line-clamp-2 text-ink-2 wrap-anywhere" title={t('value', { value })}>
            <VisibleText text={value} />
          </span>
        )}
        {detailed && address !== null && <span className="tnum font-mono">{session}</span>}
        {detailed && member !== null && (
          <span className="wrap-anywhere">{t('onMember', { member: nameOf(member) })}</span>
        )}
      </span>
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
  if (client !== null && client !== 'live' && expiresAt !== null) return <Time at={expiresAt} hasAge />;
  if (timeoutMs === null) return null;
  return <span className="text-ink-2">{t('endsAfter', { time: formatDuration(timeoutMs, locale) })}</span>;
}
