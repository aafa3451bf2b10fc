'use client';

import type { ReactNode } from 'react';
import { useTranslations } from 'use-intl';
import { Term } from '@/components/terms/term';
import { Button } from '@/components/ui/button';
import { useDisplay } from '@/components/ui/display';
import { Link } from '@/components/ui/link';
import { MemberName } from '@/components/ui/member-name';
import { formatAbsolute, formatDuration, formatNumber } from '@/lib/base/format';
import { Time } from '@/components/ui/time';
import { CopyButton, Duration, Num, Unknown } from '@/components/ui/values';
import type { SessionResponse, SessionRow, TruncatedPaths } from '@/lib/api/sessions';
import { pagePaths } from '@/lib/queries/paths';
import { useReadWatches } from '@/lib/queries/watches';
import { usePageSnapshot } from '@/components/ui/use-page-snapshot';
import { Fact, SessionFactList } from './facts';
import { PathList } from './path-list';

export function SessionFacts({
  cluster,
  details,
}: {
  readonly cluster: string;
  readonly details: SessionResponse;
}) {
  const t = useTranslations('sessions.detail');
  const { session } = details;
  const isSnapshot = usePageSnapshot() !== null;
  return (
    <div className="flex flex-col">
      {session?.local === true && <p className="px-3 pt-2 text-sm text-ink-2">{t('local')}</p>}
      {session?.state === 'disconnected' && (
        <p className="px-3 pt-2 text-sm text-warn-text">{t('notConnected')}</p>
      )}
      {session?.state === 'unknown' && !isSnapshot && (
        <p className="px-3 pt-2 text-sm text-ink-2">{t('connectionUnknown')}</p>
      )}
      <SessionFactList>
        <Fact name={t('decimal')}>
          <span className="tnum inline-flex items-center gap-0.5 font-mono text-xs">
            {details.decimal}
            <CopyButton text={details.decimal} what={t('decimal')} />
          </span>
        </Fact>
        {session !== null && (
          <ConnectionFacts cluster={cluster} session={session} readAt={details.head?.at ?? null} />
        )}
      </SessionFactList>
      <SessionPaths
        cluster={cluster}
        title={<Term id="ephemeral">{t('ephemerals')}</Term>}
        paths={details.ephemerals}
        empty={t('noEphemerals')}
      >
        {t('ephemeralsUnknown')}
      </SessionPaths>
      <SessionPaths
        cluster={cluster}
        title={<Term id="watch">{t('watches')}</Term>}
        paths={details.watches}
        empty={t('noWatches')}
        note={details.watchesAt !== null && <Time at={details.watchesAt} />}
      >
        {details.watchesAt === null ? <UnreadWatches cluster={cluster} /> : t('watchesUnknown')}
      </SessionPaths>
    </div>
  );
}

interface ConnectionFactsProps {
  readonly cluster: string;
  readonly session: SessionRow;
  readonly readAt: number | null;
}

export function ConnectionFacts({ cluster, session, readAt }: ConnectionFactsProps) {
  const t = useTranslations('sessions.detail');
  const { locale, zone } = useDisplay();
  const number = (value: number | null) => (value === null ? '–' : formatNumber(value, locale, 1));
  return (
    <>
      {session.address !== null && (
        <Fact name={t('client')}>
          <span className="flex items-center gap-0.5 font-mono text-xs wrap-anywhere">
            {session.address}
            <CopyButton text={session.address} what={t('client')} />
          </span>
        </Fact>
      )}
      {session.member !== null && (
        <Fact name={t('member')}>
          <Link href={pagePaths.member(cluster, session.member)} className="link">
            <MemberName address={session.member} />
          </Link>
        </Fact>
      )}
      <Fact name={<Term id="sessionTimeout">{t('timeout')}</Term>}>
        {session.timeoutMs === null ? <Unknown /> : <Duration ms={session.timeoutMs} />}
      </Fact>
      {session.connectedAt !== null && (
        <Fact name={t('connected')}>
          <Time at={session.connectedAt} />
        </Fact>
      )}
      {session.expiresAt !== null && (
        <Fact name={t('expires')}>
          {/* The remaining time is as of the read. A live client has extended it since. */}
          {readAt !== null && session.expiresAt > readAt ? (
            <span title={formatAbsolute(session.expiresAt, locale, zone)}>
              {t('expiresIn', { time: formatDuration(session.expiresAt - readAt, locale) })}
            </span>
          ) : (
            <Time at={session.expiresAt} hasAge />
          )}
        </Fact>
      )}
      {session.address !== null && (
        <>
          <Fact name={t('queued')}>
            <Num value={session.queued} />
          </Fact>
          <Fact name={t('latency')}>
            {number(session.avgLatencyMs)} / {number(session.maxLatencyMs)} ms
          </Fact>
          <Fact name={t('packets')}>
            {number(session.received)} / {number(session.sent)}
          </Fact>
          <Fact name={t('lastOp')}>
            {session.lastOp === null ? (
              <Unknown />
            ) : (
              <span className="font-mono text-xs">{session.lastOp}</span>
            )}
          </Fact>
          <Fact name={t('idle')}>
            {session.idleMs === null ? (
              <Unknown />
            ) : (
              <Duration ms={session.idleMs} className={session.silent ? 'text-warn-text' : undefined} />
            )}
          </Fact>
        </>
      )}
    </>
  );
}

function UnreadWatches({ cluster }: { readonly cluster: string }) {
  const t = useTranslations('sessions.detail');
  const words = useTranslations('sessions.watches');
  const read = useReadWatches(cluster);
  return (
    <span className="flex flex-wrap items-center gap-2">
      {t('watchesUnread')}
      <Button busy={read.isPending} title={words('cost')} onClick={() => read.mutate()}>
        {t('readWatches')}
      </Button>
    </span>
  );
}

interface SessionPathsProps {
  readonly cluster: string;
  readonly title: ReactNode;
  /** Null if unknown. `children` is shown instead. */
  readonly paths: TruncatedPaths | null;
  readonly empty: string;
  readonly note?: ReactNode;
  readonly children: ReactNode;
}

function SessionPaths({ cluster, title, paths, empty, note, children }: SessionPathsProps) {
  const t = useTranslations('sessions');
  const { locale } = useDisplay();
  const count = formatNumber(paths?.total ?? 0, locale);
  return (
    <section className="border-t border-line px-3 py-2">
      <h3 className="flex items-baseline gap-2 text-xs font-medium text-ink-2">
        {title}
        {paths !== null && (
          <span className="tnum text-ink-3">{paths.isComplete ? count : t('atLeast', { count })}</span>
        )}
        {note !== undefined && <span className="ml-auto font-normal text-ink-3">{note}</span>}
      </h3>
      {paths === null ? (
        <div className="text-sm text-ink-2">{children}</div>
      ) : paths.total === 0 ? (
        <p className="text-sm text-ink-2">{empty}</p>
      ) : (
        <PathList cluster={cluster} paths={paths} />
      )}
    </section>
  );
}
