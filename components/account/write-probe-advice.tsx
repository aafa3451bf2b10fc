'use client';

import { useTranslations } from 'use-intl';
import { Link } from '@/components/ui/link';
import { Popover } from '@/components/ui/popover';
import type { ClusterInfo } from '@/lib/api/clusters';
import { pagePaths } from '@/lib/queries/paths';
import { useVisitor } from './visitor';

/** Whether a setting keeps the console from timing writes. A snapshot has no such setting. */
export const lacksWriteProbe = (cluster: ClusterInfo | undefined): cluster is ClusterInfo =>
  cluster !== undefined && cluster.probes !== 'writes' && cluster.source !== 'snapshot';

/** Says how to get writes measured, which depends on where the cluster is defined and on who may change that. */
export function WriteProbeAdvice({ cluster }: { readonly cluster: ClusterInfo }) {
  const t = useTranslations('currentLatency.advice');
  const { mayChangeSettings } = useVisitor();
  const { id, source, readOnly, probes = 'reads' } = cluster;
  if (readOnly) return t('readOnly');
  const place = source === 'form' || source === 'file' ? source : 'environment';
  return (
    <>
      {t.rich(mayChangeSettings ? place : 'ask', {
        probes,
        code: (text) => <code className="font-mono text-xs">{text}</code>,
        link: (text) => (
          <Link href={pagePaths.editCluster(id)} className="link">
            {text}
          </Link>
        ),
      })}{' '}
      {t('cost')}
    </>
  );
}

/** Says that write latency is unknown, and on request why, and how to get it. `isShort` is for a column of that name. */
export function UnknownWrites({
  cluster,
  isShort = false,
}: {
  readonly cluster: ClusterInfo;
  readonly isShort?: boolean;
}) {
  const t = useTranslations('currentLatency');
  return (
    <Popover
      title={t('unknown.title')}
      trigger={
        <button type="button" className="link min-h-6">
          {t(isShort ? 'unknown.short' : 'unknown.title')}
        </button>
      }
    >
      {!cluster.readOnly && <p className="mb-2 text-ink-2">{t('unmeasured.noWrites')}</p>}
      <p>
        <WriteProbeAdvice cluster={cluster} />
      </p>
    </Popover>
  );
}
