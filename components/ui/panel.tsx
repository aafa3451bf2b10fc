import type { ReactNode } from 'react';
import { cx } from './cx';
import { Hint } from './hint';

export interface PanelProps {
  readonly title?: ReactNode;
  /** A count or a short note next to the title. */
  readonly note?: ReactNode;
  /** The source or method, shown on demand. It needs a title that is text. */
  readonly hint?: string | undefined;
  readonly actions?: ReactNode;
  /** Removes the padding, for tables and lists. */
  readonly flush?: boolean;
  readonly className?: string;
  readonly children: ReactNode;
}

function TitleHint({ title, hint }: Pick<PanelProps, 'title' | 'hint'>) {
  return (
    hint !== undefined && typeof title === 'string' && <Hint about={title} text={hint} className="-mx-1.5" />
  );
}

export function Panel({ title, note, hint, actions, flush = false, className, children }: PanelProps) {
  return (
    <section className={cx('min-w-0 overflow-clip rounded-base border border-line bg-surface', className)}>
      {title !== undefined && (
        <header className="flex min-h-9.25 flex-wrap items-center gap-x-2 border-b border-line px-3 py-1">
          <h2 className="text-sm">{title}</h2>
          <TitleHint title={title} hint={hint} />
          {note !== undefined && <span className="tnum text-xs text-ink-3">{note}</span>}
          {actions !== undefined && (
            <div className="ml-auto flex flex-wrap items-center gap-1.5">{actions}</div>
          )}
        </header>
      )}
      <div className={flush ? undefined : 'p-3'}>{children}</div>
    </section>
  );
}

export function PageHeader(props: {
  readonly title: ReactNode;
  readonly note?: ReactNode;
  readonly hint?: string | undefined;
  readonly children?: ReactNode;
}) {
  return (
    <header className="mb-3 flex flex-wrap items-center gap-x-3 gap-y-2">
      <h1 className="text-xl">{props.title}</h1>
      <TitleHint title={props.title} hint={props.hint} />
      {props.note !== undefined && <span className="text-xs text-ink-3">{props.note}</span>}
      {props.children !== undefined && (
        <div className="ml-auto flex flex-wrap items-center gap-2">{props.children}</div>
      )}
    </header>
  );
}

/** The padding and width of a normal page, unlike a full-height tool. */
export function Page({ children }: { readonly children: ReactNode }) {
  return <div className="mx-auto w-full max-w-[1440px] px-3 py-4 sm:px-5">{children}</div>;
}

export function Skeleton({ className }: { readonly className?: string }) {
  return <div aria-hidden className={cx('skeleton', className)} />;
}
