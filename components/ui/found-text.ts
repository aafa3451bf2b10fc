'use client';

import { useMemo } from 'react';
import type { ValueMatch } from '@/lib/api/searches';
import { Store } from '@/lib/base/store';
import { useStore } from './use-store';

/** The match that the user chose in the search. The view of the value marks it. */

export interface TextSpot {
  /** 1-based. */
  readonly line: number;
  /** Columns, 0-based. */
  readonly from: number;
  readonly to: number;
}

const anchor = new Store<ValueMatch['anchor'] | null>(null);

export const showFoundText = (next: ValueMatch['anchor'] | null): void => anchor.set(next);

export const useFoundAnchor = (): ValueMatch['anchor'] | null => useStore(anchor);

/** Returns null if the text no longer has the match. */
export function spotOf(text: string, found: ValueMatch['anchor'] | null): TextSpot | null {
  if (found === null || found.text === '') return null;
  const parts = text.split(found.text, found.skips + 2);
  if (parts.length < found.skips + 2) return null;
  const lines = parts
    .slice(0, -1)
    .join(found.text)
    .split(/\r\n|\r|\n/);
  const from = lines.at(-1)!.length;
  return { line: lines.length, from, to: from + found.text.length };
}

export function useFoundSpot(text: string): TextSpot | null {
  const found = useFoundAnchor();
  return useMemo(() => spotOf(text, found), [text, found]);
}
