'use client';

import { X } from 'lucide-react';
import { useEffect, useRef } from 'react';
import { useTranslations } from 'use-intl';
import { ClientName } from '@/components/clients/client-name';
import { IconButton } from '@/components/ui/button';
import { Link } from '@/components/ui/link';
import { Skeleton } from '@/components/ui/panel';
import { ErrorState } from '@/components/ui/states';
import { CopyButton } from '@/components/ui/values';
import { pagePaths } from '@/lib/queries/paths';
import { useSession } from '@/lib/queries/sessions';
import { AbsentSession } from './client/absent-session';
import { SessionFacts } from './session-facts';

export interface SessionDetailProps {
  readonly cluster: string;
  readonly id: string;
  readonly onClose: () => void;
}

/** Shows the selected session next to the table, or above it on narrow screens. Escape closes it. */
export function SessionDetail({ cluster, id, onClose }: SessionDetailProps) {
  const t = useTranslations('sessions.detail');
  const { data, error, refetch } = useSession(cluster, id);
  const section = useRef<HTMLElement>(null);
  // On narrow screens the panel is above the clicked row, and may be off screen.
  useEffect(() => {
    // Chromium returns a promise here, which React would mistake for a cleanup function.
    void section.current?.scrollIntoView({ block: 'nearest' });
  }, [id]);
  return (
    <section
      ref={section}
      aria-label={t('title', { id })}
      onKeyDown={(event) => event.key === 'Escape' && onClose()}
      className="min-w-0 overflow-clip rounded-base border border-line bg-surface"
    >
      <header className="flex min-h-9 items-center gap-1 border-b border-line py-1 pr-1 pl-3">
        <h2 className="min-w-0 truncate font-mono text-xs">{data?.id ?? id}</h2>
        <CopyButton text={data?.id ?? id} what={t('title', { id })} />
        <IconButton icon={X} label={t('close')} onClick={onClose} className="ml-auto" />
      </header>
      {data !== undefined && (
        <div className="flex flex-col gap-1 border-b border-line px-3 py-2">
          {data.session !== null && (
            <p className="font-medium">
              <ClientName plain cluster={cluster} session={data.id} address={data.session.address} />
            </p>
          )}
          <p className="flex flex-wrap gap-x-3">
            <Link href={pagePaths.client(cluster, { session: data.id })} className="link">
              {t('openClient')}
            </Link>
            <Link href={pagePaths.changes(cluster, undefined, { session: data.id })} className="link">
              {t('showChanges')}
            </Link>
          </p>
        </div>
      )}
      {data === undefined ? (
        error === null ? (
          <Skeleton className="m-3 h-40" />
        ) : (
          <ErrorState error={error} subject={id} onRetry={() => void refetch()} />
        )
      ) : data.session === null && data.head !== null ? (
        <AbsentSession cluster={cluster} id={data.id} />
      ) : (
        <SessionFacts cluster={cluster} details={data} />
      )}
    </section>
  );
}
