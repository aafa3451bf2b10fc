'use client';

import { useState, type FormEvent } from 'react';
import { useTranslations } from 'use-intl';
import { useChangeAction } from '@/components/ui/change-kinds';
import { SearchInput } from '@/components/ui/input';
import { Segmented } from '@/components/ui/segmented';
import { Select } from '@/components/ui/select';
import { HideFilter } from './hide-filter';
import { authorFilters } from './merge';
import { TimeFilter } from './time-filter';
import { parseTypedFilter } from './typed-filter';
import { shownKinds, type FilterProps } from './use-change-items';

interface ChangeFilterProps extends FilterProps {
  /** Free text also searches values, and the changes that are not loaded. */
  readonly searchesAll: boolean;
}

/** Filters by author, kind and time. The text field takes a path, an id, a client address or free text. */
export function ChangeFilter({ params, onParams, searchesAll }: ChangeFilterProps) {
  const t = useTranslations('changes');
  const actionOf = useChangeAction();
  const { by } = params;
  return (
    <>
      <TypedFilter params={params} onParams={onParams} searchesAll={searchesAll} />
      <Segmented
        label={t('by')}
        value={by}
        onChange={(next) => onParams({ by: next })}
        options={authorFilters.map((value) => ({ value, label: t(`makers.${value}`) }))}
      />
      <Select<'any' | (typeof shownKinds)[number]>
        label={t('kind')}
        value={params.kinds ?? 'any'}
        onChange={(next) => onParams({ kinds: next === 'any' ? null : next })}
        options={[
          { value: 'any', label: t('anyKind') },
          ...shownKinds.map((value) => ({ value, label: actionOf(value).label })),
        ]}
      />
      <TimeFilter params={params} onParams={onParams} />
      <HideFilter params={params} onParams={onParams} />
    </>
  );
}

function TypedFilter({ params, onParams, searchesAll }: ChangeFilterProps) {
  const t = useTranslations('changes');
  const [typed, setTyped] = useState(params.q);
  const [applied, setApplied] = useState(params.q);
  // Follows the address without a new key, which would take the focus from the field.
  if (applied !== params.q) {
    setApplied(params.q);
    setTyped(params.q);
  }
  const submit = (event: FormEvent): void => {
    event.preventDefault();
    const parsed = parseTypedFilter(typed);
    // A path, id or address is added to the active filters and appears as a chip below.
    const filters = Object.fromEntries(Object.entries(parsed).filter(([, value]) => value !== null));
    onParams({ ...filters, q: parsed.q });
    setTyped(parsed.q ?? '');
  };
  return (
    <form onSubmit={submit} className="w-68 max-phone:w-full">
      <SearchInput
        label={t('filter')}
        title={t(searchesAll ? 'watchFilterHint' : 'filterHint')}
        value={typed}
        enterKeyHint="search"
        onChange={({ target }) => {
          setTyped(target.value);
          if (target.value === '' && params.q !== '') onParams({ q: null });
        }}
      />
    </form>
  );
}
