'use client';

import { ChevronDown, ChevronRight } from 'lucide-react';
import { useState, type ComponentType } from 'react';
import { useTranslations } from 'use-intl';
import { Button } from '@/components/ui/button';
import { cx } from '@/components/ui/cx';
import { useDisplay } from '@/components/ui/display';
import { formatNumber } from '@/lib/base/format';
import { Skeleton } from '@/components/ui/panel';
import { ReadablePath } from '@/components/ui/readable-path';
import { Segmented } from '@/components/ui/segmented';
import { ErrorNote } from '@/components/ui/states';
import type { ItemOp, JobItemRow, JobView } from '@/lib/api/jobs';
import { itemsPerPage, useJobItems } from '@/lib/queries/jobs';
import type { ValueChangeProps } from '@/components/ui/value-change';
import { ItemChange } from './item-change';
import { jobOpNames } from './op-names';
import { useFaultText } from './use-fault-text';

export interface JobItemsProps {
  readonly cluster: string;
  readonly view: JobView;
  readonly valueChange: ComponentType<ValueChangeProps>;
}

type Filter = ItemOp | 'all' | 'rest';

function filtersOf({ ops }: JobView, rest: number) {
  const kinds = jobOpNames.filter((name) => (ops[name] ?? 0) > 0);
  return [...(rest > 0 ? (['rest'] as const) : []), ...(kinds.length > 1 ? kinds : [])].map((value) => ({
    value,
    label: <KindLabel op={value} count={value === 'rest' ? rest : (ops[value] ?? 0)} />,
  }));
}

/** Lists a job's operations in order, page by page. One row at a time expands to show its change. */
export function JobItems({ cluster, view, valueChange }: JobItemsProps) {
  const t = useTranslations('jobs.items');
  const { locale } = useDisplay();
  const [op, setOp] = useState<Filter>('all');
  /** The `seq` of each previous page's last item. */
  const [cursors, setCursors] = useState<readonly number[]>([]);
  // An approver sees the first diff without a click. The review of a replacement shows only words, so it is here too.
  const [chosen, setOpened] = useState<number | 'first' | null>(
    view.mayDecide || view.kind === 'replaceText' ? 'first' : null,
  );
  const filter = op === 'all' ? {} : op === 'rest' ? { rest: 'true' as const } : { op };
  const query = useJobItems(cluster, view.id, { ...filter, after: cursors.at(-1) });
  const rest = view.isPartial ? view.items - view.done : 0;
  const kinds = jobOpNames.filter((name) => (view.ops[name] ?? 0) > 0);
  const total = op === 'all' ? view.items : op === 'rest' ? rest : (view.ops[op] ?? 0);
  const items = query.data?.items ?? [];
  const opened = chosen === 'first' ? items[0]?.seq : chosen;
  const first = cursors.length * itemsPerPage + 1;
  const number = (value: number): string => formatNumber(value, locale);
  const setPage = (next: readonly number[]): void => {
    setCursors(next);
    setOpened(null);
  };
  return (
    <section aria-label={t('title')} className="flex flex-col gap-1">
      <div className="flex flex-wrap items-center gap-x-3 gap-y-1">
        <h3 className="text-xs text-ink-2">{t(view.items === 1 ? 'one' : 'title')}</h3>
        {(kinds.length > 1 || rest > 0 || op === 'rest') && (
          <Segmented<Filter>
            className="max-w-full overflow-x-auto"
            label={t('filter')}
            value={op}
            onChange={(next) => {
              setOp(next);
              setPage([]);
            }}
            options={[{ value: 'all', label: t('all') }, ...filtersOf(view, rest)]}
          />
        )}
      </div>
      {query.error !== null && <ErrorNote error={query.error} onRetry={() => void query.refetch()} />}
      {query.data === undefined && query.error === null && <Skeleton className="h-16" />}
      {items.length > 0 && (
        <ol
          aria-label={t('title')}
          className={cx(
            'rounded-base border border-line text-sm',
            view.items > 1 && 'max-h-[36vh] overflow-auto',
          )}
        >
          {items.map((item) => (
            <Item
              key={item.seq}
              item={item}
              isOver={view.state === 'failed'}
              withOp={kinds.length > 1 || item.op === 'counter'}
              isOpen={view.items === 1 || opened === item.seq}
              onOpen={view.items === 1 ? null : (isOpen) => setOpened(isOpen ? item.seq : null)}
            >
              <ItemChange cluster={cluster} job={view.id} seq={item.seq} valueChange={valueChange} />
            </Item>
          ))}
        </ol>
      )}
      {total > itemsPerPage && items.length > 0 && (
        <nav aria-label={t('pages')} className="flex flex-wrap items-center gap-2 text-xs text-ink-2">
          <span className="tnum">
            {t('range', {
              from: number(first),
              to: number(first + items.length - 1),
              total: number(total),
            })}
          </span>
          <Button disabled={cursors.length === 0} onClick={() => setPage(cursors.slice(0, -1))}>
            {t('previous')}
          </Button>
          <Button
            disabled={query.data?.more !== true || query.isFetching}
            onClick={() => setPage([...cursors, items.at(-1)?.seq ?? 0])}
          >
            {t('next')}
          </Button>
        </nav>
      )}
    </section>
  );
}

function KindLabel({ op, count }: { readonly op: ItemOp | 'rest'; readonly count: number }) {
  const t = useTranslations('jobs.items');
  const { locale } = useDisplay();
  return (
    <span className="whitespace-nowrap">
      {t(op === 'rest' ? op : `kinds.${op}`)}
      <span className="tnum text-ink-3 max-phone:hidden"> {formatNumber(count, locale)}</span>
    </span>
  );
}

interface ItemProps {
  readonly item: JobItemRow;
  /** Its job cannot be resumed. */
  readonly isOver: boolean;
  readonly withOp: boolean;
  readonly isOpen: boolean;
  /** Null for the only item, which is always expanded. */
  readonly onOpen: ((isOpen: boolean) => void) | null;
  readonly children: React.ReactNode;
}

function Item({ item, isOver, withOp, isOpen, onOpen, children }: ItemProps) {
  const t = useTranslations('jobs');
  const faultText = useFaultText();
  const Icon = isOpen ? ChevronDown : ChevronRight;
  const label = (
    <>
      {withOp && <span className="shrink-0 text-xs text-ink-3">{t(`items.kinds.${item.op}`)}</span>}
      <span className="min-w-0 font-mono text-xs break-all">
        <ReadablePath path={item.path} />
      </span>
      {item.state === 'skipped' && <span className="text-xs text-ink-3">{t('items.skipped')}</span>}
      {item.state === 'pending' && isOver && (
        <span className="text-xs text-ink-3">{t('items.notAttempted')}</span>
      )}
      {item.state === 'failed' && (
        <span className="text-xs text-danger-text">
          {faultText({ code: item.code ?? '', message: item.message ?? '' })}
        </span>
      )}
    </>
  );
  return (
    <li className="border-b border-line last:border-b-0">
      {onOpen === null ? (
        <p className="flex flex-wrap items-baseline gap-x-2 px-2 py-1">{label}</p>
      ) : (
        <button
          type="button"
          aria-expanded={isOpen}
          onClick={() => onOpen(!isOpen)}
          className="flex w-full items-baseline gap-x-2 px-2 py-1 text-left hover:bg-hover max-phone:flex-wrap"
        >
          <Icon aria-hidden size={12} className="shrink-0 self-center text-ink-3" />
          {label}
        </button>
      )}
      {isOpen && <div className="border-t border-line bg-surface px-2 py-2">{children}</div>}
    </li>
  );
}
