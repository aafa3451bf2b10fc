'use client';

import { useState } from 'react';
import { useOnDemand } from '@/components/ui/on-demand';
import type { CodeEditorProps } from './code-editor';
import { EditorSkeleton, codeEditor } from './lazy-editors';
import { isPlain } from './reader/plain';
import type { CaretPosition } from './reader/caret-position';
import { ValueReader } from './reader/value-reader';

export interface TextValueProps extends Omit<CodeEditorProps, 'spot'> {
  /** Whether editing has begun. */
  readonly begun: boolean;
  /** The pretty-printed text, shown until editing begins. Null if the stored text is shown. */
  readonly reading: string | null;
  /** Starts editing and moves the focus to the editor. */
  readonly onBegin: () => void;
}

/**
 * Shows a text in the reader, and in the editor once editing begins. Most visits only read and the editor is large, so
 * it is loaded on hover or focus, and replaces the reader when it is ready.
 */
export function TextValue({ begun, reading, onBegin, ...editor }: TextValueProps) {
  const { shape, readOnly } = editor;
  const text = reading ?? editor.text;
  const [preload, setPreload] = useState(false);
  const [spot, setSpot] = useState<CaretPosition | null>(null);
  // A text that the reader cannot show stays in the editor, even if it later becomes plain.
  const [plain, setPlain] = useState(true);
  if (plain && !begun && !isPlain(text)) setPlain(false);
  const inEditor = begun || !plain;
  const loaded = useOnDemand(codeEditor, preload || inEditor);
  if (inEditor && loaded !== null) {
    if (reading === null) return <loaded.CodeEditor key="stored" {...editor} spot={spot} />;
    return <loaded.CodeEditor key="reading" {...editor} text={reading} readOnly spot={null} />;
  }
  if (!plain) return <EditorSkeleton />;
  return (
    <ValueReader
      text={text}
      shape={shape}
      wrapLines={editor.wrapLines}
      label={editor.label}
      busy={begun}
      onPreload={readOnly ? null : () => setPreload(true)}
      onEdit={
        readOnly
          ? null
          : (clicked) => {
              // Positions in the pretty-printed text do not apply to the stored text.
              setSpot(reading === null ? clicked : null);
              // Retries if loading the editor failed.
              codeEditor.request();
              onBegin();
            }
      }
      onSave={editor.onSave}
    />
  );
}
