'use client';

import type { ReactNode, RefObject } from 'react';
import { clockOf } from '@/lib/base/format';
import { visibleName } from '@/lib/base/visible-name';
import { cx } from './cx';
import { useDisplay } from './display';
import { asWideAs } from './use-room';
import { storedProps } from './use-shown-path';

export interface FittedLineProps {
  readonly ref: RefObject<HTMLSpanElement | null>;
  /** The path or the name as it is stored. */
  readonly stored: string;
  /** The text that would be shown if it had the room. */
  readonly whole: string;
  readonly isCut: boolean;
  /** Underlines the text, because it is stored differently. */
  readonly isDecoded: boolean;
  readonly className?: string | false;
  readonly children: ReactNode;
}

/** One line with a shortened name or path. Screen readers get all of it, and so do the tooltip and the clipboard. */
export function FittedLine({ ref, stored, whole, isCut, isDecoded, className, children }: FittedLineProps) {
  const clock = clockOf(useDisplay().zone);
  return (
    <span
      ref={ref}
      {...storedProps(stored, clock)}
      data-whole={isCut ? asWideAs(whole) : undefined}
      className={cx(
        'relative block min-w-0 overflow-hidden text-left font-mono text-xs whitespace-pre',
        isCut && 'claims-whole',
        className,
      )}
    >
      {isCut && <span className="sr-only select-none">{visibleName(whole)}</span>}
      <bdi dir="ltr" aria-hidden={isCut || undefined} className={cx(isDecoded && 'explained')}>
        {children}
      </bdi>
    </span>
  );
}
