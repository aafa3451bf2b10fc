'use client';

import { ListChecks, Plus } from 'lucide-react';
import dynamic from 'next/dynamic';
import { useRef, useState } from 'react';
import { useTranslations } from 'use-intl';
import { Button } from '@/components/ui/button';
import { useDisplay } from '@/components/ui/display';
import { Page, PageHeader, Panel, Skeleton } from '@/components/ui/panel';
import { EmptyState, ErrorNote } from '@/components/ui/states';
import { useToast } from '@/components/ui/toast';
import type { CheckView } from '@/lib/api/checks';
import { useCheckChange, useChecks } from '@/lib/queries/checks';
import { usePermissions } from '@/lib/queries/permissions';
import { CheckRow } from './check-row';

const CheckDialog = dynamic(() => import('./check-dialog').then((module) => module.CheckDialog), {
  ssr: false,
});

export function ChecksPage({ cluster }: { readonly cluster: string }) {
  const t = useTranslations('checks');
  const { data, error, refetch } = useChecks(cluster, useDisplay().locale);
  const change = useCheckChange(cluster);
  const toast = useToast();
  const mayAdd = usePermissions(cluster).has('edit');
  const add = useRef<HTMLButtonElement>(null);
  const [open, setOpen] = useState<CheckView | 'new' | null>(null);
  const remove = ({ id, check }: CheckView): void => {
    const action = { label: t('undo'), onClick: () => change.mutate({ check }) };
    change.mutate({ id }, { onSuccess: () => toast({ title: t('removed', { name: check.name }), action }) });
    add.current?.focus();
  };
  const all = data?.checks.length ?? 0;
  const passing = data?.checks.filter(({ result }) => result?.state === 'passing').length ?? 0;
  return (
    <Page>
      <PageHeader title={t('title')}>
        {mayAdd && (
          <Button ref={add} tone="primary" icon={Plus} onClick={() => setOpen('new')}>
            {t('add')}
          </Button>
        )}
      </PageHeader>
      <div className="flex flex-col gap-3">
        {error !== null && <ErrorNote error={error} onRetry={() => void refetch()} />}
        {change.error !== null && <ErrorNote error={change.error} />}
        {data === undefined && error === null && <Skeleton className="h-40" />}
        {data !== undefined && all === 0 && (
          <Panel>
            <EmptyState icon={ListChecks} title={t('none')}>
              {t('noneHelp')}
            </EmptyState>
          </Panel>
        )}
        {data !== undefined && all > 0 && (
          <Panel
            flush
            title={data.isStale ? t('stale') : t('verdict', { all, count: all - passing })}
            note={t('every', { seconds: String(Math.round(data.everyMs / 1000)) })}
          >
            <ul aria-label={t('title')} className="divide-y divide-line">
              {data.checks.map((view) => (
                <CheckRow
                  key={view.id}
                  cluster={cluster}
                  view={view}
                  onEdit={() => setOpen(view)}
                  onRemove={() => remove(view)}
                />
              ))}
            </ul>
          </Panel>
        )}
      </div>
      {open !== null && (
        <CheckDialog cluster={cluster} edited={open === 'new' ? null : open} onClose={() => setOpen(null)} />
      )}
    </Page>
  );
}
