import { highlightSelectionMatches, openSearchPanel, searchKeymap } from '@codemirror/search';
import { StateEffect } from '@codemirror/state';
import { keymap, type EditorView } from '@codemirror/view';

/** Adds search to an editor and opens the panel. This module is loaded on first use. */
export function openSearch(view: EditorView): void {
  view.dispatch({
    effects: StateEffect.appendConfig.of([keymap.of(searchKeymap), highlightSelectionMatches()]),
  });
  openSearchPanel(view);
}
