import type { ReactNode } from 'react';

export function SessionFactList({ children }: { readonly children: ReactNode }) {
  return (
    <dl className="grid grid-cols-[128px_minmax(0,1fr)] gap-x-3 gap-y-1 px-3 py-2 text-sm">{children}</dl>
  );
}

export function Fact({ name, children }: { readonly name: ReactNode; readonly children: ReactNode }) {
  return (
    <>
      <dt className="text-ink-2">{name}</dt>
      <dd className="tnum min-w-0">{children}</dd>
    </>
  );
}
