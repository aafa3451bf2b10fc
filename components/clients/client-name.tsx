'use client';

import { useTranslations } from 'use-intl';

export interface ClientNameProps {
  readonly cluster: string;
  /** Whatever is known of the client: its session id in hex, its address with or without a port, its user. */
  readonly session?: string | null;
  readonly address?: string | null;
  readonly user?: string | null;
  /** Omits the link to the client's page, for use inside another control. */
  readonly plain?: boolean;
}

/** The name of a ZooKeeper client. */
export function ClientName({ session, address, user }: ClientNameProps) {
  const t = useTranslations('clients');
  return <span>{user ?? address ?? session ?? t('unknown')}</span>;
}
