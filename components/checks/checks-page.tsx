'use client';

import { ListChecks, Plus } from 'lucide-react';
import { parseAsString, parseAsStringLiteral, useQueryStates } from 'nuqs';
import { useRef, useState, type ComponentType, type ReactNode } from 'react';
import { useTranslations } from 'use-intl';
import { PartialNote } from '@/components/lenses/partial-note';
import { Button } from '@/components/ui/button';
import { useDisplay } from '@/components/ui/display';
import { Hint } from '@/components/ui/hint';
import { lazyComponent } from '@/components/ui/lazy';
import { Panel, Skeleton } from '@/components/ui/panel';
import { EmptyState, ErrorNote } from '@/components/ui/states';
import { useToast } from '@/components/ui/toast';
import type { ChecksResponse, CheckView } from '@/lib/api/checks';
import { useCheckChange, useChecks } from '@/lib/queries/checks';
import { usePermissions } from '@/lib/queries/permissions';
import { CheckRow } from './check-row';

const CheckDialog = lazyComponent(() => import('./check-dialog').then((module) => module.CheckDialog));

/** Other pages link here to add a check with these fields. */
const newCheckParams = {
  path: parseAsString,
  everyoneCan: parseAsStringLiteral(['read', 'nothing'] as const),
};

/** The problem of one znode links to its check. */
const linkedParams = { check: parseAsString, znode: parseAsString };

interface ChecksPageProps {
  readonly cluster: string;
  /** The header and the tabs of the Alerts page. */
  readonly frame: ComponentType<{ cluster: string; tab: 'checks'; actions: ReactNode; children: ReactNode }>;
}

export function ChecksPage({ cluster, frame: Frame }: ChecksPageProps) {
  const t = useTranslations('checks');
  const { data, error, refetch } = useChecks(cluster, useDisplay().locale);
  const change = useCheckChange(cluster);
  const toast = useToast();
  const permissions = usePermissions(cluster);
  const mayAdd = permissions.has('edit');
  const add = useRef<HTMLButtonElement>(null);
  const [{ path, everyoneCan }, setNew] = useQueryStates(newCheckParams);
  const [linked] = useQueryStates(linkedParams);
  const [chosen, setChosen] = useState<CheckView | 'new' | null>(null);
  const isLinked = ({ check }: CheckView): boolean => check.name === linked.check;
  const open = chosen ?? (path !== null && mayAdd ? 'new' : null);
  const close = (): void => {
    setChosen(null);
    if (path !== null) void setNew(null);
  };
  const remove = ({ id, check }: CheckView): void => {
    const action = { label: t('undo'), onClick: () => change.mutate({ check }) };
    change.mutate({ id }, { onSuccess: () => toast({ title: t('removed', { name: check.name }), action }) });
    add.current?.focus();
  };
  const actions = mayAdd && (
    <Button ref={add} tone="primary" icon={Plus} onClick={() => setChosen('new')}>
      {t('add')}
    </Button>
  );
  return (
    <Frame cluster={cluster} tab="checks" actions={actions}>
      {error !== null && <ErrorNote error={error} onRetry={() => void refetch()} />}
      {change.error !== null && <ErrorNote error={change.error} />}
      {data === undefined && error === null && <Skeleton className="h-40" />}
      {data?.checks.length === 0 && (
        <Panel>
          <EmptyState icon={ListChecks} title={t(permissions.hasAll('read') ? 'none' : 'noneVisible')}>
            {t('noneHelp', { alerts: data.sendsAlerts ? 'yes' : 'no' })}
          </EmptyState>
        </Panel>
      )}
      {data !== undefined && data.checks.length > 0 && (
        <Panel
          flush
          title={<ChecksSummary {...data} />}
          note={
            <Hint
              about={t('title')}
              text={t('every', { seconds: String(Math.round(data.everyMs / 1000)) })}
            />
          }
        >
          <ul aria-label={t('title')} className="divide-y divide-line">
            {[...data.checks]
              .sort((left, right) => Number(isLinked(right)) - Number(isLinked(left)))
              .map((view) => (
                <CheckRow
                  key={view.id}
                  cluster={cluster}
                  view={view}
                  linkedZnode={isLinked(view) ? linked.znode : null}
                  onEdit={() => setChosen(view)}
                  onRemove={() => remove(view)}
                />
              ))}
          </ul>
        </Panel>
      )}
      {data !== undefined && <PartialNote cluster={cluster} subject="checks" />}
      {open !== null && (
        <CheckDialog
          cluster={cluster}
          edited={open === 'new' ? null : open}
          initial={{ path: path ?? '', everyoneCan: everyoneCan ?? 'any' }}
          onClose={close}
        />
      )}
    </Frame>
  );
}

/** Names the worst state, and how many checks are in it. */
function ChecksSummary({ checks, isStale }: ChecksResponse) {
  const t = useTranslations('checks');
  if (isStale) return t('stale');
  const states = checks.map(({ result }) => result?.state ?? 'waiting');
  const worst =
    (['failing', 'unread', 'waiting'] as const).find((state) => states.includes(state)) ?? 'passing';
  return t(`verdict.${worst}`, { count: states.filter((state) => state === worst).length });
}
