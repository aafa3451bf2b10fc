import { historyKeymap, standardKeymap } from '@codemirror/commands';
import { EditorState, type Extension } from '@codemirror/state';
import {
  EditorView,
  drawSelection,
  highlightActiveLine,
  highlightSpecialChars,
  highlightTrailingWhitespace,
  keymap,
  lineNumbers,
} from '@codemirror/view';
import { runWithLoadRetry } from '@/lib/base/failed-loads';
import { hexGutters } from './editor-hex';
import { languageOf } from './editor-languages';
import { panelTheme } from './editor-panels';
import { syntaxErrors } from './editor-syntax';
import { lineSeparatorOf } from './line-separator';
import type { Shape } from './open-value';

/** The configuration that all CodeMirror instances share. This module is loaded only together with an editor. */

/** The editor's style sheet needs the page's nonce to pass the content security policy. */
function pageNonce(): string {
  return document.querySelector<HTMLElement>('script[nonce]')?.nonce ?? '';
}

const editorTheme = EditorView.theme({
  '&': { height: '100%', fontSize: '12px', backgroundColor: 'var(--surface)', color: 'var(--ink)' },
  '&.cm-focused': { outline: '2px solid var(--accent-text)', outlineOffset: '-2px' },
  '.cm-scroller': { fontFamily: 'var(--font-code)', lineHeight: '18px' },
  '.cm-content': { padding: '8px 0', caretColor: 'var(--ink)' },
  '.cm-gutters': { backgroundColor: 'var(--sunken)', color: 'var(--ink-3)', border: 'none' },
  '.cm-gutters-before': { borderRight: '1px solid var(--line)' },
  '.cm-gutters-after': { borderLeft: '1px solid var(--line)' },
  // A fixed width, so that the reader (reader/value-reader.tsx) can reserve the same space.
  '.cm-foldGutter': { width: '14px' },
  '.cm-lineNumbers .cm-gutterElement': { padding: '0 8px', fontVariantNumeric: 'tabular-nums' },
  '.cm-activeLine': { backgroundColor: 'color-mix(in srgb, var(--hover) 60%, transparent)' },
  '.cm-cursor': { borderLeftColor: 'var(--ink)' },
  '&.cm-focused > .cm-scroller > .cm-selectionLayer .cm-selectionBackground, .cm-selectionBackground': {
    backgroundColor: 'var(--selected)',
  },
  '.cm-specialChar': { color: 'var(--warn-text)' },
  // Matches the reader.
  '.cm-trailingSpace': { backgroundColor: 'var(--warn-soft)' },
  // Keeps the ASCII column next to the hex, however wide the pane is.
  '&:has(.cm-ascii) .cm-content': { flexGrow: '0 !important' },
  '&:has(.cm-ascii) .cm-scroller': { backgroundColor: 'var(--surface)' },
  '.cm-ascii': { padding: '0 10px', color: 'var(--ink-2)', whiteSpace: 'pre' },
  '&.cm-focused .cm-paired': { backgroundColor: 'color-mix(in srgb, var(--good) 28%, transparent)' },
  '&.cm-focused .cm-unpaired': { backgroundColor: 'color-mix(in srgb, var(--danger) 28%, transparent)' },
  '.cm-changedLine, &.cm-merge-b .cm-changedLine': { backgroundColor: 'var(--good-soft)' },
  '&.cm-merge-a .cm-changedLine': { backgroundColor: 'var(--danger-soft)' },
  '.cm-changedText, &.cm-merge-b .cm-changedText': {
    background: 'color-mix(in srgb, var(--good) 28%, transparent)',
  },
  '&.cm-merge-a .cm-changedText': { background: 'color-mix(in srgb, var(--danger) 28%, transparent)' },
  '.cm-deletedChunk': { backgroundColor: 'var(--danger-soft)' },
  '.cm-deletedChunk .cm-deletedText, &.cm-merge-b .cm-deletedText': {
    background: 'color-mix(in srgb, var(--danger) 28%, transparent)',
  },
  // Syntax colours have too little contrast on the stronger highlights.
  ':is(.cm-changedText, .cm-deletedText, .cm-paired, .cm-unpaired), :is(.cm-changedText, .cm-deletedText, .cm-paired, .cm-unpaired) *':
    { color: 'var(--ink)' },
  // Few fonts have the character that CodeMirror uses here.
  '.cm-collapsedLines:before, .cm-collapsedLines:after': { content: '"⋯" !important' },
  '.cm-collapsedLines': {
    background: 'var(--sunken)',
    color: 'var(--ink-2)',
    padding: '2px 8px',
    borderBlock: '1px solid var(--line)',
  },
});

/** Loads search on demand. The key does nothing until it has loaded. */
function search(view: EditorView, panel: 'find' | 'line'): boolean {
  runWithLoadRetry(async () => {
    const { openPanel } = await import('./editor-search');
    if (view.dom.isConnected) openPanel(view, panel);
  });
  return true;
}

export function editorExtensions(options: {
  readonly text: string;
  readonly shape: Shape;
  /** The syntax to check, if it differs from `shape`, such as `jsonc`. */
  readonly syntax?: string | undefined;
  readonly readOnly: boolean;
  readonly wrapLines: boolean;
  readonly label: string;
}): Extension[] {
  return [
    EditorView.cspNonce.of(pageNonce()),
    EditorState.lineSeparator.of(lineSeparatorOf(options.text)),
    // Pasted line breaks are converted to the document's line ending, so that a CRLF value stays CRLF.
    EditorView.clipboardInputFilter.of((pasted, state) => pasted.replace(/\r\n|\r|\n/g, state.lineBreak)),
    EditorView.contentAttributes.of({ 'aria-label': options.label, spellcheck: 'false', tabindex: '0' }),
    // Select all in the Find panel needs it.
    EditorState.allowMultipleSelections.of(true),
    EditorState.tabSize.of(4),
    options.readOnly
      ? [EditorState.readOnly.of(true)]
      : [highlightActiveLine(), syntaxErrors(options.syntax ?? options.shape)],
    options.shape === 'hex' ? hexGutters : lineNumbers(),
    options.wrapLines ? EditorView.lineWrapping : [],
    highlightSpecialChars(),
    highlightTrailingWhitespace(),
    drawSelection(),
    languageOf(options.shape),
    editorTheme,
    panelTheme,
    keymap.of([
      { key: 'Mod-f', run: (view) => search(view, 'find') },
      { key: 'Mod-Alt-g', run: (view) => search(view, 'line') },
      ...historyKeymap,
      ...standardKeymap,
    ]),
  ];
}
