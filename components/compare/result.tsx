'use client';

import { useState, type ComponentType } from 'react';
import { useTranslations } from 'use-intl';
import { Button } from '@/components/ui/button';
import { CertaintyNote } from '@/components/ui/certainty-note';
import { useDisplay } from '@/components/ui/display';
import { Panel } from '@/components/ui/panel';
import { ProgressBar } from '@/components/ui/progress-bar';
import { Segmented } from '@/components/ui/segmented';
import type { ValueChangeProps } from '@/components/ui/value-change';
import type { Certainty } from '@/lib/api/certainty';
import type { ComparisonList, ComparisonView } from '@/lib/api/comparisons';
import type { JobRequest } from '@/lib/api/jobs';
import { formatNumber } from '@/lib/base/format';
import { DifferenceList } from './difference-list';
import type { NewRule } from './difference-view';
import { lists } from './lists';
import { SideName } from './side-name';

export interface ResultProps {
  readonly cluster: string;
  readonly view: ComparisonView;
  readonly list: ComparisonList | null;
  readonly node: string | null;
  readonly onList: (list: ComparisonList) => void;
  readonly onNode: (node: string | null) => void;
  readonly onRule: (rule: NewRule) => void;
  readonly onStop: () => void;
  readonly onSync: (cluster: string, request: JobRequest) => void;
  readonly valueChange: ComponentType<ValueChangeProps>;
}

export function Result({ cluster, view, onStop, ...props }: ResultProps) {
  if (view.counts === null) return <Progress view={view} onStop={onStop} />;
  return <Lists key={view.id} cluster={cluster} view={view} counts={view.counts} {...props} />;
}

function Progress({ view, onStop }: { readonly view: ComparisonView; readonly onStop: () => void }) {
  const t = useTranslations('compare');
  const { locale } = useDisplay();
  const { left, right, state, isComparing, error } = view;
  const counts = { left: formatNumber(left.read, locale), right: formatNumber(right.read, locale) };
  if (state !== 'running')
    return (
      <Panel>
        <p role="alert" className="text-danger-text">
          {error?.message ?? t('stopped')}
        </p>
      </Panel>
    );
  const expected = left.expected === null || right.expected === null ? null : left.expected + right.expected;
  return (
    <Panel>
      <div className="flex flex-col gap-2">
        <div className="flex flex-wrap items-center gap-3">
          <p role="status" className="tnum">
            {t(isComparing ? 'comparing' : 'reading', counts)}
          </p>
          <Button className="ml-auto" onClick={onStop}>
            {t('stop')}
          </Button>
        </div>
        {expected !== null && !isComparing && (
          <ProgressBar
            label={t('progress')}
            value={Math.min(expected, left.read + right.read)}
            max={Math.max(1, expected)}
          />
        )}
      </div>
    </Panel>
  );
}

type Counts = NonNullable<ComparisonView['counts']>;

function Lists({ counts, ...props }: Omit<ResultProps, 'onStop'> & { readonly counts: Counts }) {
  const { cluster, view, onSync, onList, onNode } = props;
  const t = useTranslations('compare');
  const { locale } = useDisplay();
  const [marked, setMarked] = useState<ReadonlySet<string>>(new Set());
  const list = props.list ?? lists.find((one) => counts[one] > 0) ?? 'different';
  const { side } = view.right;
  const isTarget = side.kind === 'tree' && side.at === undefined;
  const mark = (paths: readonly string[], isMarked: boolean): void =>
    setMarked((now) => {
      const next = new Set(now);
      for (const path of paths)
        if (isMarked) next.add(path);
        else next.delete(path);
      return next;
    });
  return (
    <Panel flush>
      <Summary view={view} counts={counts} />
      <div className="flex flex-wrap items-center gap-2 border-b border-line px-3 py-2">
        <Segmented<ComparisonList>
          label={t('lists.label')}
          className="max-w-full overflow-x-auto"
          value={list}
          onChange={(next) => {
            onList(next);
            onNode(null);
          }}
          options={lists.map((value) => ({
            value,
            label: (
              <span className="whitespace-nowrap">
                {t(`lists.${value}`)}{' '}
                <span className="tnum text-ink-3">{formatNumber(counts[value], locale)}</span>
              </span>
            ),
          }))}
        />
      </div>
      <DifferenceList
        key={list}
        cluster={cluster}
        view={view}
        list={list}
        node={props.node}
        onNode={onNode}
        marked={marked}
        onMark={isTarget && list !== 'unread' ? mark : null}
        onRule={props.onRule}
        valueChange={props.valueChange}
      />
      <SyncActions view={view} counts={counts} marked={marked} onSync={onSync} />
    </Panel>
  );
}

function certaintyOfBoth({ left, right }: ComparisonView): Certainty {
  const reasons = [...new Set([left, right].flatMap(({ certainty }) => certainty?.reasons ?? []))];
  return { level: reasons.length === 0 ? 'exact' : 'approximate', reasons };
}

function Summary({ view, counts }: { readonly view: ComparisonView; readonly counts: Counts }) {
  const t = useTranslations('compare');
  const { left, right } = view;
  const count = counts.left + counts.right + counts.different;
  const { sequential = 0 } = counts;
  const aclless = [left, right].filter(({ hasAcls }) => !hasAcls);
  return (
    <div className="flex flex-col gap-1 border-b border-line px-3 py-2.5">
      <p role="status" className="font-medium">
        {count === 0 && counts.unread === 0
          ? t('same', { equal: counts.equal })
          : t('differ', { count, equal: counts.equal })}
      </p>
      <p className="flex flex-wrap items-center gap-x-2 text-ink-2">
        <SideName side={left.side} />
        <span aria-hidden>|</span>
        <SideName side={right.side} />
      </p>
      <CertaintyNote certainty={certaintyOfBoth(view)} className="rounded-base" />
      <ul className="text-xs text-ink-2">
        {counts.unread > 0 && (
          <li className="text-warn-text">{t('notes.unread', { count: counts.unread })}</li>
        )}
        {sequential > 0 && <li className="text-warn-text">{t('notes.sequential', { count: sequential })}</li>}
        {(['left', 'right'] as const)
          .filter((side) => view[side].changed > 0)
          .map((side) => (
            <li key={side} className="text-warn-text">
              {t('notes.changed', { side, count: view[side].changed })}
            </li>
          ))}
        {aclless.map(({ file }, index) => (
          <li key={index}>{t('notes.noAcls', { name: file?.name ?? '' })}</li>
        ))}
        <li>{t('notes.kinds')}</li>
      </ul>
    </div>
  );
}

interface SyncActionsProps {
  readonly view: ComparisonView;
  readonly counts: Counts;
  readonly marked: ReadonlySet<string>;
  readonly onSync: ResultProps['onSync'];
}

function SyncActions({ view, counts, marked, onSync }: SyncActionsProps) {
  const t = useTranslations('compare.bring');
  const { side } = view.right;
  if (counts.left + counts.right + counts.different === 0) return null;
  if (side.kind !== 'tree' || side.at !== undefined)
    return <p className="border-t border-line px-3 py-2 text-xs text-ink-2">{t('onlyNow')}</p>;
  const sync = (change: Partial<JobRequest & { kind: 'bringOver' }>): void =>
    onSync(side.cluster, {
      kind: 'bringOver',
      path: side.path,
      comparison: view.id,
      lists: [],
      paths: [],
      ...change,
    });
  return (
    <div className="flex flex-wrap items-center gap-2 border-t border-line px-3 py-2">
      <Button tone="primary" disabled={marked.size === 0} onClick={() => sync({ paths: [...marked] })}>
        {t('selected', { count: marked.size })}
      </Button>
      <Button disabled={counts.left === 0} onClick={() => sync({ lists: ['left'] })}>
        {t('fresh')}
      </Button>
      <Button onClick={() => sync({ lists: ['left', 'different', 'right'] })}>{t('all')}</Button>
      <span className="text-xs text-ink-3">{t('hint')}</span>
    </div>
  );
}
