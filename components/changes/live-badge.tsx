'use client';

import { Radio } from 'lucide-react';
import { useTranslations } from 'use-intl';
import { Badge } from '@/components/ui/badge';
import { useCluster } from '@/lib/queries/clusters';
import { useLiveState } from '@/lib/queries/live';

export function LiveBadge({ cluster }: { readonly cluster: string }) {
  const t = useTranslations('live.state');
  const { connection } = useLiveState();
  const session = useCluster(cluster)?.session.state;
  // The stream to the browser stays open even when the ZooKeeper session is down.
  const isDown = session === 'disconnected' || session === 'authFailed';
  const shown = connection === 'open' && isDown ? 'noSession' : connection;
  return (
    <Badge tone={shown === 'open' ? 'good' : 'warn'} icon={Radio}>
      {t(shown)}
    </Badge>
  );
}
