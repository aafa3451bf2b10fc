'use client';

import { TriangleAlert } from 'lucide-react';
import { useTranslations } from 'use-intl';
import { ClientName } from '@/components/clients/client-name';
import { ReadablePath } from '@/components/ui/readable-path';
import type { DeadlockCycle } from '@/lib/api/locks';

/** Shows a cycle of sessions that wait for each other. */
export function Deadlock({ cluster, cycle }: { readonly cluster: string; readonly cycle: DeadlockCycle }) {
  const t = useTranslations('locks');
  const name = (index: number) => {
    const { session, address } = cycle[index % cycle.length]!;
    return <ClientName withAddress cluster={cluster} session={session} address={address} />;
  };
  return (
    <div role="alert" className="flex items-start gap-2 border-b border-line bg-danger-soft px-3 py-2">
      <TriangleAlert aria-hidden size={15} className="mt-0.5 shrink-0 text-danger-text" />
      <div className="min-w-0">
        <p className="font-medium text-danger-text">{t('deadlock', { count: String(cycle.length) })}</p>
        <ol className="leading-6 wrap-anywhere">
          {cycle.map(({ session, path }, index) => (
            <li key={session}>
              {t.rich('deadlockStep', {
                waiter: () => name(index),
                holder: () => name(index + 1),
                path: () => (
                  <code className="text-xs">
                    <ReadablePath path={path} />
                  </code>
                ),
              })}
            </li>
          ))}
        </ol>
        <p className="text-xs text-ink-2">{t('deadlockNext')}</p>
      </div>
    </div>
  );
}
