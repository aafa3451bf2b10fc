'use client';

import { MergeView, unifiedMergeView } from '@codemirror/merge';
import { EditorView } from '@codemirror/view';
import { useEffect, useRef } from 'react';
import { cx } from '@/components/ui/cx';
import { usePhone } from '@/components/ui/use-phone';
import { editorExtensions } from './editor-setup';
import type { Shape } from './open-value';

export interface DiffViewProps {
  readonly before: string;
  readonly after: string;
  readonly beforeLabel: string;
  readonly afterLabel: string;
  readonly shape: Shape;
  /** The side to show as plain text, if the other one does not exist. */
  readonly only: 'before' | 'after' | null;
}

const options = {
  gutter: true,
  highlightChanges: true,
  collapseUnchanged: { margin: 3, minSize: 6 },
  diffConfig: { scanLimit: 500, timeout: 300 },
};

/** A diff with unchanged lines collapsed: side by side, or in one column on a phone. */
export default function DiffView({ before, after, beforeLabel, afterLabel, shape, only }: DiffViewProps) {
  const host = useRef<HTMLDivElement>(null);
  const isPhone = usePhone();
  useEffect(() => {
    const parent = host.current ?? undefined;
    const side = (text: string, label: string) => ({
      doc: text,
      extensions: editorExtensions({ text, shape, readOnly: true, wrapLines: true, label }),
    });
    const [a, b] = [side(before, beforeLabel), side(after, afterLabel)];
    if (only === null && isPhone)
      b.extensions.push(unifiedMergeView({ ...options, original: before, mergeControls: false }));
    const view =
      only === null && !isPhone
        ? new MergeView({ ...options, parent, a, b })
        : new EditorView({ parent, ...(only === 'before' ? a : b) });
    return () => view.destroy();
  }, [before, after, beforeLabel, afterLabel, shape, only, isPhone]);
  return (
    <div className="overflow-hidden rounded-base border border-line">
      <div
        className={cx(
          'gap-x-3 border-b border-line bg-sunken py-1 text-xs font-medium text-ink-2 *:px-2',
          only === null && !isPhone ? 'grid grid-cols-2' : 'flex flex-wrap',
        )}
      >
        {only !== 'after' && <SideLabel sign="−" label={beforeLabel} className="text-danger-text" />}
        {only !== 'before' && <SideLabel sign="+" label={afterLabel} className="text-good-text" />}
      </div>
      <div ref={host} className="max-h-[50vh] overflow-auto" />
    </div>
  );
}

function SideLabel(props: { readonly sign: string; readonly label: string; readonly className: string }) {
  return (
    <span className="flex gap-1.5">
      <span aria-hidden className={cx('font-mono', props.className)}>
        {props.sign}
      </span>
      <span>{props.label}</span>
    </span>
  );
}
