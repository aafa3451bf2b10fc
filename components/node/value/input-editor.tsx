'use client';

import { history } from '@codemirror/commands';
import { Compartment, Prec, Transaction, type Extension } from '@codemirror/state';
import { EditorView } from '@codemirror/view';
import { useEffect, useEffectEvent, useLayoutEffect, useRef } from 'react';
import { editorExtensions } from './editor-setup';
import { useEditorTexts } from './editor-texts';
import type { Shape } from './open-value';

export interface TextSelection {
  readonly anchor: number;
  readonly head: number;
}

export interface InputEditorProps {
  readonly text: string;
  /** It may change while the user types. */
  readonly shape: Shape;
  readonly label: string;
  readonly 'aria-describedby'?: string;
  readonly 'aria-invalid'?: boolean;
  /** Returns the selection of the field that the editor replaces, or null if that did not have the focus. */
  readonly takeSelection: () => TextSelection | null;
  readonly onChange: (text: string) => void;
}

/** A half-typed line can look like another syntax, so the highlighting changes only when typing pauses. */
const shapePauseMs = 300;

const syntax = new Compartment();
const attributes = new Compartment();
const syntaxOf = (shape: Shape, label: string): Extension =>
  editorExtensions({ text: '', shape, readOnly: false, wrapLines: true, label });

/** The editor grows with its text, up to a third of the window. */
const size = Prec.high(
  EditorView.theme({
    '&': { height: 'auto', minHeight: '110px', maxHeight: 'max(110px, 34dvh)' },
    '&.cm-editor.cm-focused': { outline: 'none' },
    '.cm-scroller': { flexGrow: '1', overflow: 'auto' },
    '.cm-content, .cm-gutter': { minHeight: '110px' },
  }),
);

/** An Escape that closed the editor's Find panel must not close the dialog too. */
function keepHandledEscape(event: KeyboardEvent): void {
  if (event.key === 'Escape' && event.defaultPrevented) event.stopPropagation();
}

/** An editor for a new value inside a form. It does not handle Tab, Escape or the submit keys, so that the form gets them. */
export function InputEditor(props: InputEditorProps) {
  const { text, shape, label, 'aria-describedby': describedBy, 'aria-invalid': isInvalid } = props;
  const host = useRef<HTMLDivElement>(null);
  const view = useRef<EditorView | null>(null);
  const configured = useRef(shape);
  const texts = useEditorTexts();
  const onChange = useEffectEvent(props.onChange);
  const open = useEffectEvent((parent: HTMLElement): EditorView => {
    const selection = props.takeSelection();
    configured.current = shape;
    const editor = new EditorView({
      parent,
      doc: text,
      selection: selection ?? { anchor: text.length },
      extensions: [
        syntax.of(syntaxOf(shape, label)),
        attributes.of([]),
        history(),
        size,
        texts,
        EditorView.updateListener.of(({ docChanged, transactions, state }) => {
          if (docChanged && !transactions.some((one) => one.annotation(Transaction.remote)))
            onChange(state.sliceDoc());
        }),
      ],
    });
    editor.dom.addEventListener('keydown', keepHandledEscape);
    if (selection !== null) editor.focus();
    return editor;
  });
  // In a layout effect, so that no key arrives between the plain field and the editor.
  useLayoutEffect(() => {
    const editor = (view.current = open(host.current!));
    return () => editor.destroy();
  }, []);
  useLayoutEffect(() => {
    const editor = view.current!;
    if (text === editor.state.sliceDoc()) return;
    const changes = { from: 0, to: editor.state.doc.length, insert: text };
    editor.dispatch({ changes, annotations: Transaction.remote.of(true) });
  }, [text]);
  useLayoutEffect(() => {
    const aria = {
      'aria-invalid': String(isInvalid === true),
      ...(describedBy && { 'aria-describedby': describedBy }),
    };
    view.current!.dispatch({ effects: attributes.reconfigure(EditorView.contentAttributes.of(aria)) });
  }, [describedBy, isInvalid]);
  useEffect(() => {
    if (shape === configured.current) return;
    const timer = setTimeout(() => {
      configured.current = shape;
      view.current!.dispatch({ effects: syntax.reconfigure(syntaxOf(shape, label)) });
    }, shapePauseMs);
    return () => clearTimeout(timer);
  }, [shape, label, text]);
  return (
    <div
      ref={host}
      className="overflow-hidden rounded-base border border-control outline-offset-1 outline-accent-text has-[.cm-focused]:outline-2 has-aria-invalid:border-danger"
    />
  );
}
