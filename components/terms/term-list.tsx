'use client';

import { SearchX } from 'lucide-react';
import { useRef, type KeyboardEvent } from 'react';
import { Button } from '@/components/ui/button';
import { cx } from '@/components/ui/cx';
import { SearchInput } from '@/components/ui/input';
import { EmptyState } from '@/components/ui/states';
import { findTerms, type TermGroup } from '@/lib/i18n/terms/explain';
import type { TermId } from '@/lib/i18n/terms/terms';
import type { TermTexts } from '@/lib/i18n/terms/text';

export interface TermListProps {
  readonly texts: TermTexts;
  readonly groups: readonly TermGroup[];
  /** The search text. The dialog keeps it while the user reads a term. */
  readonly search: string;
  readonly onSearch: (search: string) => void;
  readonly onOpen: (id: TermId) => void;
}

/** Lists all terms by subject, with a search. Arrow keys move the focus, and Enter opens the first match. */
export function TermList({ texts, groups, search, onSearch, onOpen }: TermListProps) {
  const { labels } = texts;
  const box = useRef<HTMLDivElement>(null);
  const found = findTerms(groups, search);
  const count = found.reduce((sum, { terms }) => sum + terms.length, 0);
  const first = found[0]?.terms[0];
  const onKey = (event: KeyboardEvent): void => {
    if (event.key === 'Enter' && event.target instanceof HTMLInputElement && search.trim() !== '') {
      if (first !== undefined) onOpen(first.id);
      return event.preventDefault();
    }
    if (event.key !== 'ArrowDown' && event.key !== 'ArrowUp') return;
    const stops = [...(box.current?.querySelectorAll<HTMLElement>('input, [data-term]') ?? [])];
    const at = stops.indexOf(event.target as HTMLElement);
    stops[at + (event.key === 'ArrowDown' ? 1 : -1)]?.focus();
    event.preventDefault();
  };
  return (
    <div ref={box} onKeyDown={onKey}>
      <div className="flex flex-wrap items-center gap-x-3 gap-y-1">
        <SearchInput
          label={labels.search}
          value={search}
          onChange={(event) => onSearch(event.target.value)}
          className="min-w-48 grow"
        />
        <span role="status" className="tnum text-xs text-ink-3">
          {count === 1 ? labels.count.one : labels.count.many.replace('{count}', String(count))}
        </span>
      </div>
      {found.length === 0 && (
        <EmptyState
          icon={SearchX}
          title={labels.none.replace('{text}', () => search.trim())}
          actions={<Button onClick={() => onSearch('')}>{labels.clear}</Button>}
        >
          {labels.noneNext}
        </EmptyState>
      )}
      {found.map(({ title, terms }) => (
        <section key={title} className="mt-3">
          {title !== '' && <h3 className="px-2 pb-1 text-xs text-ink-3">{title}</h3>}
          <ul>
            {terms.map(({ id, name, isCode, sentence }) => (
              <li key={id}>
                <button
                  type="button"
                  data-term
                  onClick={() => onOpen(id)}
                  className="block w-full rounded-base px-2 py-1 text-left hover:bg-hover focus-visible:-outline-offset-2"
                >
                  <span
                    className={cx(
                      'wrap-anywhere',
                      isCode ? 'font-mono text-xs font-medium' : 'text-sm font-medium',
                    )}
                  >
                    {name}
                  </span>
                  <span className="block text-xs text-ink-2">{sentence.replaceAll('`', '')}</span>
                </button>
              </li>
            ))}
          </ul>
        </section>
      ))}
    </div>
  );
}
