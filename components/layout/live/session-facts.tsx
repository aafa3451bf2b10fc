'use client';

import type { ReactNode } from 'react';
import { useTranslations } from 'use-intl';
import { useMemberNames } from '@/components/ui/member-names';
import { FaultText } from '@/components/ui/server-text';
import { Time } from '@/components/ui/time';
import { CopyId, Duration } from '@/components/ui/values';
import type { ClusterView } from '@/lib/api/clusters';

export function ConsoleSessionFacts({ cluster }: { readonly cluster: ClusterView }) {
  const t = useTranslations('frame.session');
  const common = useTranslations('common');
  const { nameOf } = useMemberNames(cluster.id);
  const { session } = cluster;
  return (
    <section className="border-t border-line pt-2">
      <h3 className="mb-1 text-sm">{t('label')}</h3>
      {session.state === 'idle' && <p className="mb-2 text-ink-2">{t('idleNote')}</p>}
      <dl className="grid grid-cols-[auto_1fr] gap-x-4 gap-y-1 text-sm">
        {session.fault !== null && (
          <Fact name={t('fault')}>
            <FaultText fault={session.fault} code={session.faultCode} />
          </Fact>
        )}
        {session.nextAttemptAt !== null && (
          <Fact name={t('nextAttempt')}>
            <Time at={session.nextAttemptAt} />
          </Fact>
        )}
        <Fact name={t('member')}>
          {session.member === null ? '–' : <span title={session.member}>{nameOf(session.member)}</span>}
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
    </section>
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
