'use client';

import { useState, type ComponentType } from 'react';
import { useTranslations } from 'use-intl';
import { Button } from '@/components/ui/button';
import { CertaintyNote } from '@/components/ui/certainty-note';
import { OldNew } from '@/components/ui/change-row';
import { cx } from '@/components/ui/cx';
import { useDisplay } from '@/components/ui/display';
import { Panel } from '@/components/ui/panel';
import { ProgressBar } from '@/components/ui/progress-bar';
import { Segmented } from '@/components/ui/segmented';
import { ErrorLine } from '@/components/ui/server-text';
import { SpeedNote } from '@/components/ui/speed-note';
import { TreeOriginNote } from '@/components/ui/tree-origin';
import type { ValueChangeProps } from '@/components/ui/value-change';
import type { Certainty } from '@/lib/api/certainty';
import type { ComparisonList, ComparisonView } from '@/lib/api/comparisons';
import type { JobRequest } from '@/lib/api/jobs';
import { formatNumber } from '@/lib/base/format';
import { DifferenceList } from './difference-list';
import type { NewRule } from './difference-view';
import { IncludedSwitches, type Included } from './included';
import { ListMark } from './list-mark';
import { lists } from './lists';
import { isBelowSelected } from './selection';
import { SideNotes } from './side-notes';
import { SyncActions, useSyncTarget } from './sync-actions';
import { UndecodedNote } from './undecoded-note';
import { useListNames } from './use-list-names';
import { useSideLabels } from './use-side-labels';

export interface ResultProps {
  readonly cluster: string;
  readonly view: ComparisonView;
  readonly list: ComparisonList | null;
  readonly node: string | null;
  readonly onList: (list: ComparisonList | null) => void;
  readonly onNode: (node: string | null) => void;
  readonly onRule: (rule: NewRule) => void;
  readonly onInclude: (change: Partial<Included>) => void;
  readonly onStop: () => void;
  readonly onSync: (cluster: string, request: JobRequest) => void;
  readonly onSwap: () => void;
  readonly valueChange: ComponentType<ValueChangeProps>;
}

/** Up to this many znodes on both sides, comparing is too quick for intermediate results. */
const quickNodesMax = 50_000;

export function Result({ cluster, view, onStop, ...props }: ResultProps) {
  // The last result stays on screen while new rules are applied, so that nothing jumps.
  const [lastCounts, setLastCounts] = useState(view.counts);
  if (view.counts !== null && view.counts !== lastCounts) setLastCounts(view.counts);
  const isQuick = view.state === 'running' && view.left.read + view.right.read <= quickNodesMax;
  const counts = view.counts ?? (isQuick ? lastCounts : null);
  return (
    <div className="mt-3">
      {counts === null ? (
        <>
          <Progress view={view} onStop={onStop} />
          {view.partial !== null && !isQuick && (
            <PartialResult cluster={cluster} view={view} counts={view.partial.counts} {...props} />
          )}
        </>
      ) : (
        <Lists cluster={cluster} view={{ ...view, partial: null }} counts={counts} {...props} />
      )}
    </div>
  );
}

function Progress({ view, onStop }: { readonly view: ComparisonView; readonly onStop: () => void }) {
  const t = useTranslations('compare');
  const { locale } = useDisplay();
  const { left, right, state, isComparing, partial, error } = view;
  const counts = { left: formatNumber(left.read, locale), right: formatNumber(right.read, locale) };
  if (state !== 'running')
    return (
      <Panel>
        <p role="alert" className="text-danger-text">
          {error ? <ErrorLine error={error} /> : t(partial === null ? 'stopped' : 'incomplete')}
        </p>
      </Panel>
    );
  const expected = left.expected === null || right.expected === null ? null : left.expected + right.expected;
  const read = left.read + right.read;
  const [value, max] = isComparing ? [partial?.compared ?? 0, read] : [read, expected];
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
        {max !== null && (
          <ProgressBar label={t('progress')} value={Math.min(max, value)} max={Math.max(1, max)} />
        )}
        <SpeedNote speed={view.speed} />
      </div>
    </Panel>
  );
}

type Counts = NonNullable<ComparisonView['counts']>;

const noMarks: ReadonlySet<string> = new Set();

/** The differences that were found so far. Only a complete result can be synced. */
function PartialResult({
  counts,
  onList,
  ...props
}: Omit<ResultProps, 'onStop'> & { readonly counts: Counts }) {
  const t = useTranslations('compare');
  const { list, view } = props;
  const total = lists.reduce((sum, one) => sum + counts[one], 0);
  if (total === 0) return null;
  return (
    <div className="mt-3">
      <Panel flush>
        <div className={`${headlineClass} px-3 py-2.5`}>
          <p className="tnum text-md font-medium">{t('soFar', { count: total - counts.unread })}</p>
          <Legend view={view} />
        </div>
        <DifferenceList
          {...props}
          filter={<ListFilter view={view} counts={counts} total={total} list={list} onList={onList} />}
          marked={noMarks}
          onMark={null}
        />
      </Panel>
    </div>
  );
}

function Lists({ counts, ...props }: Omit<ResultProps, 'onStop'> & { readonly counts: Counts }) {
  const { cluster, view, list, onSync, onList, onNode } = props;
  // Other rules give other differences, so a selection is valid only for its rules.
  const rules = JSON.stringify(view.rules);
  const [selection, setSelection] = useState({ rules, paths: noMarks });
  const marked = selection.rules === rules ? selection.paths : noMarks;
  const target = useSyncTarget(view.right.side, cluster);
  const total = lists.reduce((sum, one) => sum + counts[one], 0);
  const mark = (paths: readonly string[], isMarked: boolean): void => {
    const next = new Set(marked);
    for (const path of paths)
      if (isMarked) next.add(path);
      else next.delete(path);
    // The row of a subtree replaces the rows that were selected inside it.
    const isCovered = (path: string): boolean => isBelowSelected(path, next);
    for (const path of [...next].filter(isCovered)) next.delete(path);
    setSelection({ rules, paths: next });
  };
  return (
    <Panel flush>
      <Summary view={view} counts={counts} onInclude={props.onInclude} />
      {total > 0 && (
        <DifferenceList
          cluster={cluster}
          view={view}
          list={list}
          filter={<ListFilter view={view} counts={counts} total={total} list={list} onList={onList} />}
          node={props.node}
          onNode={onNode}
          marked={marked}
          onMark={target?.refusal === null ? mark : null}
          onRule={props.onRule}
          valueChange={props.valueChange}
        />
      )}
      {total > counts.unread && (
        <SyncActions
          view={view}
          target={target}
          hasMissing={counts.left > 0}
          marked={marked}
          onSync={onSync}
          onSwap={props.onSwap}
        />
      )}
    </Panel>
  );
}

type ListFilterProps = Pick<ResultProps, 'view' | 'list' | 'onList'> & {
  readonly counts: Counts;
  readonly total: number;
};

function ListFilter({ view, counts, total, list, onList }: ListFilterProps) {
  const t = useTranslations('compare.lists');
  const { locale } = useDisplay();
  const names = { ...useListNames(view), all: t('all') };
  const optionOf = (value: ComparisonList | 'all') => {
    const count = formatNumber(value === 'all' ? total : counts[value], locale);
    const label = (
      <>
        {value !== 'all' && <ListMark view={view} list={value} />}
        <span
          title={names[value]}
          className={cx('max-w-36 truncate lg:max-w-64', value !== 'all' && 'max-md:hidden')}
        >
          {names[value]}
        </span>{' '}
        <span className="tnum text-ink-3">{count}</span>
      </>
    );
    return { value, label, name: `${names[value]} ${count}` };
  };
  const offered = lists.filter((one) => one !== 'unread' || counts.unread > 0 || list === one);
  return (
    <Segmented<ComparisonList | 'all'>
      label={t('label')}
      value={list ?? 'all'}
      onChange={(next) => onList(next === 'all' ? null : next)}
      options={(['all', ...offered] as const).map(optionOf)}
    />
  );
}

const headlineClass = 'flex flex-wrap items-center justify-between gap-x-4 gap-y-1';

/** Names the red and the green values of the list. */
function Legend({ view }: { readonly view: ComparisonView }) {
  const { before, after } = useSideLabels(view);
  return (
    <p className="max-w-full [&_:is(del,ins)]:font-sans *:flex-wrap">
      <OldNew before={before} after={after} />
    </p>
  );
}

function certaintyOfBoth({ left, right }: ComparisonView): Certainty {
  const reasons = [...new Set([left, right].flatMap(({ certainty }) => certainty?.reasons ?? []))];
  return { level: reasons.length === 0 ? 'exact' : 'approximate', reasons };
}

function Summary({
  view,
  counts,
  onInclude,
}: Pick<ResultProps, 'view' | 'onInclude'> & { readonly counts: Counts }) {
  const t = useTranslations('compare');
  const { left, right } = view;
  const count = counts.left + counts.right + counts.different;
  const { masked = 0 } = counts;
  const labels = useSideLabels(view);
  const aclless = [left, right].filter(({ hasAcls }) => !hasAcls);
  return (
    <div className="flex flex-col gap-1 px-3 py-2.5">
      <div className={headlineClass}>
        <p role="status" className="text-md font-medium">
          {count === 0 && counts.unread === 0
            ? t('same', { equal: counts.equal })
            : t('differ', { count, equal: counts.equal })}
        </p>
        {count > 0 && <Legend view={view} />}
      </div>
      <SideNotes view={view} />
      <IncludedSwitches view={view} counts={counts} onInclude={onInclude} />
      <CertaintyNote certainty={certaintyOfBoth(view)} className="rounded-base" />
      <ul className="text-xs text-ink-3">
        {masked > 0 && <li className="text-warn-text">{t('notes.masked', { count: masked })}</li>}
        {counts.unread > masked && (
          <li className="text-warn-text">{t('notes.unread', { count: counts.unread - masked })}</li>
        )}
        <UndecodedNote view={view} count={counts.undecoded ?? 0} />
        {(['left', 'right'] as const)
          .filter((side) => view[side].changed > 0)
          .map((side) => (
            <li key={side} className="text-warn-text">
              {t('notes.changed', { name: labels[side], count: view[side].changed })}
            </li>
          ))}
        {aclless.map(({ file }, index) => (
          <li key={index}>{t('notes.noAcls', { name: file?.name ?? '' })}</li>
        ))}
        {count === 0 && <li>{t('notes.kinds')}</li>}
        <Origins view={view} />
      </ul>
    </div>
  );
}

/** Says where the current trees were read: once, if that is the same for both. */
function Origins({ view }: { readonly view: ComparisonView }) {
  const t = useTranslations('compare');
  const labels = useSideLabels(view);
  const origins = (['left', 'right'] as const).flatMap((name) => {
    const { side, source, zxid } = view[name];
    return source === null || (side.kind === 'tree' && side.at !== undefined) ? [] : [{ name, source, zxid }];
  });
  const [one, other] = origins;
  const isShared = other !== undefined && one?.source === other.source && one.zxid === other.zxid;
  return origins.slice(0, isShared ? 1 : 2).map((origin) => (
    <li key={origin.name} className="flex flex-wrap gap-x-1">
      {!isShared && <span className="wrap-anywhere">{t('sideIs', { name: labels[origin.name] })}</span>}
      <TreeOriginNote origin={origin} />
    </li>
  ));
}
