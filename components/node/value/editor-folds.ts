import { foldService } from '@codemirror/language';
import { StateField, type Extension, type Text, type Transaction } from '@codemirror/state';
import { longLineCharacters } from './long-line';
import { edgesOf, foldOf, indentDelta } from './nesting';
import type { Shape } from './open-value';

/** The editor asks for the fold of each visible line on each keystroke. Long blocks are remembered until the nesting changes. */

/** The number of characters to scan for a matching bracket or tag. */
export const scanCharsMax = 262_144;
const shortBlockChars = 2_048;

type Fold = ReturnType<typeof foldOf>;

function changesNesting({ changes, startState, newDoc }: Transaction, shape: Shape): boolean {
  // Compares the whole lines around the edit, because a typed quote turns the brackets after it into part of a string.
  const nestingAround = (doc: Text, from: number, to: number): string | null => {
    const start = doc.lineAt(from).from;
    const end = doc.lineAt(to).to;
    if (end - start > longLineCharacters || /[[\]{}<>]/.test(doc.sliceString(from, to))) return null;
    const lines = doc.sliceString(start, end);
    // Editing the delimiter of a comment or CDATA section can affect tags on other lines, so it counts as a change of nesting.
    if (shape === 'xml' && /<[!?]|[-\]?]>/.test(lines)) return null;
    return [...edgesOf(lines, shape)].map(({ opens }) => opens).join();
  };
  let isChanged = false;
  changes.iterChangedRanges((from, to, start, end) => {
    const before = nestingAround(startState.doc, from, to);
    isChanged ||= before === null || before !== nestingAround(newDoc, start, end);
  });
  return isChanged;
}

export function folds(shape: Shape): Extension {
  /** By the start of the first line. */
  const longBlocks = StateField.define<Map<number, Fold>>({
    create: () => new Map(),
    update(known, transaction) {
      const { changes, startState } = transaction;
      if (changes.empty) return known;
      if (changesNesting(transaction, shape)) return new Map();
      const untouched = [...known].filter(
        ([line]) => !changes.touchesRange(line, startState.doc.lineAt(line).to),
      );
      return new Map(
        untouched.map(([line, fold]) => [
          changes.mapPos(line),
          fold && { from: changes.mapPos(fold.from), to: changes.mapPos(fold.to, 1) },
        ]),
      );
    },
  });
  const service = foldService.of((state, from, to) => {
    if (to - from > longLineCharacters) return null;
    const within = (length: number): Fold => {
      const fold = foldOf(state.doc.sliceString(from, to + length), to - from, shape);
      return fold && { from: from + fold.from, to: from + fold.to };
    };
    // An XML tag can continue on the next line.
    if (indentDelta(state.doc.sliceString(from, to), '', shape) === 0)
      return shape === 'xml' ? within(shortBlockChars) : null;
    const short = within(shortBlockChars);
    if (short !== null) return short;
    const known = state.field(longBlocks);
    if (!known.has(from)) known.set(from, within(scanCharsMax));
    return known.get(from) ?? null;
  });
  return [longBlocks, service];
}
