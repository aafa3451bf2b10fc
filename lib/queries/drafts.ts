import { useSyncExternalStore } from 'react';
import { DraftStore, type DraftKey } from './draft-store';
import { loginGate } from './login-gate';
import { entryKey } from './stored-entries';

const typingPauseMs = 300;
let timer: ReturnType<typeof setTimeout> | undefined;

/**
 * The drafts of this browser. Editors keep them instead of asking before the user leaves. Unlike IndexedDB, `localStorage`
 * can be written while a page closes.
 */
export const drafts: DraftStore = new DraftStore(
  () => window.localStorage,
  entryKey('draft', ''),
  () => {
    clearTimeout(timer);
    timer = setTimeout(() => drafts.flush(), typingPauseMs);
  },
);

if (typeof window !== 'undefined') {
  window.addEventListener('storage', ({ key }) => drafts.noteChange(key));
  // A page in the back-forward cache gets no storage events.
  window.addEventListener('pageshow', ({ persisted }) => persisted && drafts.noteChange(null));
  window.addEventListener('beforeunload', (event) => {
    if (!drafts.flush() && !loginGate.isLeaving) event.preventDefault();
  });
  for (const type of ['blur', 'pagehide', 'visibilitychange'])
    window.addEventListener(type, () => drafts.flush());
}

const noKeys: readonly DraftKey[] = [];

/** Lists the drafts of all users and clusters. */
export const useDraftKeys = (): readonly DraftKey[] =>
  useSyncExternalStore(drafts.subscribe, drafts.list, () => noKeys);
