'use client';

import { Eye, Radio } from 'lucide-react';
import { useTranslations } from 'use-intl';
import { Badge } from '@/components/ui/badge';
import { Button } from '@/components/ui/button';
import { Hint } from '@/components/ui/hint';
import { useReadablePath } from '@/components/ui/readable-path';
import { useClusterStatus } from '@/lib/queries/clusters';
import { useLiveState } from '@/lib/queries/live';
import { watchKey } from '@/lib/queries/live-client';
import type { LiveChanges } from './use-live-changes';

/** Says whether a watch reports other clients' changes, on a cluster without a recorder. */
export function LiveBadge({ cluster, live }: { readonly cluster: string; readonly live: LiveChanges }) {
  const t = useTranslations('changes.live');
  const readable = useReadablePath();
  const { connection, watches } = useLiveState();
  const session = useClusterStatus(cluster)?.session.state;
  const { target, tooMany } = live;
  // The stream to the browser stays open even when the ZooKeeper session is down.
  const isDown = session === 'disconnected' || session === 'authFailed';
  if (isDown)
    return (
      <Badge tone="warn" icon={Radio}>
        {t('states.noSession')}
      </Badge>
    );
  if (target === null)
    return (
      <Button
        tone="quiet"
        icon={Eye}
        title={tooMany === null ? undefined : t('tooMany', { rate: Math.round(tooMany) })}
        onClick={live.watchAll}
      >
        {t('watchAll')}
      </Button>
    );
  const status = watches.get(watchKey(target));
  const watch = status === undefined ? 'connecting' : status.active ? 'open' : 'inactive';
  const shown = connection !== 'open' ? connection : watch;
  const hint = t('hint', { path: readable(target.path) });
  if (shown === 'open') return <Hint about={t('source')} text={hint} className="-mx-1.5" />;
  return (
    <Badge tone="warn" icon={Radio} title={hint}>
      {t(`states.${shown}`)}
    </Badge>
  );
}
