'use client';

import { useTranslations } from 'use-intl';
import type { Substitution } from '@/lib/api/comparisons';
import { decodeAs } from '@/lib/base/decode-text';
import type { Encoding } from '@/lib/base/encodings';

export interface SubstitutionsProps {
  /** The value that the plan writes. */
  readonly value: Uint8Array;
  readonly encoding: Encoding;
  readonly substitutions: readonly Substitution[];
}

const contextChars = 40;

/** Shows each substitution with the surrounding text of its line. */
export function Substitutions({ value, encoding, substitutions }: SubstitutionsProps) {
  const t = useTranslations('jobs.items');
  const text = decodeAs(value, encoding) ?? '';
  const title = t('substitutions', { count: substitutions.length });
  return (
    <div>
      <p className="text-xs font-medium text-ink-2">{title}</p>
      <ul
        aria-label={title}
        tabIndex={0}
        className="mt-1 max-h-28 overflow-auto rounded-base bg-sunken px-2 py-1 font-mono text-xs"
      >
        {substitutions.map(({ at, from, to }, index) => {
          const end = at + to.length;
          return (
            <li key={index} className="wrap-anywhere">
              {text
                .slice(Math.max(0, at - contextChars), at)
                .split(/[\r\n]/)
                .at(-1)}
              <del className="bg-danger-soft text-danger-text">{from}</del>
              <ins className="bg-warn-soft font-semibold text-warn-text">{to}</ins>
              {text.slice(end, end + contextChars).split(/[\r\n]/)[0]}
            </li>
          );
        })}
      </ul>
    </div>
  );
}
