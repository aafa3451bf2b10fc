'use client';

import { createSerializer, parseAsBoolean, parseAsString, parseAsStringLiteral, useQueryStates } from 'nuqs';
import type { SearchRequest } from '@/lib/api/searches';
import { patternError, searchSyntaxes, type SearchPattern } from '@/lib/base/search-pattern';
import { pathError } from '@/lib/protocol/path';

const params = {
  /** The subtree. Null in an address that names it as `path`. */
  in: parseAsString,
  text: parseAsString.withDefault(''),
  syntax: parseAsStringLiteral(searchSyntaxes).withDefault('text'),
  case: parseAsBoolean.withDefault(false),
  name: parseAsBoolean.withDefault(true),
  value: parseAsBoolean.withDefault(true),
  /** Null until the user types in the field. An empty text removes the matches. */
  replace: parseAsString,
  run: parseAsString,
  search: parseAsBoolean,
  path: parseAsString,
};

/** The URL holds the search and its run, so Back and reload keep the results. */
export const useSearchChoice = () => useQueryStates(params, { throttleMs: 200 });

export type SearchChoice = ReturnType<typeof useSearchChoice>[0];

const serialize = createSerializer(params);

/**
 * Writes the form into the current history entry at once. An update that is still throttled would go into the next
 * entry, and Back would lose it. The router ignores this write, because the entry's state is unchanged.
 */
export function keepInHistory(choice: SearchChoice): void {
  const url = serialize(location.href, { ...choice, path: undefined });
  if (url !== location.href) history.replaceState(history.state, '', url);
}

export const patternOf = ({ text, syntax, case: matchCase }: SearchChoice): SearchPattern => ({
  text,
  syntax,
  matchCase,
});

export const subtreeOf = (choice: SearchChoice): string =>
  (choice.in ?? choice.path ?? '/').replace(/\/+$/, '') || '/';

/** Returns null while the form is incomplete or invalid. */
export function searchRequestOf(choice: SearchChoice): SearchRequest | null {
  const pattern = patternOf(choice);
  const path = subtreeOf(choice);
  const places = (['name', 'value'] as const).filter((place) => choice[place]);
  if (pattern.text === '' || places.length === 0) return null;
  if (pathError(path) !== null || patternError(pattern) !== null) return null;
  return { ...pattern, path, places, previews: true };
}
