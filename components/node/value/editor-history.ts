import { history, historyField } from '@codemirror/commands';
import type { EditorState, Extension } from '@codemirror/state';
import { lineSeparatorOf } from './line-separator';

/** Keeps the undo history of the last editors in memory, so that it outlasts a visit to another tab, view or znode. */

const editorsMax = 10;
const closed = new Map<string, { readonly doc: string; readonly steps: unknown }>();

export function keepHistory(key: string, state: EditorState): void {
  const doc = state.sliceDoc();
  closed.delete(key);
  // With another separator, the positions in the history would be wrong.
  if (lineSeparatorOf(doc) === state.lineBreak) closed.set(key, { doc, steps: state.field(historyField) });
  if (closed.size > editorsMax) closed.delete(closed.keys().next().value!);
}

/** Returns the history, and the text that it ends with. */
export function historyFor(
  key: string,
  text: string,
): { readonly doc: string; readonly extension: Extension } {
  const kept = closed.get(key);
  if (kept === undefined || lineSeparatorOf(kept.doc) !== lineSeparatorOf(text))
    return { doc: text, extension: history() };
  return { doc: kept.doc, extension: [history(), historyField.init(() => kept.steps)] };
}
