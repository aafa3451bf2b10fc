import { cx } from './cx';

/** The classes of the closed select, so that it looks the same before and after its code loads. */
export function selectClass(className: string | undefined): string {
  return cx(
    'flex h-7 min-w-0 items-center justify-between gap-2 rounded-base border border-control bg-surface px-2 text-left text-sm text-ink',
    'data-disabled:bg-sunken data-disabled:text-ink-3',
    className,
  );
}
