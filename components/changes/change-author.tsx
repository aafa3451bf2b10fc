'use client';

import { Cable, UserRound, type LucideIcon } from 'lucide-react';
import type { ReactNode } from 'react';
import { useTranslations } from 'use-intl';
import { ClientName } from '@/components/clients/client-name';
import { VisibleText } from '@/components/ui/visible-text';
import type { ChangeRow } from '@/lib/api/changes';
import type { EventRow } from '@/lib/queries/live-feed';
import { usePermissions } from '@/lib/queries/permissions';

export interface ChangeAuthorProps {
  readonly cluster: string;
  readonly change: ChangeRow;
}

export const isByConsole = ({ recorded, job }: ChangeRow): boolean =>
  !recorded || recorded.own === true || job !== null;

/** Shows who made a change, and the reason that they gave. */
export function ChangeAuthor({ cluster, change }: ChangeAuthorProps) {
  const t = useTranslations('changes.author');
  const { name, address, reason, jobKind } = change;
  if (!isByConsole(change))
    return (
      <Author icon={Cable} kind={t('client')}>
        <RecordedClient cluster={cluster} change={change} />
      </Author>
    );
  const who = name ?? t('console');
  const job = jobKind === 'restore' || jobKind === 'undoChanges' ? 'undo' : 'job';
  const text = jobKind === undefined ? who : t(job, { who });
  return (
    <Author icon={UserRound} kind={t('user')} title={[text, address, reason].filter(Boolean).join(' · ')}>
      <VisibleText text={text} />
      {reason !== null && (
        <span className="text-ink-3">
          {' · '}
          <VisibleText text={reason} />
        </span>
      )}
    </Author>
  );
}

/** Names the client of a recorded change, or says why it has no name. */
export function RecordedClient({ cluster, change }: ChangeAuthorProps) {
  const t = useTranslations('changes.author');
  const { session = null, client, recorded, path } = change;
  const maySee = usePermissions(cluster).at('clients', path);
  if (session !== null)
    return <ClientName cluster={cluster} session={session} address={client} user={recorded?.user} />;
  return (
    <span className="text-ink-3" title={t(maySee ? 'unknownHint' : 'hidden')}>
      {t(maySee ? 'unknown' : 'hidden')}
    </span>
  );
}

/** The creator of an ephemeral znode is its owner. For other events, members do not report the client. */
export function EventAuthor({ cluster, row }: { readonly cluster: string; readonly row: EventRow }) {
  const t = useTranslations('changes.author');
  const { kind, stat } = row.event;
  const owner = kind === 'created' && stat?.ephemeralOwner !== '0x0' ? stat?.ephemeralOwner : undefined;
  return (
    <Author icon={Cable} kind={t('client')} title={owner === undefined ? t('otherHint') : undefined}>
      {owner === undefined ? t('other') : <ClientName cluster={cluster} session={owner} />}
    </Author>
  );
}

interface AuthorProps {
  /** Distinguishes console users from other clients, because they may have the same address. */
  readonly icon: LucideIcon;
  readonly kind: string;
  readonly title?: string | undefined;
  readonly children: ReactNode;
}

function Author({ icon: Icon, kind, title, children }: AuthorProps) {
  return (
    <span title={title}>
      <Icon role="img" aria-label={kind} size={12} className="mr-1.5 inline align-[-2px] text-ink-3" />
      {children}
    </span>
  );
}
