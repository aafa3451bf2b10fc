'use client';

import { useState, type ReactNode } from 'react';
import { useTranslations } from 'use-intl';

const stepSize = 50;

/** Returns the first rows, and a button that counts the rest and shows more. One row needs no more room than the button. */
export function useFirstRows<Row>(
  rows: readonly Row[],
  first: number,
): [shown: readonly Row[], more: ReactNode] {
  const t = useTranslations('overview.problems');
  const [count, setCount] = useState(first);
  const rest = rows.length - count;
  if (rest <= 1) return [rows, null];
  const shown = rest <= stepSize + 1 ? rest : stepSize;
  const more = (
    <button
      type="button"
      onClick={(event) => {
        // The button may disappear, so the focus moves to the row before the new ones.
        const last = event.currentTarget.previousElementSibling?.lastElementChild;
        if (shown === rest) last?.querySelector<HTMLElement>('a, button')?.focus();
        setCount(count + shown);
      }}
      className="link block w-full border-t border-line py-1.5 pr-3 pl-9.5 text-left focus-visible:-outline-offset-2"
    >
      {t('more', { shown, rest, hidden: rest - shown })}
    </button>
  );
  return [rows.slice(0, count), more];
}
