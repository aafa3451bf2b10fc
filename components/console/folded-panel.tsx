import type { ReactNode } from 'react';

interface FoldedPanelProps {
  readonly title: string;
  readonly note: string;
  readonly children: ReactNode;
}

/** Reference material that takes one line until the user opens it. */
export function FoldedPanel({ title, note, children }: FoldedPanelProps) {
  return (
    <details className="min-w-0 rounded-base border border-line bg-surface">
      <summary className="cursor-pointer px-3 py-2 text-sm font-semibold">{title}</summary>
      <div className="border-t border-line p-3">
        <p className="mb-2 text-xs text-ink-3">{note}</p>
        {children}
      </div>
    </details>
  );
}
