'use client';

import { useTranslations } from 'use-intl';
import { sourceIcons, useNameText } from '@/components/clients/name-sources';
import { Link } from '@/components/ui/link';
import { ReadablePath } from '@/components/ui/readable-path';
import { CopyButton, CopyId } from '@/components/ui/values';
import { VisibleText } from '@/components/ui/visible-text';
import type { ClientResponse, KnownName } from '@/lib/api/clients';
import { pagePaths } from '@/lib/queries/paths';
import { Fact, SessionFactList } from '../facts';

interface ClientIdentityProps {
  readonly cluster: string;
  readonly client: ClientResponse;
}

/** Lists each name of a client with its source, and its address and session. */
export function ClientIdentity({ cluster, client }: ClientIdentityProps) {
  const t = useTranslations('clients');
  const { names, address, session } = client;
  return (
    <SessionFactList>
      {names.map((name) => (
        <NameFact key={name.source} cluster={cluster} name={name} />
      ))}
      <Fact name={t('address')}>
        {address === null ? (
          <span className="text-ink-3">{t('page.noAddress')}</span>
        ) : (
          <span className="flex items-center gap-0.5 font-mono text-xs leading-5 wrap-anywhere">
            {session === null ? (
              <VisibleText text={address} />
            ) : (
              <Link href={pagePaths.client(cluster, { address })} className="link">
                {address}
              </Link>
            )}
            <CopyButton text={address} what={t('address')} />
          </span>
        )}
      </Fact>
      {session !== null && (
        <Fact name={t('session')}>
          <CopyId id={session} what={t('session')} />
        </Fact>
      )}
    </SessionFactList>
  );
}

function NameFact({ cluster, name }: { readonly cluster: string; readonly name: KnownName }) {
  const t = useTranslations('clients.sourceNames');
  const textOf = useNameText();
  const { source, origin } = name;
  const Icon = sourceIcons[source];
  return (
    <Fact name={t(source)}>
      <span className="flex gap-1.5 wrap-anywhere">
        <Icon aria-hidden size={13} className="mt-1 shrink-0 text-ink-3" />
        <span>
          <VisibleText text={textOf(name)} />
        </span>
      </span>
      {source === 'range' && <span className="block font-mono text-xs text-ink-3">{origin}</span>}
      {source === 'application' && origin !== null && (
        <Link href={pagePaths.tree(cluster, origin)} className="link block">
          <ReadablePath path={origin} truncate />
        </Link>
      )}
    </Fact>
  );
}
