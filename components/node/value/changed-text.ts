import type { ChangeSet, EditorState } from '@codemirror/state';

/** Applies an editor's changes to the text of `before`. Reading the new document instead would join all its lines on each keystroke. */
export function changedText(text: string, before: EditorState, changes: ChangeSet): string {
  const { doc, lineBreak } = before;
  // Positions count CRLF as one character.
  const offsetOf = (position: number): number =>
    position + (doc.lineAt(position).number - 1) * (lineBreak.length - 1);
  let result = '';
  let done = 0;
  changes.iterChanges((from, to, _start, _end, inserted) => {
    result += text.slice(done, offsetOf(from)) + inserted.sliceString(0, inserted.length, lineBreak);
    done = offsetOf(to);
  });
  return result + text.slice(done);
}
