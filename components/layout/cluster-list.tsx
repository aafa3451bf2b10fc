'use client';

import { ChevronRight, CircleCheck, CircleX, TriangleAlert } from 'lucide-react';
import { useState } from 'react';
import { useTranslations } from 'use-intl';
import { Badge } from '@/components/ui/badge';
import { Dot } from '@/components/ui/cluster-name';
import { SearchInput } from '@/components/ui/input';
import { Link } from '@/components/ui/link';
import { Page, PageHeader } from '@/components/ui/panel';
import { useProblemText } from '@/components/ui/problem-text';
import { problemKindNames, type ProblemKind } from '@/lib/api/problem-kinds';
import type { ClusterHealth, ClusterView } from '@/lib/api/clusters';
import { pagePaths } from '@/lib/queries/paths';

export interface ClusterListProps {
  /** The requested cluster ID, if no such cluster is configured. */
  readonly unknown?: string;
  readonly clusters: readonly ClusterView[];
}

/** Returns a cluster's sort rank, worst problem first. Clusters not probed yet rank before healthy ones. */
export function severityRankOf({ health }: Pick<ClusterView, 'health'>): number {
  const kinds = problemKindNames.length;
  if (health === null) return 2 * kinds;
  const { problem } = health;
  if (problem === null) return 2 * kinds + 1;
  return (problem.tone === 'danger' ? 0 : kinds) + problemKindNames.indexOf(problem.kind);
}

/** The texts of these problems already name the unreachable members. */
const kindsThatNameMembers: ReadonlySet<ProblemKind> = new Set([
  'noneAnswers',
  'noLeader',
  'memberDown',
  'outOfReach',
]);

const hasProblem = ({ health }: ClusterView): boolean => health !== null && health.problem !== null;

const filterThreshold = 8;

/** Filters the clusters and sorts them worst first. Equal ones keep the order of the configuration. */
function sorted(clusters: readonly ClusterView[], filter: string): ClusterView[] {
  const wanted = filter.trim().toLowerCase();
  return clusters
    .filter(({ id, label, members }) => `${id} ${label} ${members.join()}`.toLowerCase().includes(wanted))
    .sort((left, right) => severityRankOf(left) - severityRankOf(right));
}

/** Lists the clusters. If none is configured, the list contains the bundled one. */
export function ClusterList({ unknown, clusters }: ClusterListProps) {
  const t = useTranslations('frame.cluster');
  const [filter, setFilter] = useState('');
  const shown = sorted(clusters, filter);
  const troubled = clusters.filter(hasProblem).length;
  return (
    <Page>
      <PageHeader title={unknown === undefined ? t('choice') : t('unknownTitle', { id: unknown })} />
      {unknown !== undefined && <p className="mb-3 text-ink-2">{t('unknownNext')}</p>}
      {clusters.length >= filterThreshold && (
        <div className="mb-3 flex flex-wrap items-center gap-3">
          <SearchInput
            label={t('filter')}
            value={filter}
            onChange={(event) => setFilter(event.target.value)}
          />
          <p role="status" className="text-sm text-ink-2">
            {shown.length === 0
              ? t('noMatch', { filter })
              : t('counts', { clusters: clusters.length, troubled })}
          </p>
        </div>
      )}
      <ul className="divide-y divide-line overflow-clip rounded-base border border-line bg-surface">
        {shown.map((cluster) => (
          <li key={cluster.id}>
            <ClusterLink cluster={cluster} />
          </li>
        ))}
      </ul>
    </Page>
  );
}

/** Shows how many of a cluster's members are up, and which ones are down. */
function Health({ health }: { readonly health: ClusterHealth | null }) {
  const t = useTranslations('frame.health');
  const { is } = useProblemText();
  if (health === null) return <span className="text-xs text-ink-3">{t('unread')}</span>;
  const { members, down, problem } = health;
  const up = members - down.length;
  return (
    <span className="flex min-w-0 shrink-0 flex-col items-end gap-0.5 text-xs">
      <Badge
        tone={up === 0 ? 'danger' : up < members ? 'warn' : 'neutral'}
        icon={up === 0 ? CircleX : up < members ? TriangleAlert : CircleCheck}
      >
        {t('up', { up: String(up), members: String(members) })}
      </Badge>
      {down.length > 0 && !(problem !== null && kindsThatNameMembers.has(problem.kind)) && (
        <span className="text-warn-text">{t('down', { members: down.join(', ') })}</span>
      )}
      {problem !== null && (
        <span className={problem.tone === 'danger' ? 'text-danger-text' : 'text-warn-text'}>
          {is(problem)}
        </span>
      )}
    </span>
  );
}

function ClusterLink({ cluster }: { readonly cluster: ClusterView }) {
  const t = useTranslations('frame');
  return (
    <Link
      href={pagePaths.overview(cluster.id)}
      className="flex items-center gap-3 px-3 py-2.5 hover:bg-hover focus-visible:-outline-offset-2"
    >
      <Dot color={cluster.color} />
      <span className="min-w-0 grow">
        <span className="flex flex-wrap items-center gap-2 font-medium">
          {cluster.label}
          {cluster.production && <Badge tone="danger">{t('cluster.production')}</Badge>}
          {cluster.refusesChanges && <Badge tone="warn">{t(`cluster.${cluster.refusesChanges}`)}</Badge>}
        </span>
        <span className="block truncate font-mono text-xs text-ink-3">
          {cluster.members.join(',')}
          {cluster.chroot}
        </span>
      </span>
      <Health health={cluster.health} />
      <ChevronRight aria-hidden size={14} className="shrink-0 text-ink-3" />
    </Link>
  );
}
