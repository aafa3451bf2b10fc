import { Change } from '@codemirror/merge';
import { StateEffect, StateField, type Extension, type Range } from '@codemirror/state';
import { Decoration, EditorView, WidgetType } from '@codemirror/view';
import { textDiff } from '@/lib/base/text-diff';

/** CodeMirror's own diff marks everything between two distant changes of a long text. */
export const preciseDiff = (before: string, after: string): Change[] =>
  textDiff(before, after).map((hunk) => new Change(...hunk));

const contextCharacters = 60;
const foldedCharactersMin = 200;
const foldable = new RegExp(`(?:^|\\n)([^\\n]{${foldedCharactersMin + 2 * contextCharacters},})`, 'g');

const unfold = StateEffect.define<number>();

class FoldedCharacters extends WidgetType {
  constructor(
    private readonly count: number,
    private readonly onUnfold: () => void,
  ) {
    super();
  }

  override toDOM({ state }: EditorView): HTMLElement {
    return Object.assign(document.createElement('button'), {
      type: 'button',
      className: 'cm-foldPlaceholder',
      textContent: state.phrase('$ unchanged characters', this.count),
      onclick: this.onUnfold,
    });
  }
}

const foldField = (folds: readonly Range<Decoration>[]): Extension =>
  StateField.define({
    create: () => Decoration.set(folds),
    update: (set, { effects }) =>
      effects.reduce(
        (rest, effect) =>
          effect.is(unfold)
            ? rest.update({ filter: (_from, _to, { spec }) => spec.id !== effect.value })
            : rest,
        set,
      ),
    provide: (field) => EditorView.decorations.from(field),
  });

/** Folds the unchanged middle of long lines on both sides, because CodeMirror folds only whole lines. Null if there is none. */
export function longLineFolds(
  before: string,
  changes: readonly Change[],
  views: () => readonly EditorView[],
): [Extension, Extension] | null {
  const a: Range<Decoration>[] = [];
  const b: Range<Decoration>[] = [];
  const wholeCharacter = (at: number): number => (/[\udc00-\udfff]/.test(before[at]!) ? at - 1 : at);
  for (let index = 0; index <= changes.length; index += 1) {
    const { toA = 0, toB = 0 } = changes[index - 1] ?? {};
    for (const match of before.slice(toA, changes[index]?.fromA).matchAll(foldable)) {
      const id = a.length;
      const end = toA + match.index + match[0].length;
      const from = wholeCharacter(end - match[1]!.length + contextCharacters);
      const to = wholeCharacter(end - contextCharacters);
      const widget = new FoldedCharacters(to - from, () =>
        views().forEach((view) => view.dispatch({ effects: unfold.of(id) })),
      );
      const fold = Decoration.replace({ id, widget });
      a.push(fold.range(from, to));
      b.push(fold.range(from + toB - toA, to + toB - toA));
    }
  }
  return a.length === 0 ? null : [foldField(a), foldField(b)];
}
