import { foldable } from '@codemirror/language';
import { EditorState } from '@codemirror/state';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { changedText } from '@/components/node/value/changed-text';
import { folds } from '@/components/node/value/editor-folds';

const typed = fc.string({ unit: fc.constantFrom(...'ab \n\r"\\[}'), maxLength: 2 });
const edits = fc.array(fc.tuple(fc.noBias(fc.nat()), fc.nat(2), typed));

function changeIn({ doc }: EditorState, [at, length, insert]: [number, number, string]) {
  const from = at % (doc.length + 1);
  return { from, to: Math.min(doc.length, from + length), insert };
}

test('the incrementally updated text equals the document, with any line endings', async () => {
  await fc.assert(
    fc.property(fc.constantFrom('\n', '\r\n', '\r'), fc.array(edits), (separator, transactions) => {
      let text = 'one\r\ntwo\nthree\r\nfour\rfive';
      let state = EditorState.create({ doc: text, extensions: EditorState.lineSeparator.of(separator) });
      for (const all of transactions) {
        const next = state.update({ changes: all.map((edit) => changeIn(state, edit)) });
        text = changedText(text, state, next.changes);
        state = next.state;
        expect(text).toBe(state.sliceDoc());
      }
    }),
  );
});

test('cached folds equal those of a new editor', async () => {
  const open = (doc: string) => EditorState.create({ doc, extensions: folds('json') });
  const foldsIn = (state: EditorState) =>
    [1, 2, 3].map((line) => foldable(state, state.doc.line(line).from, state.doc.line(line).to));
  const text = JSON.stringify({ list: Array.from({ length: 100 }, () => ({ a: 'x [y]', b: [] })) }, null, 2);
  expect(foldsIn(open(text))[0]).toEqual({ from: 1, to: text.length - 1 });
  await fc.assert(
    fc.property(edits, (all) => {
      let state = open(text);
      for (const edit of all) {
        state = state.update({ changes: changeIn(state, edit) }).state;
        expect(foldsIn(state)).toEqual(foldsIn(open(state.sliceDoc())));
      }
    }),
  );
});
