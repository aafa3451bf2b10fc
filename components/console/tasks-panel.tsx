'use client';

import { useTranslations } from 'use-intl';
import { Badge } from '@/components/ui/badge';
import { Panel } from '@/components/ui/panel';
import { Since } from '@/components/ui/values';
import type { BackgroundTask } from '@/lib/api/console';
import { FoldedPanel } from './folded-panel';

interface TasksProps {
  readonly tasks: readonly BackgroundTask[];
}

export function FailingTasks({ tasks }: TasksProps) {
  const t = useTranslations('console.tasks');
  const failing = tasks.filter(({ state }) => state !== 'ok');
  if (failing.length === 0) return null;
  return (
    <Panel title={t('failingTitle')} note={t('note')}>
      <TaskList tasks={failing} />
    </Panel>
  );
}

export function TasksPanel({ tasks }: TasksProps) {
  const t = useTranslations('console.tasks');
  return (
    <FoldedPanel title={t('title')} note={t('note')}>
      <TaskList tasks={tasks} />
    </FoldedPanel>
  );
}

/** Lists tasks under the names that metrics and the log use. */
function TaskList({ tasks }: TasksProps) {
  const t = useTranslations('console.tasks');
  return (
    <dl className="grid gap-y-1 text-sm">
      {tasks.map(({ name, state, lastSuccessAt, failures }) => (
        <div key={name} className="flex items-center justify-between gap-3">
          <dt className="min-w-0 truncate font-mono text-xs text-ink-2">{name}</dt>
          <dd className="tnum flex shrink-0 items-center gap-2">
            {state !== 'ok' ? (
              <Badge tone="warn">{t(state)}</Badge>
            ) : (
              failures > 0 && <span className="text-xs text-ink-3">{t('failures', { count: failures })}</span>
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
  );
}
