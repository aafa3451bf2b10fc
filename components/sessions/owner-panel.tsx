'use client';

import { ChevronDown, ChevronUp, Zap } from 'lucide-react';
import { useState } from 'react';
import { useTranslations } from 'use-intl';
import { ClientName } from '@/components/clients/client-name';
import { Button } from '@/components/ui/button';
import { lazyComponent } from '@/components/ui/lazy';
import { Link } from '@/components/ui/link';
import { useMemberNames } from '@/components/ui/member-names';
import { ReadAt } from '@/components/ui/read-at';
import { ErrorNote } from '@/components/ui/states';
import { Time } from '@/components/ui/time';
import { CopyId, Duration } from '@/components/ui/values';
import type { StatView } from '@/lib/api/common';
import type { SessionResponse } from '@/lib/api/sessions';
import { pagePaths } from '@/lib/queries/paths';
import { usePermissions } from '@/lib/queries/permissions';
import { useReadSessions, useSession } from '@/lib/queries/sessions';
import { usePageSnapshot } from '@/components/ui/use-page-snapshot';

const SessionFacts = lazyComponent(() => import('./session-facts').then((module) => module.SessionFacts));
const ReadingNotes = lazyComponent(() =>
  import('@/components/ui/reading-notes').then((module) => module.ReadingNotes),
);

/** Whether the client is unknown because a member did not report it, rather than because the session has none. */
function isUnreadable({ own, session, head }: SessionResponse): boolean {
  if (own || head === null || (session?.address ?? null) !== null) return false;
  return (
    head.coverage !== 'complete' || head.sources.some(({ fault, truncated }) => fault !== null || truncated)
  );
}

/** Names the session that owns an ephemeral znode in one line. Its client and member are read only on request. */
export function OwnerPanel({ cluster, stat }: { readonly cluster: string; readonly stat: StatView }) {
  const t = useTranslations('sessions.owner');
  const words = useTranslations('clients.reading');
  const id = stat.ephemeralOwner;
  const mayAsk = usePermissions(cluster).has('clients');
  const [askedFor, setAskedFor] = useState<string | null>(null);
  const { data, error, isLoading } = useSession(cluster, askedFor === id ? id : null);
  const read = useReadSessions(cluster);
  const ask = (): void => read.mutate(undefined, { onSuccess: () => setAskedFor(id) });
  const failure = read.error ?? error;
  const [open, setOpen] = useState(false);
  const head = data?.head ?? null;
  return (
    <section aria-label={t('label')} className="border-b border-line bg-surface">
      <div className="flex flex-wrap items-center gap-x-2 gap-y-1 px-3 py-1.5 text-sm">
        <Zap aria-hidden size={14} className="shrink-0 text-accent-text" />
        <span className="text-ink-2">{t('ephemeralOf')}</span>
        <CopyId id={id} what={t('label')} />
        <span className="text-xs text-ink-3">
          {t('created')} <Time at={stat.ctime} />
        </span>
        <span className="ml-auto flex flex-wrap items-center gap-1">
          {(data?.session ?? null) !== null && (
            <Button
              tone="quiet"
              icon={open ? ChevronUp : ChevronDown}
              aria-expanded={open}
              onClick={() => setOpen(!open)}
            >
              {t('details')}
            </Button>
          )}
          {head === null ? (
            mayAsk && (
              <Button tone="quiet" busy={read.isPending || isLoading} title={words('cost')} onClick={ask}>
                {t('ask')}
              </Button>
            )
          ) : (
            <ReadAt at={head.at} busy={read.isPending} cost={words('cost')} onRefresh={ask} />
          )}
        </span>
        {data !== undefined && <Holder cluster={cluster} details={data} />}
      </div>
      {failure !== null && <ErrorNote error={failure} className="mx-3 mb-2" />}
      {head !== null && data !== undefined && isUnreadable(data) && (
        <div className="px-3 pb-2">
          <ReadingNotes withAdvice title={t('unreadable')} sources={head.sources} coverage={head.coverage} />
        </div>
      )}
      {open && data !== undefined && (
        <div
          className="max-h-[40vh] overflow-auto border-t border-line"
          tabIndex={0}
          role="region"
          aria-label={t('details')}
        >
          <SessionFacts cluster={cluster} details={data} />
          <p className="px-3 pb-2">
            <Link href={pagePaths.client(cluster, { session: id })} className="link text-sm">
              {t('page')}
            </Link>
          </p>
        </div>
      )}
    </section>
  );
}

function Holder({ cluster, details }: { readonly cluster: string; readonly details: SessionResponse }) {
  const { nameOf } = useMemberNames();
  const t = useTranslations('sessions.owner');
  const { session, head, ephemerals } = details;
  const isSnapshot = usePageSnapshot() !== null;
  if (details.own) return <span className="w-full">{t('own')}</span>;
  if (head === null) return null;
  if (session === null)
    return !isUnreadable(details) && <span className="w-full text-warn-text">{t('unknown')}</span>;
  return (
    <span className="flex w-full flex-wrap items-center gap-x-2">
      <ClientName withAddress cluster={cluster} session={session.id} address={session.address} />
      {session.state === 'disconnected' && <span className="text-warn-text">{t('gone')}</span>}
      {session.state === 'unknown' && !isSnapshot && (
        <span className="text-ink-2">{t('connectionUnknown')}</span>
      )}
      {session.member !== null && (
        <span className="text-ink-2 wrap-anywhere">{t('at', { member: nameOf(session.member) })}</span>
      )}
      {session.silent && session.idleMs !== null && (
        <span className="text-warn-text" title={t('silentHint')}>
          {t('silent')} <Duration ms={session.idleMs} />
        </span>
      )}
      <span className="text-xs text-ink-3">
        {session.timeoutMs !== null && (
          <>
            {t('timeout')} <Duration ms={session.timeoutMs} />
          </>
        )}
        {ephemerals?.isComplete === true && ` · ${t('others', { count: Math.max(0, ephemerals.total - 1) })}`}
      </span>
    </span>
  );
}
