import type { ReactNode } from 'react';

interface OfferCardProps {
  readonly mark?: ReactNode;
  readonly title: string;
  readonly detail: ReactNode;
  readonly actions?: ReactNode;
  /** An error, below the row. */
  readonly children?: ReactNode;
}

/** One way to a cluster: what it is, and its button. */
export function OfferCard({ mark, title, detail, actions, children }: OfferCardProps) {
  return (
    <section
      aria-label={title}
      className="flex flex-col gap-3 rounded-base border border-line bg-surface p-3"
    >
      <div className="flex flex-wrap items-center gap-x-3 gap-y-2">
        {mark}
        <div className="min-w-0 grow basis-48">
          <h2 className="text-sm">{title}</h2>
          <p className="mt-0.5 wrap-anywhere text-ink-2">{detail}</p>
        </div>
        {actions !== undefined && <div className="flex gap-2">{actions}</div>}
      </div>
      {children}
    </section>
  );
}

/** A connection string that can break after each member. */
export function Addresses({ connect }: { readonly connect: string }) {
  return (
    <code className="font-mono text-xs">
      {connect.match(/[^,]+,?/g)?.map((member) => (
        <span key={member} className="inline-block">
          {member}
        </span>
      ))}
    </code>
  );
}
