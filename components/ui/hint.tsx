'use client';

import { Info } from 'lucide-react';
import type { ReactNode } from 'react';
import { useTranslations } from 'use-intl';
import { cx } from './cx';
import { Tooltip } from './tooltip';

export type HintProps = {
  /** A figure's period, source or method. A caveat that changes its meaning belongs on the page instead. */
  readonly text: string;
  readonly className?: string;
} & (
  | { readonly about: string; readonly children?: undefined }
  | { readonly about?: undefined; readonly children: ReactNode }
);

/** Shows a text on hover, focus or touch: for its children, or as an icon beside the heading that it is `about`. */
export function Hint({ text, about, className, children }: HintProps) {
  const t = useTranslations('common');
  return (
    <Tooltip opensOnClick content={text}>
      <button
        type="button"
        aria-label={about === undefined ? undefined : t('about', { subject: about })}
        aria-description={text}
        className={cx(
          'cursor-help rounded-base',
          about === undefined
            ? '[text-align:inherit]'
            : '-my-1 inline-flex size-6 shrink-0 items-center justify-center align-middle text-ink-3 hover:text-ink',
          className,
        )}
      >
        {children ?? <Info aria-hidden size={13} />}
      </button>
    </Tooltip>
  );
}
