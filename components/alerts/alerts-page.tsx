'use client';

import { parseAsStringLiteral, useQueryState } from 'nuqs';
import { Skeleton } from '@/components/ui/panel';
import { ErrorNote } from '@/components/ui/states';
import { useAlerts } from '@/lib/queries/alerts';
import { AlertsFrame } from './alerts-frame';
import { ProblemsTab } from './problems-tab';
import { SilencesTab } from './silences-tab';
import { TargetsTab } from './targets-tab';

const contents = { problems: ProblemsTab, silences: SilencesTab, targets: TargetsTab } as const;
const tabParser = parseAsStringLiteral(['problems', 'silences', 'targets']).withDefault('problems');

export function AlertsPage({ cluster }: { readonly cluster: string }) {
  const [tab] = useQueryState('tab', tabParser);
  const { data, error, refetch } = useAlerts(cluster);
  const Content = contents[tab];
  return (
    <AlertsFrame cluster={cluster} tab={tab}>
      {error !== null && <ErrorNote error={error} onRetry={() => void refetch()} />}
      {data === undefined && error === null && <Skeleton className="h-42" />}
      {data !== undefined && <Content cluster={cluster} alerts={data} />}
    </AlertsFrame>
  );
}
