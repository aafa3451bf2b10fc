import { Facet, StateEffect, StateField, type Extension } from '@codemirror/state';
import { Decoration, EditorView, showPanel, ViewPlugin, type Panel } from '@codemirror/view';
import { nullAfterReport } from '@/lib/base/failed-loads';
import { checkSyntax, hasSyntax, type LocatedProblem } from '@/lib/data/editing/syntax/check';

/** Marks the first syntax error when typing pauses, and explains it below the editor. */

export const syntaxMessage = Facet.define<(problem: LocatedProblem) => string>();

/** The check of a long text can delay a key, so it waits for a longer pause. */
const pauseMsOf = (length: number): number => (length > 100_000 ? 1_000 : 400);

const checked = StateEffect.define<LocatedProblem | null>();
const mark = Decoration.mark({ class: 'cm-syntaxError' });
const lineMark = Decoration.line({ class: 'cm-syntaxErrorLine' });

const shownProblem: StateField<LocatedProblem | null> = StateField.define<LocatedProblem | null>({
  create: () => null,
  update(problem, { effects, changes }) {
    for (const effect of effects) if (effect.is(checked)) return effect.value;
    if (problem === null || changes.empty) return problem;
    const offset = changes.mapPos(problem.offset, 1);
    return {
      ...problem,
      offset,
      length: Math.max(0, changes.mapPos(problem.offset + problem.length) - offset),
    };
  },
  provide: (field) => [
    showPanel.from(field, (problem) => (problem === null ? null : explanation)),
    EditorView.decorations.compute([field], (state) => {
      const { offset = 0, length = 0 } = state.field(field) ?? {};
      if (length === 0) return Decoration.none;
      return Decoration.set([
        lineMark.range(state.doc.lineAt(offset).from),
        mark.range(offset, offset + length),
      ]);
    }),
  ],
});

function explanation(view: EditorView): Panel {
  const dom = Object.assign(document.createElement('div'), { className: 'cm-syntaxPanel' });
  const message = dom.appendChild(document.createElement('span'));
  message.setAttribute('role', 'status');
  const button = dom.appendChild(
    Object.assign(document.createElement('button'), { type: 'button', className: 'cm-button' }),
  );
  button.addEventListener('click', () => {
    const anchor = view.state.field(shownProblem)?.offset ?? 0;
    view.dispatch({ selection: { anchor }, effects: EditorView.scrollIntoView(anchor, { y: 'center' }) });
    view.focus();
  });
  const update = (): void => {
    const problem = view.state.field(shownProblem);
    const text = (problem && view.state.facet(syntaxMessage)[0]?.(problem)) ?? '';
    if (message.textContent === text && text !== '') return;
    message.textContent = text;
    button.textContent = view.state.phrase('Go to error');
  };
  return { dom, mount: update, update };
}

function checker(syntax: string): Extension {
  return ViewPlugin.define((view) => {
    const schedule = (): (() => void) => {
      const check = new AbortController();
      const timer = setTimeout(() => {
        // In `toString`, each line break is one character, as in the editor's positions.
        void checkSyntax(syntax, view.state.doc.toString(), check.signal)
          .catch(nullAfterReport)
          .then((problem) => check.signal.aborted || view.dispatch({ effects: checked.of(problem) }));
      }, pauseMsOf(view.state.doc.length));
      return () => {
        clearTimeout(timer);
        check.abort();
      };
    };
    let cancel = schedule();
    return {
      update({ docChanged }) {
        if (!docChanged) return;
        cancel();
        cancel = schedule();
      },
      destroy: () => cancel(),
    };
  });
}

const theme = EditorView.theme({
  '.cm-syntaxError': { borderBottom: '2px solid var(--danger-text)' },
  '.cm-line.cm-syntaxErrorLine': {
    backgroundColor: 'color-mix(in srgb, var(--danger) 8%, transparent)',
    boxShadow: 'inset 2px 0 var(--danger)',
  },
  '.cm-syntaxPanel': {
    display: 'flex',
    alignItems: 'center',
    justifyContent: 'space-between',
    gap: '8px',
    padding: '4px 8px',
    backgroundColor: 'var(--danger-soft)',
    color: 'var(--danger-text)',
    overflowWrap: 'anywhere',
  },
});

export const syntaxErrors = (syntax: string): Extension =>
  hasSyntax(syntax) ? [shownProblem, checker(syntax), theme] : [];
