'use client';

import { Check } from 'lucide-react';
import { memo, useEffect, useId, useRef, useState, type KeyboardEvent, type ReactNode } from 'react';
import { useTranslations } from 'use-intl';
import { matchesWords } from '@/lib/base/matches-words';
import { cx } from './cx';
import { SearchInput } from './input';

export interface FilterOption {
  readonly value: string;
  readonly label: ReactNode;
  /** The text that the filter searches. */
  readonly keywords?: string;
}

export interface FilterListProps {
  /** The accessible name of the list. */
  readonly label: string;
  readonly filterLabel: string;
  readonly options: readonly FilterOption[];
  readonly value: string | null;
  readonly onChoose: (value: string) => void;
}

const keySteps: Readonly<Record<string, number>> = { ArrowDown: 1, ArrowUp: -1, PageDown: 10, PageUp: -10 };

/** A long list of choices below a filter, which keeps the focus. It opens at the current choice. */
export function FilterList({ label, filterLabel, options, value, onChoose }: FilterListProps) {
  const t = useTranslations('fleet');
  const id = useId();
  const list = useRef<HTMLDivElement>(null);
  const [filter, setFilter] = useState('');
  const [highlighted, setHighlighted] = useState(value);
  const matches = matchesWords(filter);
  const shown = options.filter((option) => matches(option.keywords ?? option.value));
  const active = Math.max(
    0,
    shown.findIndex((option) => option.value === highlighted),
  );
  const isOpening = useRef(true);
  useEffect(() => {
    const box = list.current;
    const row = box?.children[active];
    if (box === null || !(row instanceof HTMLElement)) return;
    // `scrollIntoView` would also scroll the page while the popup is being positioned.
    const top = row.offsetTop;
    const bottom = row.offsetTop + row.offsetHeight - box.clientHeight;
    box.scrollTop = isOpening.current ? (top + bottom) / 2 : Math.min(top, Math.max(bottom, box.scrollTop));
    isOpening.current = false;
  }, [active, filter, options.length]);
  const onKey = (event: KeyboardEvent): void => {
    const step = keySteps[event.key];
    if (step === undefined && event.key !== 'Enter') return;
    event.preventDefault();
    const option = shown[Math.max(0, Math.min(shown.length - 1, active + (step ?? 0)))];
    if (option !== undefined) (step === undefined ? onChoose : setHighlighted)(option.value);
  };
  return (
    <>
      <div className="p-2">
        <SearchInput
          label={filterLabel}
          role="combobox"
          aria-expanded={shown.length > 0}
          aria-controls={id}
          aria-activedescendant={shown.length > 0 ? `${id}-${String(active)}` : undefined}
          autoFocus
          value={filter}
          onChange={(event) => {
            setFilter(event.target.value);
            setHighlighted(null);
          }}
          onKeyDown={onKey}
        />
      </div>
      {/* The filter handles the keyboard. This click is the pointer's equivalent of Enter. */}
      <div
        ref={list}
        id={id}
        role="listbox"
        aria-label={label}
        hidden={shown.length === 0}
        tabIndex={-1}
        onClick={({ target }) => {
          const chosen = (target as HTMLElement).closest<HTMLElement>('[role=option]')?.dataset['value'];
          if (chosen !== undefined) onChoose(chosen);
        }}
        className="relative max-h-[min(400px,50dvh)] overflow-y-auto overscroll-contain px-1 pb-1 outline-none"
      >
        {shown.map((option, index) => (
          <Option
            key={option.value}
            id={index === active ? `${id}-${String(active)}` : undefined}
            option={option}
            isChosen={option.value === value}
          />
        ))}
      </div>
      <p role="status" className="px-3 pb-2 text-sm wrap-anywhere text-ink-2 empty:pb-0">
        {shown.length === 0 && options.length > 0 && t('nothingMatches', { filter })}
      </p>
    </>
  );
}

interface OptionProps {
  /** Only the highlighted option has one. */
  readonly id: string | undefined;
  readonly option: FilterOption;
  readonly isChosen: boolean;
}

const Option = memo(function Option({ id, option, isChosen }: OptionProps) {
  return (
    <div
      id={id}
      role="option"
      aria-selected={isChosen}
      data-value={option.value}
      data-highlighted={id === undefined ? undefined : ''}
      className={cx(
        'flex h-7 cursor-pointer items-center gap-2 overflow-hidden rounded-base px-2 text-sm whitespace-nowrap max-sm:h-9',
        id === undefined ? 'hover:bg-hover' : 'bg-selected',
      )}
    >
      <span className="w-3.5 shrink-0">
        {isChosen && <Check aria-hidden size={14} className="text-accent-text" />}
      </span>
      {option.label}
    </div>
  );
});
