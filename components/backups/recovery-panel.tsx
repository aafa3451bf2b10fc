'use client';

import { Download, History, Settings2 } from 'lucide-react';
import { parseAsInteger, parseAsString, useQueryStates } from 'nuqs';
import { useState } from 'react';
import { useTranslations } from 'use-intl';
import { Badge } from '@/components/ui/badge';
import { Button, IconButton } from '@/components/ui/button';
import { useDisplay } from '@/components/ui/display';
import { lazyComponent } from '@/components/ui/lazy';
import { Link } from '@/components/ui/link';
import { Panel, Skeleton } from '@/components/ui/panel';
import { CompactEmptyState, ErrorNote } from '@/components/ui/states';
import { Time } from '@/components/ui/time';
import type { RecoverySpan, RestorableSpan } from '@/lib/api/recovery-span';
import { formatBytes, formatNumber } from '@/lib/base/format';
import { pagePaths } from '@/lib/queries/paths';
import { useRecoverySpan } from '@/lib/queries/recovery-span';
import { BudgetNote } from '@/components/ui/budget-note';

const RecoveryDialog = lazyComponent(() =>
  import('./recovery-dialog').then((module) => module.RecoveryDialog),
);
const RetentionDialog = lazyComponent(() =>
  import('./retention-dialog').then((module) => module.RetentionDialog),
);

/** The spans from which the recorder can rebuild the whole ensemble, and what they cost. */
export function RecoveryPanel({ cluster }: { readonly cluster: string }) {
  const t = useTranslations('restore');
  const { data, error, refetch } = useRecoverySpan(cluster);
  // `restore` is a zxid, a time in milliseconds, or `latest`.
  const [{ restore, near }, setPoint] = useQueryStates({ restore: parseAsString, near: parseAsInteger });
  const [isEditing, setEditing] = useState(false);
  const mayDownload = data?.refusal === null && data.spans.length > 0;
  const hasLimits =
    data !== undefined && (data.spans.length > 0 || (data.source === 'leader' && data.recorder !== 'off'));
  const { locale } = useDisplay();
  const hint =
    data === undefined || data.spans.length === 0
      ? undefined
      : [
          t('about', { count: data.spans.length }),
          t('cost', {
            bytes: formatBytes(data.disk.bytes, locale),
            hours: data.retention.hours,
            max: formatBytes(data.retention.bytes, locale),
          }),
        ].join('\n');
  const actions = (
    <>
      {mayDownload && (
        <Button icon={Download} onClick={() => void setPoint({ restore: 'latest' })}>
          {t('open')}
        </Button>
      )}
      {hasLimits && (
        <IconButton icon={Settings2} label={t('retention.open')} onClick={() => setEditing(true)} />
      )}
    </>
  );
  return (
    <Panel flush title={t('title')} hint={hint} actions={actions} className="mt-3">
      {error !== null && <ErrorNote error={error} onRetry={() => void refetch()} className="m-3" />}
      {data === undefined ? (
        error === null && <Skeleton className="m-3 h-16" />
      ) : data.spans.length === 0 ? (
        <NoSpans cluster={cluster} view={data} />
      ) : (
        <Spans view={data} onChoose={({ to }) => void setPoint({ restore: to.zxid, near: to.at })} />
      )}
      {mayDownload && restore !== null && (
        <RecoveryDialog
          cluster={cluster}
          view={data}
          initial={restore}
          near={near}
          onClose={() => void setPoint(null)}
        />
      )}
      {isEditing && data !== undefined && (
        <RetentionDialog cluster={cluster} view={data} onClose={() => setEditing(false)} />
      )}
    </Panel>
  );
}

function NoSpans({ cluster, view }: { readonly cluster: string; readonly view: RecoverySpan }) {
  const t = useTranslations('restore.empty');
  const reason = view.source !== 'leader' ? view.source : view.recorder === 'off' ? 'off' : 'starting';
  return (
    <CompactEmptyState icon={History} title={t(reason)}>
      {t.rich(`${reason}Next`, {
        link: (text) => (
          <Link href={pagePaths.changes(cluster)} className="link">
            {text}
          </Link>
        ),
      })}
    </CompactEmptyState>
  );
}

function Spans({
  view,
  onChoose,
}: {
  readonly view: RecoverySpan;
  readonly onChoose: (span: RestorableSpan) => void;
}) {
  const t = useTranslations('restore');
  const { spans, retention, refusal, recorder, source } = view;
  const isFollowing = source === 'leader' && (recorder === 'level' || recorder === 'lagging');
  return (
    <div className="flex flex-col gap-2 px-3 py-2.5">
      <ul aria-label={t('spans')} className="flex flex-col divide-y divide-line">
        {[...spans].reverse().map((span) => (
          <SpanRow
            key={`${span.from.at} ${span.from.zxid}`}
            span={span}
            onChoose={refusal === null && spans.length > 1 ? () => onChoose(span) : null}
          />
        ))}
      </ul>
      {!isFollowing && <p className="text-warn-text">{t(recorder === 'off' ? 'stopped' : 'notFollowing')}</p>}
      {refusal !== null && <p className="text-ink-2">{t(`refusals.${refusal}`)}</p>}

      <BudgetNote isLimited={retention.isLimitedByBudget} />
    </div>
  );
}

function SpanRow({
  span,
  onChoose,
}: {
  readonly span: RestorableSpan;
  readonly onChoose: (() => void) | null;
}) {
  const t = useTranslations('restore');
  const { locale } = useDisplay();
  const { from, to, znodes, ending } = span;
  return (
    <li className="flex flex-wrap items-center gap-x-3 gap-y-1 py-2 first:pt-0 last:pb-0">
      <div className="min-w-0 grow basis-64">
        <p className="text-md font-medium">
          {t.rich('range', {
            from: () => <Time at={from.at} />,
            to: () => <Time at={to.at} />,
          })}
        </p>
        <p className="tnum text-xs text-ink-2">
          <span className="font-mono">{`${from.zxid} – ${to.zxid}`}</span>
          {znodes !== null && ` · ${t('znodes', { count: formatNumber(znodes, locale) })}`}
        </p>
        {ending !== null && <p className="text-xs text-ink-2">{t(`endings.${ending}`)}</p>}
      </div>
      {ending === 'replaced' && <Badge tone="warn">{t('replaced')}</Badge>}
      {onChoose !== null && <Button onClick={onChoose}>{t('chooseEnd')}</Button>}
    </li>
  );
}
