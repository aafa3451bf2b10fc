'use client';

import { Plug } from 'lucide-react';
import { useTranslations } from 'use-intl';
import { cx } from '@/components/ui/cx';
import { Link } from '@/components/ui/link';
import { Tooltip } from '@/components/ui/tooltip';
import type { KnownName } from '@/lib/api/clients';
import { clientHost } from '@/lib/api/member-facts/client-host';
import { clientAddressMax } from '@/lib/api/member-facts/client-limits';
import { visibleName } from '@/lib/base/visible-name';
import { useClientNames, useSeesClients } from '@/lib/queries/client-names';
import { pagePaths } from '@/lib/queries/paths';
import { sourceIcons, useNameText } from './name-sources';

export interface ClientNameProps {
  readonly cluster: string;
  /** Whatever is known of the client: its session id in hex, its address with or without a port, its user. */
  readonly session?: string | null;
  readonly address?: string | null;
  readonly user?: string | null;
  /** Omits the link to the client's page, for use inside another control. */
  readonly plain?: boolean;
  /** Shows the address after a name. Otherwise only the tooltip has it. */
  readonly withAddress?: boolean;
}

/** `0x0` means that no session is known. One invalid id would fail the request for all names. */
const sessionId = /^0x(?!0+$)[0-9a-f]{1,16}$/;

/** The name of a ZooKeeper client, or else its address or session id. The icon and the tooltip show the name's source. */
export function ClientName({ cluster, address, user, plain, withAddress, ...props }: ClientNameProps) {
  const t = useTranslations('clients');
  const textOf = useNameText();
  const session = props.session && sessionId.test(props.session) ? props.session : undefined;
  const host = address ? clientHost(address).slice(0, clientAddressMax) || undefined : undefined;
  const page = session !== undefined ? { session } : host !== undefined ? { address: host } : null;
  const isVisible = useSeesClients(cluster) && page !== null;
  const known = useClientNames(cluster, isVisible ? { session, address: host } : null);
  const names = user ? withUser(known, user) : known;
  const [first] = names;
  if (first === undefined && page === null) return <span className="text-ink-3">{t('unknown')}</span>;
  const Icon = first === undefined ? Plug : sourceIcons[first.source];
  const text = visibleName(first === undefined ? address || session! : textOf(first));
  const textClass = cx('truncate', first === undefined && 'font-mono text-xs');
  const facts = [
    ...names.map((name) => [t(`sources.${name.source}`, { origin: name.origin ?? '' }), textOf(name)]),
    [t('address'), address],
    [t('session'), session],
  ];
  const tooltip = facts.map(([source, value]) =>
    value ? (
      <span key={source} className="block wrap-anywhere">
        {visibleName(t('fact', { source: source!, value }))}
      </span>
    ) : null,
  );
  return (
    <span className="inline-flex max-w-full min-w-0 items-center gap-1.5 align-bottom">
      <Tooltip content={tooltip}>
        <Icon aria-hidden size={13} className="shrink-0 text-ink-3" />
      </Tooltip>
      <Tooltip content={tooltip}>
        {isVisible && plain !== true ? (
          <Link href={pagePaths.client(cluster, page)} className={cx('link', textClass)}>
            {text}
          </Link>
        ) : (
          <span className={textClass}>{text}</span>
        )}
      </Tooltip>
      {withAddress === true && first !== undefined && address && (
        <span className="shrink-[1000] truncate font-mono text-xs text-ink-3">{address}</span>
      )}
    </span>
  );
}

/** A user is more specific than a range or a host name, and less than the other sources. */
function withUser(names: readonly KnownName[], user: string): readonly KnownName[] {
  const others = names.filter(({ source }) => source !== 'user');
  const at = others.filter(({ source }) => source !== 'range' && source !== 'dns').length;
  return [...others.slice(0, at), { source: 'user', name: user, origin: null }, ...others.slice(at)];
}
