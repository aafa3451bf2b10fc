'use client';

import { useState, type ReactNode } from 'react';
import { useTranslations } from 'use-intl';
import { ClientName } from '@/components/clients/client-name';
import { useDisplay } from '@/components/ui/display';
import { Link } from '@/components/ui/link';
import { Skeleton } from '@/components/ui/panel';
import { ReadablePath } from '@/components/ui/readable-path';
import { ErrorNote } from '@/components/ui/states';
import type { ClientLoad, LoadGap, LoadResponse } from '@/lib/api/load';
import { formatMeasure } from '@/lib/base/format';
import { useCluster } from '@/lib/queries/clusters';
import { useLoad } from '@/lib/queries/load';
import { pagePaths } from '@/lib/queries/paths';
import { Gaps, LoadList, Warning } from './load-list';
import type { LoadSelection } from './selection';

interface ListProps {
  readonly cluster: string;
  readonly reply: LoadResponse;
  readonly isDetailed: boolean;
}

export function LoadLists({
  cluster,
  selection,
}: {
  readonly cluster: string;
  readonly selection: LoadSelection;
}) {
  const t = useTranslations('load');
  const { data, error, refetch } = useLoad(cluster, selection);
  const [isDetailed, setDetailed] = useState(false);
  const failure = error !== null && <ErrorNote error={error} onRetry={() => void refetch()} />;
  if (data === undefined) return failure || <Skeleton className="h-40" />;
  const props = { cluster, isDetailed, reply: data };
  const isRecorded = data.writes.period !== null;
  const prefersWrites = isRecorded && data.paths.period === null;
  const link = (text: ReactNode) => (
    <Link href={pagePaths.changes(cluster)} className="link">
      {text}
    </Link>
  );
  const notes = [
    data.isPending && selection.to !== null && t('pending'),
    data.clients === null && t('clients.forbidden'),
    isDetailed && !isRecorded && t.rich('writes.unknown', { link }),
  ].filter(Boolean);
  return (
    <>
      {failure}
      {data.clients !== null && <Clients {...props} clients={data.clients} />}
      {(isDetailed || !prefersWrites) && <Paths {...props} />}
      {isRecorded && (isDetailed || prefersWrites) && <Writes {...props} />}
      {notes.map((note, index) => (
        <p key={index} className="text-xs text-ink-3">
          {note}
        </p>
      ))}
      <button
        type="button"
        className="link -my-1 min-h-6 self-start text-xs"
        onClick={() => setDetailed(!isDetailed)}
      >
        {t(isDetailed ? 'showLess' : 'showMore')}
      </button>
    </>
  );
}

/** Says that the load is unknown. The general advice is omitted if `gaps` give the actual reason. */
function Unknown({ reply, gaps }: Pick<ListProps, 'reply'> & { readonly gaps: readonly LoadGap[] }) {
  const t = useTranslations('load');
  return (
    <>
      <p>{t('unknown')}</p>
      {gaps.length === 0 && !reply.isPending && <p className="text-ink-3">{t('unknownNext')}</p>}
    </>
  );
}

const isOneOf = <Reason extends string>(reasons: readonly Reason[], reason: string): reason is Reason =>
  (reasons as readonly string[]).includes(reason);

/** Below this rate, unattributed requests may just be the four-letter words of other monitoring tools. */
const noticeablePerSecond = 5;

const clientGaps = ['refused', 'keeperRefused', 'truncated', 'tooMany'] as const;
const pathGaps = ['refused', 'release', 'keeper', 'truncated', 'reset', 'chroot', 'shared'] as const;

function Clients({ cluster, isDetailed, reply, clients }: ListProps & { readonly clients: ClientLoad }) {
  const t = useTranslations('load');
  const { locale } = useDisplay();
  const { period, top, others, unattributed, consolePerSecond, isFiltered, gaps } = clients;
  const rows = top.map(({ address, session, perSecond, share }) => ({
    key: address,
    name: <ClientName cluster={cluster} address={address} withAddress={isDetailed} />,
    detail: (
      <>
        {t('clients.session')} <ClientName cluster={cluster} session={session.id} />
        {session.perSecond < perSecond &&
          ` ${t('clients.atLeast', { rate: formatMeasure(session.perSecond, locale) })}`}
      </>
    ),
    perSecond,
    share,
  }));
  const own = t('clients.console', { rate: formatMeasure(consolePerSecond, locale) });
  const none = t(isFiltered ? 'clients.noneVisible' : 'clients.none');
  const hasChroot = Boolean(useCluster(cluster)?.chroot);
  const isMostlyUnknown =
    gaps.length === 0 &&
    unattributed !== null &&
    unattributed.share > 0.5 &&
    unattributed.perSecond >= noticeablePerSecond;
  return (
    <LoadList
      title={t('clients.title')}
      isDetailed={isDetailed}
      selected={reply}
      period={period}
      rows={rows}
      rest={[
        [t('others'), others],
        [t('clients.unattributed'), unattributed],
      ]}
      empty={period === null ? <Unknown reply={reply} gaps={gaps} /> : none}
      source={[t('clients.source'), own, hasChroot ? t('clients.wholeEnsemble') : ''].join(' ')}
    >
      {isFiltered && <Warning>{t('clients.filtered')}</Warning>}
      {isMostlyUnknown && <Warning>{t('clients.mostlyUnknown')}</Warning>}
      <Gaps
        isDetailed={isDetailed}
        gaps={gaps}
        textOf={(reason, members) =>
          t(`clients.gaps.${isOneOf(clientGaps, reason) ? reason : 'other'}`, { members })
        }
      />
    </LoadList>
  );
}

function PathLink({ cluster, path }: { readonly cluster: string; readonly path: string }) {
  return (
    <Link href={pagePaths.tree(cluster, path)} className="link flex min-w-0">
      <ReadablePath path={path} truncate />
    </Link>
  );
}

function Paths({ cluster, isDetailed, reply }: ListProps) {
  const t = useTranslations('load');
  const { locale } = useDisplay();
  const { period, top, others, isFiltered, gaps } = reply.paths;
  const rows = top.map(({ path, readsPerSecond, writesPerSecond, perSecond, share }) => ({
    key: path,
    name: <PathLink cluster={cluster} path={path} />,
    detail: t('paths.rates', {
      reads: formatMeasure(readsPerSecond, locale),
      writes: formatMeasure(writesPerSecond, locale),
    }),
    perSecond,
    share,
  }));
  const none = t(isFiltered ? 'paths.noneVisible' : 'paths.none');
  return (
    <LoadList
      title={t('paths.title')}
      isDetailed={isDetailed}
      selected={reply}
      period={period}
      rows={rows}
      rest={[[t('others'), others]]}
      empty={period === null ? <Unknown reply={reply} gaps={gaps} /> : none}
      source={t('paths.source')}
    >
      {isFiltered && <Warning>{t('paths.filtered')}</Warning>}
      <Gaps
        isDetailed={isDetailed}
        gaps={gaps}
        textOf={(reason, members) =>
          t(`paths.gaps.${isOneOf(pathGaps, reason) ? reason : 'other'}`, { members })
        }
      />
    </LoadList>
  );
}

function Writes({ cluster, isDetailed, reply }: ListProps) {
  const t = useTranslations('load');
  const { period, top, others, isPartial } = reply.writes;
  const rows = top.map(({ path, isChildren, perSecond, share }) => ({
    key: `${isChildren} ${path}`,
    name: <PathLink cluster={cluster} path={path} />,
    detail: isChildren ? t('writes.children') : undefined,
    perSecond,
    share,
  }));
  return (
    <LoadList
      title={t('writes.title')}
      isDetailed={isDetailed}
      selected={reply}
      period={period}
      rows={rows}
      rest={[[t('others'), others]]}
      empty={t('writes.none')}
      source={[t('writes.source'), reply.paths.isFiltered ? t('paths.filtered') : ''].join(' ')}
    >
      {isPartial && <Warning>{t('writes.partial')}</Warning>}
    </LoadList>
  );
}
