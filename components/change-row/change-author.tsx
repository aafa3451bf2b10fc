'use client';

import { Plug, UserRound } from 'lucide-react';
import { useTranslations } from 'use-intl';
import { ClientName } from '@/components/clients/client-name';
import { useReasonText } from '@/components/ui/server-text';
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

function purposeOf({ jobKind, restoredTo, undoes, items }: ChangeRow): 'restore' | 'undo' | 'job' | null {
  // The action of a job's own row already says it.
  if (items !== null) return null;
  if (restoredTo !== undefined) return 'restore';
  if (undoes !== null || jobKind === 'restore' || jobKind === 'undoChanges') return 'undo';
  return jobKind === undefined ? null : 'job';
}

const iconClass = 'mr-1.5 inline align-[-2px] text-ink-3';

/** Shows who made a change, and the reason that they gave. */
export function ChangeAuthor({ cluster, change }: ChangeAuthorProps) {
  const t = useTranslations('changes.author');
  const reasonText = useReasonText();
  // The details of the change say why a client has no name.
  if (!isByConsole(change))
    return change.session ? <RecordedClient cluster={cluster} change={change} /> : null;
  const { name, address, resumedBy } = change;
  const reason = reasonText(change.reason);
  const first = name ?? t('console');
  const who = resumedBy === undefined ? first : t('resumed', { who: first, other: resumedBy });
  const purpose = purposeOf(change);
  const text = purpose === null ? who : t(purpose, { who });
  return (
    <span title={[text, address, reason].filter(Boolean).join(' · ')}>
      <UserRound aria-hidden size={13} className={iconClass} />
      <VisibleText text={text} />
      {reason !== null && (
        <span className="text-ink-3">
          {' · '}
          <VisibleText text={reason} />
        </span>
      )}
    </span>
  );
}

/** Names the client of a recorded change, or says why it has no name. */
export function RecordedClient({
  cluster,
  change,
  withAddress,
}: ChangeAuthorProps & { readonly withAddress?: boolean }) {
  const t = useTranslations('changes.author');
  const { session = null, client, recorded, path } = change;
  const maySee = usePermissions(cluster).at('clients', path);
  if (session === null)
    return (
      <Unnamed text={t(maySee ? 'unknown' : 'hiddenHint')} hint={t(maySee ? 'unknownHint' : 'hiddenHint')} />
    );
  return (
    <ClientName
      cluster={cluster}
      session={session}
      address={client}
      user={recorded?.user}
      withAddress={withAddress}
    />
  );
}

/** The creator of an ephemeral znode is its owner. For other events, members do not report the client. */
export function EventAuthor({ cluster, row }: { readonly cluster: string; readonly row: EventRow }) {
  const t = useTranslations('changes.author');
  const { kind, stat } = row.event;
  if (kind === 'created' && stat !== null && stat.ephemeralOwner !== '0x0')
    return <ClientName cluster={cluster} session={stat.ephemeralOwner} />;
  return <Unnamed text={t('other')} hint={t('otherHint')} />;
}

function Unnamed({ text, hint }: { readonly text: string; readonly hint: string }) {
  return (
    <span className="text-ink-3" title={hint}>
      <Plug aria-hidden size={13} className={iconClass} />
      {text}
    </span>
  );
}
