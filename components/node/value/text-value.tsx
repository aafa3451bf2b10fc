'use client';

import { useLayoutEffect, useRef, useState } from 'react';
import { useOnDemand } from '@/components/ui/on-demand';
import type { CodeEditorProps } from './code-editor';
import { EarlyField } from './early-field';
import { collectInput, type EarlyInput } from './early-input';
import { EditorSkeleton, codeEditor } from './lazy-editors';
import { isPlain } from './reader/plain';
import type { CaretPosition } from './reader/caret-position';
import { ValueReader } from './reader/value-reader';

export interface TextValueProps extends Omit<CodeEditorProps, 'startAt' | 'takeInput' | 'onLeave'> {
  /** Whether editing has begun. */
  readonly begun: boolean;
  /** Starts editing and moves the focus to the editor. */
  readonly onBegin: () => void;
  readonly onLeave: () => void;
}

/**
 * Shows a text in the reader, and in the editor once editing begins. Most visits only read and the editor is large, so
 * it is loaded on hover or focus, and replaces the reader when it is ready.
 */
export function TextValue({ begun, onBegin, onLeave, ...editor }: TextValueProps) {
  const { text, shape, readOnly } = editor;
  const spot = useRef<CaretPosition | null>(null);
  const [scrollTop, setScrollTop] = useState(0);
  // A text that the reader cannot show stays in the editor, even if it later becomes plain.
  const [plain, setPlain] = useState(() => isPlain(text));
  if (plain && !begun && !isPlain(text)) setPlain(false);
  const inEditor = begun || !plain;
  const loaded = useOnDemand(codeEditor, inEditor);
  const early = useRef({ input: [] as EarlyInput[], stop: (): void => undefined });
  const awaitsFocus = editor.takeFocus !== false;
  useLayoutEffect(
    () => (awaitsFocus ? (early.current.stop = collectInput(early.current.input)) : undefined),
    [awaitsFocus],
  );
  const takeInput = (): EarlyInput[] => {
    early.current.stop();
    return early.current.input.splice(0);
  };
  const field = useRef<HTMLTextAreaElement>(null);
  const [composing, setComposing] = useState(false);
  // Moving the focus would end a composition before its word is chosen, so the editor waits for it.
  const isReady = inEditor && loaded !== null && !(composing && awaitsFocus);
  const hasField = awaitsFocus && !isReady;
  useLayoutEffect(() => field.current?.focus({ preventScroll: true }), [hasField]);
  if (isReady) {
    const leave = (top: number): void => {
      spot.current = null;
      setScrollTop(top);
      onLeave();
    };
    return (
      <loaded.CodeEditor {...editor} startAt={() => spot.current} takeInput={takeInput} onLeave={leave} />
    );
  }
  const reader = (
    <ValueReader
      text={text}
      shape={shape}
      wrapLines={editor.wrapLines}
      label={editor.label}
      busy={begun}
      scrollTop={scrollTop}
      onScroll={(top) => !begun && (spot.current = top)}
      onPreload={readOnly ? null : codeEditor.preload}
      onEdit={
        readOnly
          ? null
          : (position) => {
              spot.current = position;
              // Retries if loading the editor failed.
              codeEditor.request();
              onBegin();
              field.current?.focus({ preventScroll: true });
            }
      }
      onSave={editor.onSave}
    />
  );
  return (
    <>
      {plain ? reader : <EditorSkeleton />}
      {hasField && (
        <EarlyField
          ref={field}
          composing={composing}
          onComposing={setComposing}
          onText={(typed) => early.current.input.push(typed)}
        />
      )}
    </>
  );
}
