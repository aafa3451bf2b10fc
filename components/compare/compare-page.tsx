'use client';

import { Save } from 'lucide-react';
import { useCallback, useEffect, useRef, useState, type ComponentType } from 'react';
import { useTranslations } from 'use-intl';
import { Button } from '@/components/ui/button';
import { lazyComponent } from '@/components/ui/lazy';
import { usePageReading } from '@/components/ui/page-reading';
import { Page, PageHeader, Skeleton } from '@/components/ui/panel';
import { ErrorNote } from '@/components/ui/states';
import type { ValueChangeProps } from '@/components/ui/value-change';
import { isApiError } from '@/lib/api/errors';
import type { JobRequest } from '@/lib/api/jobs';
import type { SavedView } from '@/lib/api/saved-comparisons';
import { useClusters } from '@/lib/queries/clusters';
import { useComparison } from '@/lib/queries/comparisons';
import type { CompareChoice } from './compare-form';
import { CompareSetup } from './compare-setup';
import type { NewRule } from './difference-view';
import type { Included } from './included';
import { Result } from './result';
import { ruleFaultOf, type TypedRules } from './rules-fields';
import { SavedList } from './saved-list';
import { paramsOf, comparisonRequestOf, useCompareParams } from './use-compare-address';

const SaveDialog = lazyComponent(() => import('./save-dialog').then((module) => module.SaveDialog));

export interface ComparePageProps {
  readonly cluster: string;
  readonly valueChange: ComponentType<ValueChangeProps>;
  /** Plans a sync. `again` repeats the comparison after the sync is done. */
  readonly onSync: (cluster: string, request: JobRequest, again: () => void) => void;
}

/** Starts and tracks the comparison that the URL describes, and applies changed rules to it. */
function useComparing(cluster: string) {
  const { address, setAddress, choice, isAsked } = useCompareParams(cluster);
  const isKnown = useClusters().data !== undefined;
  const { query, start, stop, setRules } = useComparison(cluster, address.run);
  const view = start.isPending ? undefined : query.data;
  const isForgotten = isApiError(query.error, 'UNKNOWN_JOB');
  const { mutate } = start;
  const { reset } = setRules;
  const compare = useCallback(
    (next: CompareChoice, keepOpen = false): void => {
      void setAddress({ ...paramsOf(next), run: null, ...(!keepOpen && { list: null, node: null }) });
      reset();
      mutate(comparisonRequestOf(next), { onSuccess: ({ id }) => void setAddress({ run: id }) });
    },
    [mutate, reset, setAddress],
  );
  useAutoCompare(isAsked && isKnown && (address.run === null || isForgotten), address.run, () =>
    compare(choice, true),
  );
  const apply = (rules: Partial<TypedRules & Included>): void => {
    const next = { ...choice, ...rules };
    void setAddress(paramsOf(next));
    const { left: _left, right: _right, ...body } = comparisonRequestOf(next);
    if (view !== undefined) setRules.mutate({ id: view.id, body });
  };
  const add = ({ ignore = '', substitute = '' }: NewRule): void =>
    apply({
      ignore: joined(choice.ignore, ignore),
      substitute: joined(choice.substitute, substitute),
    });
  return {
    address,
    setAddress,
    choice,
    isAsked,
    isKnown,
    view,
    compare,
    apply,
    add,
    start,
    stop,
    setRules,
    error: isForgotten ? null : query.error,
  };
}

export function ComparePage({ cluster, valueChange, onSync }: ComparePageProps) {
  const t = useTranslations('compare');
  const { address, setAddress, choice, isAsked, isKnown, view, compare, apply, add, ...comparing } =
    useComparing(cluster);
  const { start, stop, setRules, error } = comparing;
  const [isSaving, setSaving] = useState(false);
  const open = (saved: SavedView): void =>
    compare({
      ...saved,
      ignore: saved.ignore.join('\n'),
      substitute: saved.substitute.join('\n'),
    });
  const hasFile = [choice.left, choice.right].some(({ kind }) => kind === 'upload');
  const isStarting = view === undefined && isAsked && start.error === null && error === null;
  const busy = start.isPending || view?.state === 'running';
  usePageReading(
    isAsked
      ? { at: view?.startedAt, busy, cost: t('refreshCost'), onRefresh: () => !busy && compare(choice, true) }
      : null,
  );
  return (
    <Page>
      <PageHeader title={t('title')} hint={t('readOnly')}>
        {isAsked && (
          <>
            <Button
              icon={Save}
              disabled={hasFile}
              title={hasFile ? t('saved.uploadHelp') : undefined}
              onClick={() => setSaving(true)}
            >
              {t('saved.save')}
            </Button>
          </>
        )}
      </PageHeader>
      {isKnown ? (
        <CompareSetup
          cluster={cluster}
          choice={choice}
          isAsked={isAsked && start.error === null}
          unmatchedRules={view?.unmatchedRules ?? []}
          canApply={view !== undefined && (view.counts !== null || view.partial !== null || view.isComparing)}
          fault={ruleFaultOf(start.error) ?? ruleFaultOf(setRules.error)}
          onCompare={compare}
          onRules={apply}
        />
      ) : (
        <Skeleton className={isAsked ? 'h-11' : 'h-72'} />
      )}
      {[start.error, stop.error, setRules.error, error].map(
        (error, index) =>
          error !== null &&
          ruleFaultOf(error) === null && <ErrorNote key={index} error={error} className="mt-3" />,
      )}
      {isStarting && <Skeleton className="mt-3 h-40" />}
      {view !== undefined && (
        <Result
          key={view.id}
          cluster={cluster}
          view={view}
          list={address.list}
          node={address.node}
          onList={(list) => void setAddress({ list, node: null })}
          onNode={(node) => void setAddress({ node })}
          onRule={add}
          onInclude={apply}
          onStop={() => stop.mutate(view.id)}
          onSync={(target, request) => onSync(target, request, () => compare(choice))}
          onSwap={() => compare({ ...choice, left: choice.right, right: choice.left })}
          valueChange={valueChange}
        />
      )}
      <SavedList cluster={cluster} onOpen={open} />
      {isSaving && (
        <SaveDialog
          cluster={cluster}
          comparison={comparisonRequestOf(choice)}
          onClose={() => setSaving(false)}
        />
      )}
    </Page>
  );
}

function joined(rules: string, more: string): string {
  if (more === '' || rules.split('\n').includes(more)) return rules;
  return rules.trim() === '' ? more : `${rules.trimEnd()}\n${more}`;
}

/** Runs the comparison once if the URL names both sides but no stored result exists, and again for each result that the console drops. */
function useAutoCompare(isWanted: boolean, dropped: string | null, compare: () => void): void {
  const started = useRef(new Set<string | null>());
  const run = useRef(compare);
  useEffect(() => {
    run.current = compare;
  });
  useEffect(() => {
    if (!isWanted || started.current.has(dropped)) return;
    started.current.add(dropped).add(null);
    run.current();
  }, [isWanted, dropped]);
}
