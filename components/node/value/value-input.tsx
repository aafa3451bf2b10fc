'use client';

import { useCallback, useRef, useState } from 'react';
import { Textarea } from '@/components/ui/input';
import { onDemand, useOnDemand } from '@/components/ui/on-demand';
import type { InputEditorProps, TextSelection } from './input-editor';

const inputEditor = onDemand(() => import('./input-editor'));

/** The value editor as a control of a form. A plain field takes the input until the editor has loaded, or if it cannot load. */
export function ValueInput(props: Omit<InputEditorProps, 'takeSelection'> & { readonly id?: string }) {
  const loaded = useOnDemand(inputEditor, true);
  // Replacing the field would end a composition before its word is chosen.
  const [isComposing, setComposing] = useState(false);
  const selection = useRef<TextSelection | null>(null);
  const handOver = useCallback(
    (field: HTMLTextAreaElement) => () => {
      const { selectionStart: anchor, selectionEnd: head } = field;
      selection.current = document.activeElement === field ? { anchor, head } : null;
    },
    [],
  );
  if (loaded !== null && !isComposing)
    return <loaded.InputEditor {...props} takeSelection={() => selection.current} />;
  return (
    <Textarea
      ref={handOver}
      mono
      id={props.id}
      aria-describedby={props['aria-describedby']}
      aria-invalid={props['aria-invalid']}
      value={props.text}
      onChange={(event) => props.onChange(event.target.value)}
      onCompositionStart={() => setComposing(true)}
      onCompositionEnd={({ currentTarget }) => {
        props.onChange(currentTarget.value);
        setComposing(false);
      }}
      className="h-28 resize-none"
    />
  );
}
