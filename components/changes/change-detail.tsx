'use client';

import { useTranslations } from 'use-intl';
import { OldNew } from '@/components/ui/change-row';
import { useDisplay } from '@/components/ui/display';
import { useCodeText } from '@/components/ui/use-code-text';
import { VisibleText } from '@/components/ui/visible-text';
import type { ChangeRow } from '@/lib/api/changes';
import { itemUnitOf } from '@/lib/api/job-kinds';
import { formatBytes } from '@/lib/base/format';
import { limitNames } from '@/lib/protocol/quota';
import { useChangePreview } from '@/lib/queries/change-previews';
import { useNamedCluster } from '@/lib/queries/clusters';
import type { EventRow } from '@/lib/queries/live-feed';
import { QuotaLimit } from './quota-limits';
import { useClock } from './use-clock';

interface ChangeDetailProps {
  readonly cluster: string;
  readonly change: ChangeRow;
}

const withValues: ReadonlySet<string> = new Set(['create', 'set', 'acl', 'delete', 'quota', 'reconfig']);

/** Shows the effect of a change: old → new, or the size of a job. */
export function ChangeDetail({ cluster, change }: ChangeDetailProps) {
  const t = useTranslations('changes.detail');
  const journal = useTranslations('journal');
  const clock = useClock();
  const codeText = useCodeText();
  const { id, at, kind, items, copy, outcome, code, message, recorded, restoredTo } = change;
  if (code === 'RECREATED_DURING_WRITE' && (items ?? 1) === 1) return journal('recreated');
  if (copy !== null) return copy.from.cluster === cluster ? null : <SourceCluster id={copy.from.cluster} />;
  if (items !== null && restoredTo !== undefined)
    return t(kind === 'import' ? 'fromBackup' : 'toTime', { count: items, time: clock(restoredTo) });
  if (change.itemKind !== undefined && outcome === 'done') return <Preview cluster={cluster} id={id} />;
  if (items !== null) return t(itemUnitOf(kind), { count: items });
  if (outcome !== 'done' && recorded?.uncertain !== true)
    return <span title={message ?? undefined}>{codeText(code)}</span>;
  if (recorded?.sessionEnded === true) return t('sessionEnded');
  const { since = null, thinned = 0 } = recorded ?? {};
  const note =
    since !== null
      ? t(clock(since) === clock(at) ? 'notBefore' : 'between', { from: clock(since), to: clock(at) })
      : thinned > 0
        ? t('thinned', { count: thinned })
        : null;
  return (
    <span className="flex items-center gap-2">
      {withValues.has(kind) && <Preview cluster={cluster} id={id} isQuota={kind === 'quota'} />}
      {note !== null && (
        <span title={note} className="min-w-6 shrink-100 truncate text-ink-3">
          {note}
        </span>
      )}
    </span>
  );
}

function Preview({
  cluster,
  id,
  isQuota,
}: {
  readonly cluster: string;
  readonly id: number;
  readonly isQuota?: boolean;
}) {
  const t = useTranslations('changes.detail.omitted');
  const preview = useChangePreview(cluster, id);
  if (preview === null) return null;
  const { field, before, after, more, omitted } = preview;
  if (omitted !== undefined) return <span className="truncate text-ink-3">{t(omitted)}</span>;
  const limit = isQuota === true ? limitNames.find((name) => name === field) : undefined;
  if (limit !== undefined) return <QuotaLimit {...preview} field={limit} />;
  return <OldNew field={field} before={before} after={after} more={more} />;
}

function SourceCluster({ id }: { readonly id: string }) {
  const t = useTranslations('jobs.list');
  return <VisibleText text={t('from', { cluster: useNamedCluster(id)?.label ?? id })} />;
}

/** A watch reports no values, so this shows what the Stat says. */
export function EventDetail({ row: { event, before } }: { readonly row: EventRow }) {
  const t = useTranslations('changes.detail');
  const { locale } = useDisplay();
  const { kind, stat, folded } = event;
  const parts: string[] = [];
  if (stat !== null && (kind === 'dataChanged' || kind === 'created')) {
    const [from, to] = [before ?? stat, stat].map(({ dataLength }) => formatBytes(dataLength, locale));
    parts.push(t('version', { version: String(stat.version) }));
    parts.push(from === to || kind === 'created' ? to! : `${from} → ${to}`);
  } else if (stat !== null && kind === 'childrenChanged')
    parts.push(t('children', { count: stat.numChildren }));
  if (folded > 0) parts.push(t('folded', { count: folded }));
  return <span className="tnum">{parts.join(' · ')}</span>;
}
