import {
  gotoLine,
  highlightSelectionMatches,
  openSearchPanel,
  search,
  searchKeymap,
} from '@codemirror/search';
import { Prec, StateEffect } from '@codemirror/state';
import { keymap, type EditorView } from '@codemirror/view';

/** The high precedence overrides the placeholder key bindings in editor-setup.ts, which only load this module. */
const searching = [search({ top: true }), Prec.high(keymap.of(searchKeymap)), highlightSelectionMatches()];

/** Adds search to an editor and opens a panel. This module is loaded on first use. */
export function openPanel(view: EditorView, panel: 'find' | 'line'): void {
  view.dispatch({ effects: StateEffect.appendConfig.of(searching) });
  (panel === 'find' ? openSearchPanel : gotoLine)(view);
}
