'use client';

import { useTranslations } from 'use-intl';
import { Num } from '@/components/ui/values';
import type { MemberView } from '@/lib/api/overview';

/** The clients' connections. The tooltip adds the console's. */
export function Connections({
  member: { connections, ownConnections = null },
}: {
  readonly member: MemberView;
}) {
  const t = useTranslations('overview.members');
  if (connections === null || ownConnections === null) return <Num value={connections} />;
  return (
    <span title={t('connectionsHint', { clients: connections, own: ownConnections })}>
      <Num value={connections} />
    </span>
  );
}
