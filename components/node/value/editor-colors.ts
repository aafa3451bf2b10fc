import { RangeSetBuilder, type Extension } from '@codemirror/state';
import {
  Decoration,
  ViewPlugin,
  type DecorationSet,
  type EditorView,
  type ViewUpdate,
} from '@codemirror/view';
import { longLineCharacters } from './long-line';
import type { Shape } from './open-value';
import { tokenColors, tokensOf, type Token, type TokenKind } from './reader/tokens';

/**
 * Syntax highlighting for the editor's visible range, with the same tokens as the reader. Tokenizing starts at the
 * nearest cached checkpoint, so that typing at the end of a long text does not tokenize all of it again.
 */

const checkpointSpacingChars = 4_096;
/** Tokenizing continues past the visible range, so that a token that ends there is still colored. */
const lookaheadChars = 1_024;

const marks = Object.fromEntries(
  Object.entries(tokenColors).map(([kind, color]) => [kind, Decoration.mark({ class: color })]),
) as Record<TokenKind, Decoration>;

class Colors {
  decorations: DecorationSet;
  /** Offsets at which tokenizing can start, in ascending order. */
  private checkpoints: number[] = [0];

  constructor(
    view: EditorView,
    private readonly shape: Shape,
  ) {
    this.decorations = this.draw(view);
  }

  update(update: ViewUpdate): void {
    if (!update.docChanged && !update.viewportChanged) return;
    let changed = Number.POSITIVE_INFINITY;
    update.changes.iterChangedRanges((from) => {
      changed = Math.min(changed, from);
    });
    this.checkpoints = this.checkpoints.filter((at) => at === 0 || at < changed);
    this.decorations = this.draw(update.view);
  }

  private draw({ state, visibleRanges }: EditorView): DecorationSet {
    const builder = new RangeSetBuilder<Decoration>();
    let drawn = 0;
    for (const { from, to } of visibleRanges) {
      if (state.doc.lineAt(from).length > longLineCharacters) continue;
      const start = this.startBefore(state.doc.lineAt(from).from, from);
      const text = state.doc.sliceString(start, to + lookaheadChars);
      for (const token of tokensOf(text, this.shape)) {
        const tokenFrom = start + token.from;
        const tokenTo = start + token.to;
        this.addCheckpoint(text, token, tokenTo);
        if (tokenFrom >= to) break;
        if (tokenTo <= from || tokenFrom < drawn) continue;
        builder.add(tokenFrom, tokenTo, marks[token.kind]);
        drawn = tokenTo;
      }
    }
    return builder.finish();
  }

  /** YAML is tokenized line by line. Other shapes start at the last checkpoint. */
  private startBefore(lineStart: number, from: number): number {
    if (this.shape === 'yaml') return lineStart;
    return this.checkpoints.findLast((at) => at <= from) ?? 0;
  }

  private addCheckpoint(text: string, { kind, to }: Token, at: number): void {
    if (to >= text.length || at < this.checkpoints.at(-1)! + checkpointSpacingChars) return;
    const isBoundary = {
      json: true,
      xml: text[to - 1] === '>' && kind !== 'string',
      properties: text[to] === '\n' && text[to - 1] !== '\\',
    }[this.shape as string];
    if (isBoundary === true) this.checkpoints.push(at);
  }
}

export function colorsOf(shape: Shape): Extension {
  return ViewPlugin.define((view) => new Colors(view, shape), {
    decorations: (plugin) => plugin.decorations,
  });
}
