'use client';

import { SearchX } from 'lucide-react';
import { useRef, useState, type KeyboardEvent } from 'react';
import { useTranslations } from 'use-intl';
import { Button } from '@/components/ui/button';
import { Dialog } from '@/components/ui/dialog';
import { SearchInput } from '@/components/ui/input';
import { Skeleton } from '@/components/ui/panel';
import { EmptyState, ErrorState } from '@/components/ui/states';
import { VisibleText } from '@/components/ui/visible-text';
import type { MetricsResponse } from '@/lib/api/metrics';
import { useReportedKeys } from '@/lib/queries/metrics';
import { chartedKeysMax, matchingKeys } from './charted-keys';
import type { MetricsState } from './use-metrics-state';

interface PickerProps {
  readonly cluster: string;
  readonly state: MetricsState;
  readonly onClose: () => void;
}

type ReportedKey = NonNullable<MetricsResponse['keys']>[number];

const listedMax = 200;

export function KeyPicker({ open, ...props }: PickerProps & { readonly open: boolean }) {
  const t = useTranslations('metrics.keys');
  const common = useTranslations('common');
  return (
    <Dialog
      losesInput={false}
      open={open}
      onOpenChange={props.onClose}
      title={t('add')}
      description={t('history')}
      footer={<Button onClick={props.onClose}>{common('close')}</Button>}
    >
      <KeyList {...props} />
    </Dialog>
  );
}

function KeyList({ cluster, state, onClose }: PickerProps) {
  const t = useTranslations('metrics.keys');
  const { data, error, refetch } = useReportedKeys(cluster);
  const [search, setSearch] = useState('');
  const root = useRef<HTMLDivElement>(null);
  const all = data?.keys ?? [];
  const listed = matchingKeys(all, search).slice(0, listedMax);
  const isFull = state.keys.length >= chartedKeysMax;
  const isCharted = ({ name }: ReportedKey) => state.keys.some((key) => key.name === name);
  const add = ({ name, kind }: ReportedKey) =>
    state.setKeys([...state.keys, { name, mode: kind === 'counter' ? 'rate' : 'value' }]);
  const remove = ({ name }: ReportedKey) => state.setKeys(state.keys.filter((key) => key.name !== name));
  const addFirst = (event: KeyboardEvent) => {
    const [first] = listed;
    if (event.key !== 'Enter' || first === undefined || isFull) return;
    event.preventDefault();
    if (!isCharted(first)) add(first);
    onClose();
  };
  const moveFocus = (event: KeyboardEvent) => {
    if (event.key !== 'ArrowDown' && event.key !== 'ArrowUp') return;
    event.preventDefault();
    const inputs = [...(root.current?.querySelectorAll<HTMLElement>('input:enabled') ?? [])];
    inputs[inputs.indexOf(event.target as HTMLElement) + (event.key === 'ArrowDown' ? 1 : -1)]?.focus();
  };
  return (
    <div ref={root} onKeyDown={moveFocus}>
      <SearchInput
        label={t('search')}
        value={search}
        onChange={(event) => setSearch(event.target.value)}
        onKeyDown={addFirst}
      />
      <div className="my-2 h-[40vh] overflow-y-auto rounded-base border border-line">
        {data === undefined && error !== null && <ErrorState error={error} onRetry={() => void refetch()} />}
        {data === undefined && error === null && <Skeleton className="h-full" />}
        {data !== undefined && listed.length === 0 && (
          <EmptyState icon={SearchX} title={t(all.length === 0 ? 'none' : 'noMatch')}>
            {t(all.length === 0 ? 'noneNext' : 'noMatchNext')}
          </EmptyState>
        )}
        {listed.map((key) => (
          <label
            key={key.name}
            className="flex min-h-7 cursor-pointer items-center gap-2 px-2 hover:bg-hover"
          >
            <input
              type="checkbox"
              className="shrink-0 accent-accent"
              checked={isCharted(key)}
              disabled={isFull && !isCharted(key)}
              onChange={({ target }) => (target.checked ? add(key) : remove(key))}
            />
            <span className="min-w-0 grow font-mono text-xs wrap-anywhere">
              <VisibleText text={key.name} />
            </span>{' '}
            <span className="shrink-0 text-xs text-ink-3">{t(`kinds.${key.kind}`)}</span>
          </label>
        ))}
      </div>
      <p role="status" className="tnum min-h-4 text-xs text-ink-3">
        {isFull && t('full', { count: chartedKeysMax })}
        {!isFull &&
          all.length > 0 &&
          t(listed.length === listedMax ? 'countCut' : listed.length === all.length ? 'countAll' : 'count', {
            shown: listed.length,
            count: all.length,
          })}
      </p>
    </div>
  );
}
