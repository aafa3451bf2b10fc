'use client';

import { useEffect, useRef, useState } from 'react';
import { useTranslations } from 'use-intl';
import { cx } from '@/components/ui/cx';
import { Input } from '@/components/ui/input';
import { Panel } from '@/components/ui/panel';
import { ReadablePath } from '@/components/ui/readable-path';
import { VisibleText } from '@/components/ui/visible-text';
import type { LensView } from '@/lib/api/lenses';
import { ToneIcon } from './finding-list';
import { PartlyRead } from './partly-read';
import { systemKeyOf, systemLabelOf, systemStateOf } from './system-names';

const filterThreshold = 8;

interface SystemListProps {
  readonly lenses: readonly LensView[];
  readonly selected: LensView;
  readonly onSelect: (lens: LensView) => void;
}

/** Lists all systems for selection. ClickHouse alone can have hundreds, one per table. */
export function SystemList({ lenses, selected, onSelect }: SystemListProps) {
  const t = useTranslations('lenses');
  const [filter, setFilter] = useState('');
  const list = useRef<HTMLUListElement>(null);
  useEffect(() => {
    list.current?.querySelector('[aria-pressed=true]')?.scrollIntoView({ block: 'nearest' });
  }, []);
  const wanted = filter.trim().toLowerCase();
  const shown = lenses.filter((lens) => `${systemLabelOf(lens)} ${lens.root}`.toLowerCase().includes(wanted));
  return (
    <Panel flush className="shrink-0 overflow-hidden lg:w-72">
      {(lenses.length >= filterThreshold || filter !== '') && (
        <div className="border-b border-line p-2">
          <Input
            type="search"
            aria-label={t('filter')}
            placeholder={t('filter')}
            value={filter}
            onChange={(event) => setFilter(event.target.value)}
            className="w-full"
          />
          <p role="status" className="pt-1 text-xs text-ink-2 empty:p-0">
            {wanted !== '' && t('shown', { shown: shown.length, total: lenses.length })}
          </p>
        </div>
      )}
      <ul
        ref={list}
        aria-label={t('title')}
        className="max-h-44 divide-y divide-line overflow-y-auto lg:max-h-[calc(100dvh-12rem)]"
      >
        {shown.map((lens) => (
          <li key={systemKeyOf(lens)}>
            <button
              type="button"
              aria-pressed={lens === selected}
              onClick={() => onSelect(lens)}
              className={cx(
                'flex w-full items-start gap-2 px-3 py-1.5 text-left focus-visible:-outline-offset-2',
                lens === selected ? 'bg-selected' : 'hover:bg-sunken',
              )}
            >
              <ToneIcon tone={systemStateOf(lens)} />
              <span className="min-w-0 wrap-anywhere">
                <span className="block text-sm font-medium">
                  <VisibleText text={systemLabelOf(lens)} />
                  <PartlyRead lens={lens} />
                </span>
                <span className="block font-mono text-xs text-ink-2">
                  <ReadablePath path={lens.root} />
                </span>
              </span>
            </button>
          </li>
        ))}
      </ul>
    </Panel>
  );
}
