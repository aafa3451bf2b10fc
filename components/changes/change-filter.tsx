'use client';

import { useState, type FormEvent } from 'react';
import { useTranslations } from 'use-intl';
import { useChangeAction } from '@/components/ui/change-kinds';
import { SearchInput } from '@/components/ui/input';
import { Segmented } from '@/components/ui/segmented';
import { Select } from '@/components/ui/select';
import { searchLengthMax } from '@/lib/api/change-limits';
import { HideFilter } from './hide-filter';
import { authorFilters } from './merge';
import { TimeFilter } from './time-filter';
import { shownKinds, type FilterProps } from './use-change-items';

/** Searches for a text, and filters by author, kind and time. */
export function ChangeFilter({ params, onParams }: FilterProps) {
  const t = useTranslations('changes');
  const actionOf = useChangeAction();
  const { by } = params;
  return (
    <>
      <SearchField params={params} onParams={onParams} />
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

function SearchField({ params, onParams }: FilterProps) {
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
    onParams({ q: typed.trim() === '' ? null : typed });
  };
  return (
    <form onSubmit={submit} className="w-68 max-phone:w-full">
      <SearchInput
        label={t('filter')}
        title={t('filterHint')}
        maxLength={searchLengthMax}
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
