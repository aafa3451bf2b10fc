'use client';

import { useState, type FormEvent } from 'react';
import { useTranslations } from 'use-intl';
import { Button } from '@/components/ui/button';
import { SearchInput } from '@/components/ui/input';
import { Segmented } from '@/components/ui/segmented';
import { Select } from '@/components/ui/select';
import { authorFilters } from './merge';
import { TimeFilter } from './time-filter';
import { parseTypedFilter } from './typed-filter';
import { shownKinds, type FilterProps } from './use-change-items';

/** Filters by author, kind and time. The text field takes a path, an id, a client address or free text. */
export function ChangeFilter({ address, onAddress }: FilterProps) {
  const t = useTranslations('changes');
  const kinds = useTranslations('journal.kinds');
  const { by } = address;
  return (
    <>
      <TypedFilter key={address.q} address={address} onAddress={onAddress} />
      <Segmented
        label={t('by')}
        value={by}
        onChange={(next) => onAddress({ by: next })}
        options={authorFilters.map((value) => ({ value, label: t(`makers.${value}`) }))}
      />
      <Select<'any' | (typeof shownKinds)[number]>
        label={t('kind')}
        value={address.kinds ?? 'any'}
        onChange={(next) => onAddress({ kinds: next === 'any' ? null : next })}
        options={[
          { value: 'any', label: t('anyKind') },
          ...shownKinds.map((value) => ({ value, label: kinds(value) })),
        ]}
      />
      <TimeFilter address={address} onAddress={onAddress} />
    </>
  );
}

function TypedFilter({ address, onAddress }: FilterProps) {
  const t = useTranslations('changes');
  const [typed, setTyped] = useState(address.q);
  const submit = (event: FormEvent): void => {
    event.preventDefault();
    const meant = parseTypedFilter(typed);
    // A path, id or address is added to the active filters and appears as a chip below.
    const asked = Object.fromEntries(Object.entries(meant).filter(([, value]) => value !== null));
    onAddress({ ...asked, q: meant.q });
    setTyped(meant.q ?? '');
  };
  return (
    <form onSubmit={submit} className="flex items-center gap-2 max-phone:w-full">
      <SearchInput
        label={t('filter')}
        title={t('filterHint')}
        value={typed}
        onChange={(event) => setTyped(event.target.value)}
        className="!w-64 max-phone:!w-auto max-phone:grow"
      />
      <Button type="submit">{t('filterNow')}</Button>
    </form>
  );
}
