'use client';

import { useTranslations } from 'use-intl';
import { Badge } from '@/components/ui/badge';
import { Panel } from '@/components/ui/panel';
import { Since } from '@/components/ui/values';
import type { BackgroundTask } from '@/lib/api/console';

/** Lists the background tasks under the names that metrics and the log use, with the failing ones first. */
export function TasksPanel({ tasks }: { readonly tasks: readonly BackgroundTask[] }) {
  const t = useTranslations('console.tasks');
  const sorted = [...tasks].sort((one, other) => Number(one.state === 'ok') - Number(other.state === 'ok'));
  return (
    <Panel title={t('title')} note={t('note')}>
      <dl className="grid gap-x-10 gap-y-1 text-sm md:grid-cols-2 xl:grid-cols-3">
        {sorted.map(({ name, state, lastSuccessAt, failures }) => (
          <div key={name} className="flex items-center justify-between gap-3">
            <dt className="min-w-0 truncate font-mono text-xs text-ink-2">{name}</dt>
            <dd className="tnum flex shrink-0 items-center gap-2">
              {state !== 'ok' ? (
                <Badge tone="warn">{t(state)}</Badge>
              ) : (
                failures > 0 && (
                  <span className="text-xs text-ink-3">{t('failures', { count: failures })}</span>
                )
              )}
              {lastSuccessAt === null ? (
                <span className="text-ink-3">{t('never')}</span>
              ) : (
                <Since at={lastSuccessAt} />
              )}
            </dd>
          </div>
        ))}
      </dl>
    </Panel>
  );
}
