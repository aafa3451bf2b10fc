'use client';

import { parseAsInteger, parseAsString, parseAsStringLiteral, useQueryStates } from 'nuqs';
import type { WatchView } from '@/lib/queries/paths';

type ViewState = { readonly [Key in keyof WatchView]-?: NonNullable<WatchView[Key]> | null };

const parsers = {
  selected: parseAsString,
  view: parseAsStringLiteral(['every'] as const).withOptions({ history: 'push' }),
  znode: parseAsString,
  change: parseAsInteger,
  first: parseAsInteger,
};

/** The state of the Watches page, which is kept in the URL. */
export function useWatchView(): readonly [ViewState, (next: Partial<ViewState>) => void] {
  const [view, setView] = useQueryStates(parsers);
  return [view, (next) => void setView(next)];
}
