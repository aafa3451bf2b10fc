import { EditorView } from '@codemirror/view';

const control = {
  height: '24px',
  padding: '0 8px',
  borderRadius: 'var(--radius-base)',
  background: 'var(--surface)',
  color: 'var(--ink)',
  fontSize: '12px',
};

/** CodeMirror's own controls, in the console's colours. */
export const panelTheme = EditorView.theme({
  // CodeMirror's own z-index would put panels above dialogs.
  '.cm-panels': {
    backgroundColor: 'var(--sunken)',
    color: 'var(--ink)',
    borderColor: 'var(--line)',
    zIndex: '1',
  },
  '.cm-textfield': { ...control, border: '1px solid var(--control)' },
  '.cm-button': {
    ...control,
    border: '1px solid var(--line-strong)',
    fontWeight: '500',
    whiteSpace: 'nowrap',
  },
  '.cm-button:hover, .cm-button:active': { background: 'var(--hover)' },
  '.cm-panel.cm-search, .cm-dialog': { padding: '4px 32px 4px 8px' },
  '.cm-panel.cm-search label, .cm-dialog label': {
    display: 'inline-flex',
    alignItems: 'center',
    gap: '4px',
    minHeight: '24px',
    verticalAlign: 'middle',
    fontSize: '12px',
  },
  '.cm-panel input[type=checkbox]': { accentColor: 'var(--accent)' },
  '.cm-panel.cm-search [name=close], .cm-dialog-close': {
    top: '6px',
    width: '24px',
    height: '24px',
    color: 'var(--ink-2)',
    fontSize: '16px',
  },
  '.cm-searchMatch': {
    backgroundColor: 'var(--warn-soft)',
    outline: '1px solid color-mix(in srgb, var(--warn) 50%, transparent)',
  },
  '.cm-searchMatch-selected': { outline: '2px solid var(--warn)' },
  '.cm-selectionMatch': { backgroundColor: 'var(--accent-soft)' },
  '.cm-foldPlaceholder': {
    backgroundColor: 'var(--sunken)',
    border: '1px solid var(--line-strong)',
    borderRadius: 'var(--radius-base)',
    margin: '0 4px',
    padding: '0 4px',
    color: 'var(--ink-2)',
  },
});
