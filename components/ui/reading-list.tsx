'use client';

import { encodingName, type Encoding } from '@/lib/base/encodings';
import type { Reading } from '@/lib/data/values/readings';

export interface ReadingListProps {
  readonly readings: readonly Reading[];
  readonly onChoose: (encoding: Encoding) => void;
}

/** Shows the same bytes in several encodings, so that the user can choose the one that makes sense. */
export function ReadingList({ readings, onChoose }: ReadingListProps) {
  return (
    <ul className="flex min-w-0 flex-col">
      {readings.map(({ encoding, start }) => (
        <li key={encoding}>
          <button
            type="button"
            onClick={() => onChoose(encoding)}
            className="flex min-h-7 w-full items-center gap-3 rounded-base px-2 text-left -outline-offset-2 hover:bg-hover"
          >
            <span className="w-28 shrink-0 text-sm font-medium text-accent-text">
              {encodingName(encoding)}
            </span>{' '}
            <span translate="no" className="truncate font-mono text-sm text-ink">
              {start}
            </span>
          </button>
        </li>
      ))}
    </ul>
  );
}
