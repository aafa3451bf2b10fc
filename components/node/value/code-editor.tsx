'use client';

import { history } from '@codemirror/commands';
import { Compartment, EditorState, Prec, Transaction, type TransactionSpec } from '@codemirror/state';
import { EditorView, keymap, runScopeHandlers } from '@codemirror/view';
import { useEffect, useRef, type RefObject } from 'react';
import { takesKey } from '@/components/review/hold-enter';
import { spotOf, useFoundAnchor } from '@/components/ui/found-text';
import { editorKey, shortcutTable } from '@/components/ui/shortcuts';
import { changedText } from './changed-text';
import { isCharacter, type EarlyInput } from './early-input';
import { historyFor, keepHistory } from './editor-history';
import { editorExtensions } from './editor-setup';
import { useEditorTexts } from './editor-texts';
import type { Shape } from './open-value';
import type { CaretPosition } from './reader/caret-position';

export interface CodeEditorProps {
  readonly text: string;
  /**
   * Identifies the znode and version that the text is based on. A new revision resets the undo history, because undoing past
   * it would revert another client's change.
   */
  readonly revision: string;
  readonly shape: Shape;
  readonly syntax?: string;
  readonly readOnly: boolean;
  readonly wrapLines: boolean;
  readonly label: string;
  /** Returns the initial cursor position. Null means the start of the text. */
  readonly startAt: () => CaretPosition | null;
  /** Returns what was typed before the editor had the focus. */
  readonly takeInput: () => readonly EarlyInput[];
  readonly onChange: (text: string) => void;
  readonly onSave: () => void;
  readonly onLeave: (scrollTop: number) => void;
  /** Requests the focus, optionally at a position. The editor calls `onFocused` once it has it. */
  readonly takeFocus: boolean | CaretPosition;
  readonly onFocused: () => void;
}

const undoHistory = new Compartment();
const wrapping = new Compartment();
const wrappingOf = (isOn: boolean) => (isOn ? EditorView.lineWrapping : []);

/** The text editor. A new `text` prop replaces only the part that differs, which preserves cursor and scroll position. */
export function CodeEditor(props: CodeEditorProps) {
  const { text, revision, shape, syntax, readOnly, wrapLines, label, takeFocus, onFocused } = props;
  const host = useRef<HTMLDivElement>(null);
  const view = useRef<EditorView | null>(null);
  const shown = useRef({ text, revision });
  const texts = useEditorTexts();
  const latest = useRef(props);
  useEffect(() => {
    latest.current = props;
  });
  useEffect(() => {
    const opened = latest.current;
    shown.current = { text: opened.text, revision: opened.revision };
    const historyKey = (): string => `${shape} ${shown.current.revision}`;
    const { doc, extension } = historyFor(historyKey(), opened.text);
    const bind = (chords: readonly string[], run: (editor: EditorView) => void) =>
      keymap.of(chords.map((chord) => ({ key: editorKey(chord), run: (editor) => (run(editor), true) })));
    const state = EditorState.create({
      doc,
      extensions: [
        bind(shortcutTable.value.save, () => latest.current.onSave()),
        Prec.lowest(
          bind(shortcutTable.value.leave, ({ scrollDOM }) => latest.current.onLeave(scrollDOM.scrollTop)),
        ),
        editorExtensions({ text: doc, shape, syntax, readOnly, wrapLines: false, label }),
        wrapping.of(wrappingOf(latest.current.wrapLines)),
        undoHistory.of(extension),
        texts,
        EditorView.updateListener.of((update) => {
          if (!update.docChanged || update.transactions.every((one) => one.annotation(Transaction.remote)))
            return;
          shown.current.text = changedText(shown.current.text, update.startState, update.changes);
          latest.current.onChange(shown.current.text);
        }),
      ],
    });
    const created = new EditorView({ parent: host.current ?? undefined, state });
    if (doc !== opened.text) replaceText(created, opened.text, true);
    const spot = latest.current.startAt();
    if (spot !== null) created.dispatch(moveTo(created.state, spot));
    view.current = created;
    return () => {
      view.current = null;
      keepHistory(historyKey(), created.state);
      created.destroy();
    };
  }, [shape, syntax, readOnly, label, texts]);
  useEffect(
    () => view.current?.dispatch({ effects: wrapping.reconfigure(wrappingOf(wrapLines)) }),
    [wrapLines],
  );
  useEffect(() => {
    if (view.current !== null && text !== shown.current.text)
      replaceText(view.current, text, revision === shown.current.revision);
    shown.current = { text, revision };
  }, [text, revision]);
  useEffect(() => {
    const editor = view.current;
    if (takeFocus === false || editor === null) return;
    if (takeFocus === true) moveCursorIntoView(editor);
    else editor.dispatch(moveTo(editor.state, takeFocus));
    editor.focus();
    for (const input of latest.current.takeInput()) replay(editor, input);
    onFocused();
  }, [takeFocus, onFocused]);
  useFoundSelection(view, revision);
  return <div ref={host} className="h-full min-h-0 overflow-hidden" />;
}

/** Selects the match of a search. An editor that opens with the focus keeps the cursor where the user put it. */
function useFoundSelection(view: RefObject<EditorView | null>, revision: string): void {
  const found = useFoundAnchor();
  useEffect(() => {
    const editor = view.current;
    const spot =
      editor === null || editor.hasFocus || found === null
        ? null
        : spotOf(editor.state.doc.toString(), found);
    if (editor === null || spot === null) return;
    const start = editor.state.doc.line(spot.line).from;
    editor.dispatch({
      selection: { anchor: start + spot.from, head: start + spot.to },
      effects: EditorView.scrollIntoView(start + spot.from, { y: 'center' }),
    });
  }, [view, found, revision]);
}

function replay(view: EditorView, input: EarlyInput): void {
  if (typeof input !== 'string' && takesKey(input)) return;
  if (typeof input !== 'string' && !isCharacter(input)) return void runScopeHandlers(view, input, 'editor');
  const { state } = view;
  const text = typeof input === 'string' ? input.replace(/\r\n|\r|\n/g, state.lineBreak) : input.key;
  if (!state.readOnly) view.dispatch(state.replaceSelection(text), { userEvent: 'input.type' });
}

/** Puts the cursor at `spot`, and scrolls so that its line keeps its position on screen. */
function moveTo({ doc }: EditorState, spot: CaretPosition): TransactionSpec {
  const line = doc.line(Math.min(spot.line, doc.lines));
  return {
    selection: { anchor: Math.min(line.from + spot.column, line.to) },
    effects: EditorView.scrollIntoView(line.from, { y: 'start', yMargin: spot.top }),
  };
}

/** After the user has scrolled away from the cursor, editing begins at the first visible line. */
function moveCursorIntoView(view: EditorView): void {
  const { scrollTop, clientHeight } = view.scrollDOM;
  const { top, bottom } = view.lineBlockAt(view.state.selection.main.head);
  if (scrollTop === 0 || (bottom > scrollTop && top < scrollTop + clientHeight)) return;
  view.dispatch({ selection: { anchor: view.lineBlockAtHeight(scrollTop + view.defaultLineHeight).from } });
}

function replaceText(view: EditorView, text: string, isUndoable: boolean): void {
  const next = view.state.toText(text);
  // These strings have one character for each line break, as CodeMirror's positions do.
  const before = view.state.doc.toString();
  const after = next.toString();
  const limit = Math.min(before.length, after.length);
  let start = 0;
  let end = 0;
  while (start < limit && before[start] === after[start]) start += 1;
  while (end < limit - start && before[before.length - 1 - end] === after[after.length - 1 - end]) end += 1;
  view.dispatch({
    changes: { from: start, to: before.length - end, insert: next.slice(start, after.length - end) },
    annotations: Transaction.remote.of(true),
  });
  if (isUndoable) return;
  // Removing the extension discards its state.
  for (const extension of [[], history()]) view.dispatch({ effects: undoHistory.reconfigure(extension) });
}
