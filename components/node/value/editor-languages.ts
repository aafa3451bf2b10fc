import { foldGutter, foldKeymap, indentService } from '@codemirror/language';
import { EditorSelection, type EditorState, type Extension } from '@codemirror/state';
import {
  Decoration,
  EditorView,
  ViewPlugin,
  keymap,
  type DecorationSet,
  type ViewUpdate,
} from '@codemirror/view';
import { colorsOf } from './editor-colors';
import { folds, scanCharsMax } from './editor-folds';
import { longLineCharacters } from './long-line';
import { pairAt, indentDelta, unclosedAt, edgesOf, type Edge } from './nesting';
import type { Shape } from './open-value';
import { hasFolds } from './reader/caret-position';

/**
 * Language support for the editor: highlighting, folding, bracket and tag matching, indentation and closing XML tags.
 * It uses the reader's regular expressions, because parsers would make up a sixth of the editor's bundle.
 */

export function languageOf(shape: Shape): Extension {
  if (shape === 'text' || shape === 'hex' || shape === 'base64') return [];
  if (!hasFolds(shape)) return colorsOf(shape);
  return [
    colorsOf(shape),
    folds(shape),
    foldGutter(),
    keymap.of(foldKeymap),
    pairs(shape),
    indentService.of((context, at) => {
      const { text } = context.lineAt(at, -1);
      const steps = indentDelta(text, context.textAfterPos(at), shape);
      return Math.max(0, context.lineIndent(at, -1) + steps * context.unit);
    }),
    shape === 'xml' ? closingTags : [],
  ];
}

const paired = Decoration.mark({ class: 'cm-paired' });
const unpaired = Decoration.mark({ class: 'cm-unpaired' });

/** Highlights the bracket or tag at the cursor and its match. */
function pairs(shape: Shape): Extension {
  return ViewPlugin.define(
    ({ state }) => ({
      decorations: pairMarks(state, shape),
      update(update: ViewUpdate) {
        if (update.docChanged || update.selectionSet) this.decorations = pairMarks(update.state, shape);
      },
    }),
    { decorations: (plugin: { decorations: DecorationSet }) => plugin.decorations },
  );
}

function pairMarks(state: EditorState, shape: Shape): DecorationSet {
  const { head, empty } = state.selection.main;
  if (!empty || !/[[\]{}<>]/.test(state.doc.sliceString(Math.max(0, head - 1), head + 1)))
    return Decoration.none;
  const radius = state.doc.lineAt(head).length > longLineCharacters ? longLineCharacters : scanCharsMax / 2;
  const start = Math.max(0, head - radius);
  const end = Math.min(state.doc.length, head + radius);
  const pair = pairAt(state.doc.sliceString(start, end), head - start, shape);
  if (pair === null) return Decoration.none;
  const whole = start === 0 && end === state.doc.length;
  // In a long text, the match may be outside the scanned range.
  if (pair.partner === null && !whole) return Decoration.none;
  const mark = pair.partner === null ? unpaired : paired;
  const edges = pair.partner === null ? [pair.edge] : [pair.edge, pair.partner];
  return Decoration.set(
    edges.map(({ from, to }: Edge) => mark.range(start + from, start + to)),
    true,
  );
}

/** Inserts the closing tag after a typed `>`, and completes it after a typed `</`. */
const closingTags = EditorView.inputHandler.of((view, from, to, typed, insert) => {
  if (view.composing || view.state.readOnly || from !== to || (typed !== '>' && typed !== '/')) return false;
  const before = view.state.sliceDoc(Math.max(0, from - scanCharsMax / 2), from);
  const after = view.state.sliceDoc(from, from + scanCharsMax / 2);
  const name = typed === '>' ? openedBy(`${before}>`, after) : closedBy(before, after);
  if (name === null) return false;
  const closing = typed === '>' ? `</${name}>` : `${name}>`;
  const base = insert();
  const at = from + 1;
  const completion = base.state.update({
    changes: { from: at, insert: closing },
    selection: EditorSelection.cursor(typed === '>' ? at : at + closing.length),
    userEvent: 'input.complete',
    scrollIntoView: true,
  });
  view.dispatch([base, completion]);
  return true;
});

function openedBy(before: string, after: string): string | null {
  const last = [...edgesOf(before, 'xml')].at(-1);
  return last?.opens === true && last.to === before.length ? unclosedAt(before, after) : null;
}

function closedBy(before: string, after: string): string | null {
  return before.endsWith('<') ? unclosedAt(before.slice(0, -1), after) : null;
}
