'use client';

import { memo, useMemo, type KeyboardEvent, type Ref } from 'react';
import { useTranslations } from 'use-intl';
import { cx } from '@/components/ui/cx';
import { ReadablePath, useReadablePath } from '@/components/ui/readable-path';
import type { SearchResult, SearchView, ValueMatch } from '@/lib/api/searches';
import { expandReplacement, type SearchPattern } from '@/lib/base/search-pattern';

/** A znode in the results, and one of the matches in its value. */
export interface ChosenResult {
  readonly path: string;
  readonly match: ValueMatch | null;
}

export interface SearchResultsProps {
  readonly ref: Ref<HTMLUListElement>;
  readonly view: SearchView;
  readonly chosen: ChosenResult | null;
  /** Null unless the user is replacing. */
  readonly replacement: string | null;
  readonly excluded: ReadonlySet<string>;
  /** Returns why a value that could be replaced is not. */
  readonly refusalAt: (path: string) => string | null;
  readonly onChoose: (chosen: ChosenResult) => void;
  readonly onToggle: (path: string) => void;
  /** Called for the Up key on the first result, and for Esc. */
  readonly onLeave: () => void;
}

const byPath = new Intl.Collator('en', { numeric: true }).compare;

export function SearchResults({
  ref,
  view,
  chosen,
  excluded,
  refusalAt,
  onLeave,
  ...rest
}: SearchResultsProps) {
  const t = useTranslations('search');
  const results = useMemo(
    () => [...view.results].sort((one, other) => byPath(one.path, other.path)),
    [view.results],
  );
  const onKeyDown = (event: KeyboardEvent<HTMLElement>): void => {
    if (event.key === 'Escape') return onLeave();
    if (event.key !== 'ArrowDown' && event.key !== 'ArrowUp') return;
    event.preventDefault();
    const stops = [...event.currentTarget.querySelectorAll<HTMLElement>('[data-result]')];
    const target = event.target as HTMLElement;
    const at = stops.indexOf(target);
    const next =
      at < 0
        ? target.closest('li')?.querySelector<HTMLElement>('[data-result]')
        : stops[at + (event.key === 'ArrowUp' ? -1 : 1)];
    if (at === 0 && event.key === 'ArrowUp') onLeave();
    next?.focus();
    next?.click();
  };
  return (
    <ul
      ref={ref}
      aria-label={t('results')}
      onKeyDown={onKeyDown}
      className="min-h-0 grow overflow-y-auto py-1"
    >
      {results.map((result) => (
        <Result
          key={result.path}
          {...rest}
          result={result}
          syntax={view.pattern?.syntax ?? 'text'}
          chosen={chosen?.path === result.path ? chosen : null}
          isExcluded={excluded.has(result.path)}
          refusal={refusalAt(result.path)}
        />
      ))}
    </ul>
  );
}

interface ResultProps extends Pick<SearchResultsProps, 'chosen' | 'replacement' | 'onChoose' | 'onToggle'> {
  readonly result: SearchResult;
  readonly syntax: SearchPattern['syntax'];
  readonly isExcluded: boolean;
  readonly refusal: string | null;
}

const rowClass = 'min-w-0 text-left font-mono text-xs -outline-offset-2';
const rowTone = (isChosen: boolean): string => (isChosen ? 'bg-selected' : 'hover:bg-hover');

const Result = memo(function Result(props: ResultProps) {
  const { result, syntax, chosen, replacement, isExcluded, refusal, onChoose, onToggle } = props;
  const t = useTranslations('search');
  const readable = useReadablePath();
  const { path, preview } = result;
  const matches = preview?.matches ?? [];
  const kept =
    preview === undefined ? t('kept.name') : preview.kept === null ? refusal : t(`kept.${preview.kept}`);
  const isReplaced = replacement !== null && kept === null && !isExcluded;
  return (
    <li className="[contain-intrinsic-size:auto_52px] [content-visibility:auto]">
      <div className={cx('flex items-center pr-2', rowTone(chosen !== null && chosen.match === null))}>
        {replacement !== null && kept === null && (
          <label className="flex size-7 shrink-0 items-center justify-end pr-1">
            <input
              type="checkbox"
              aria-label={t('include', { path: readable(path) })}
              checked={!isExcluded}
              onChange={() => onToggle(path)}
            />
          </label>
        )}
        <button
          type="button"
          data-result={matches.length === 0 ? '' : undefined}
          tabIndex={matches.length === 0 ? undefined : -1}
          aria-current={(chosen !== null && chosen.match === null) || undefined}
          onClick={() => onChoose({ path, match: matches[0] ?? null })}
          className={cx(rowClass, 'min-h-7 grow py-1 pl-1 font-medium wrap-anywhere first:pl-3')}
        >
          <ReadablePath path={path} />
        </button>
        {replacement !== null && kept !== null && (
          <span className="max-w-1/2 pl-2 text-xs text-ink-2">{kept}</span>
        )}
      </div>
      {matches.map((match, index) => (
        <button
          key={index}
          type="button"
          data-result
          aria-current={chosen?.match === match || undefined}
          onClick={() => onChoose({ path, match })}
          className={cx(
            rowClass,
            'flex min-h-6 w-full gap-2 px-2 py-1 text-ink-2',
            rowTone(chosen?.match === match),
          )}
        >
          <span className="tnum min-w-6 shrink-0 text-right">{match.line}</span>
          <MatchText
            match={match}
            to={isReplaced ? expandReplacement({ syntax }, replacement, match.groups) : null}
          />
        </button>
      ))}
      {preview === undefined && result.excerpt !== null && (
        <p className="pb-1 pl-10 font-mono text-xs text-ink-2 wrap-anywhere">{result.excerpt}</p>
      )}
      {preview !== undefined && preview.count > matches.length && (
        <p className="pb-1 pl-10 text-xs text-ink-3">
          {t('more', { count: preview.count - matches.length })}
        </p>
      )}
    </li>
  );
});

/** Control characters and direction marks would break the line, or reverse it. */
const printable = (text: string): string =>
  text.replace(/\r\n|\r|\n/g, '↵').replace(/[\p{Cc}\u202a-\u202e\u2066-\u2069\ufffd]+/gu, ' ');

function MatchText({ match, to }: { readonly match: ValueMatch; readonly to: string | null }) {
  const found = printable(match.groups[0] ?? '');
  return (
    <span className="min-w-0 break-all whitespace-pre-wrap">
      {printable(match.before)}
      {to === null ? (
        <mark className="bg-warn-soft font-semibold text-ink">{found}</mark>
      ) : (
        <>
          <del className="bg-danger-soft text-danger-text">{found}</del>
          <ins className="bg-good-soft font-semibold text-good-text no-underline">{printable(to)}</ins>
        </>
      )}
      {printable(match.after)}
    </span>
  );
}
