'use client';

import type { ReactNode } from 'react';
import { useTranslations } from 'use-intl';
import { Time } from '@/components/ui/time';
import { CopyId, Duration } from '@/components/ui/values';
import type { ClusterView, SessionView } from '@/lib/api/clusters';

export function SessionFacts({
  cluster,
  session,
}: {
  readonly cluster: ClusterView;
  readonly session: SessionView;
}) {
  const t = useTranslations('frame.session');
  const common = useTranslations('common');
  const note =
    session.state === 'readOnly'
      ? t('readOnlyNote')
      : session.state === 'authFailed'
        ? t('authFailedNote')
        : session.state === 'idle'
          ? t('idleNote')
          : null;
  return (
    <>
      {note !== null && <p className="mb-2 text-sm text-ink-2">{note}</p>}
      <dl className="grid grid-cols-[auto_1fr] gap-x-4 gap-y-1 text-sm">
        {session.fault !== null && <Fact name={t('fault')}>{session.fault}</Fact>}
        <Fact name={t('member')}>
          {session.member === null ? '–' : <span className="font-mono text-xs">{session.member}</span>}
        </Fact>
        {session.sessionId !== null && (
          <Fact name={t('sessionId')}>
            <CopyId id={session.sessionId} what={common('sessionId')} />
          </Fact>
        )}
        {session.timeoutMs !== null && (
          <Fact name={t('timeout')}>
            <Duration ms={session.timeoutMs} />
          </Fact>
        )}
        <Fact name={t('since')}>
          <Time at={session.since} />
        </Fact>
        <Fact name={t('zxid')}>
          <CopyId id={session.zxid} what={common('zxid')} />
        </Fact>
        {cluster.authSchemes.length > 0 && (
          <Fact name={t(session.member === null ? 'auth' : 'authenticated')}>
            {cluster.authSchemes.map((scheme) => schemeText(scheme, cluster.saslUser)).join(', ')}
          </Fact>
        )}
      </dl>
    </>
  );
}

/** Adds the user name for SASL, as in `sasl (bob)`, because it is not secret. Other schemes show only their name. */
function schemeText(scheme: string, saslUser: string | null): string {
  return scheme === 'sasl' && saslUser !== null ? `${scheme} (${saslUser})` : scheme;
}

function Fact({ name, children }: { readonly name: string; readonly children: ReactNode }) {
  return (
    <>
      <dt className="text-ink-3">{name}</dt>
      <dd className="min-w-0 break-words">{children}</dd>
    </>
  );
}
