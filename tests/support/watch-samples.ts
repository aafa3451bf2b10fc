import type { SavedWatch, SavedWatchesResponse, WatchedChange } from '@/lib/api/saved-watches';

/** Replies about saved watches, and what earlier releases left in browser storage. */

export const savedWatch = (path: string, fields: Partial<SavedWatch> = {}): SavedWatch => ({
  path,
  mode: 'subtree',
  isMuted: false,
  target: null,
  targetFault: null,
  since: 0,
  state: 'active',
  reason: null,
  pause: null,
  znodes: null,
  unreadable: 0,
  leavesOut: null,
  seen: 0,
  seenAt: null,
  unread: 0,
  ignored: [],
  bytes: null,
  readsPerMinute: null,
  behindSince: null,
  differences: 0,
  ...fields,
});

export const watchList = (watches: SavedWatch[], position = 0): SavedWatchesResponse => ({
  watches,
  unread: watches.reduce((sum, { unread }) => sum + unread, 0),
  position,
  source: 'leader',
  values: 'disk',
});

/** An update that happened `id` seconds after the epoch. */
export const watchedChange = (id: number, path = '/a'): WatchedChange => ({
  id,
  at: id * 1_000,
  path,
  kind: 'set',
  address: null,
  name: null,
  reason: null,
  outcome: 'done',
  code: null,
  message: null,
  job: null,
  copy: null,
  items: null,
  undoes: null,
  undoneBy: null,
  recorded: { sessionEnded: false, thinned: 0, since: null, user: null },
  preview: null,
});

/** The value of `zoodeck.watch-log:OWNER` for a watch of the subtree at `path`. Never change its format. */
export function storedLogText(path: string): string {
  const entry = (id: number, fields: object) => ({
    path,
    at: 1_790_000_000_000 + id * 1_000,
    repeats: 1,
    by: null,
    id,
    seq: id,
    unseen: 0,
    ...fields,
  });
  const entries = [
    entry(4, {
      kind: 'set',
      preview: { before: 'stored-old', after: 'stored-new' },
      hasOld: true,
      unseen: 1,
    }),
    entry(3, { kind: 'gap', path: '', gap: { reason: 'away', ms: 60_000 } }),
    entry(2, {
      kind: 'create',
      path: `${path}/lock-0000000007`,
      repeats: 7,
      group: 'siblings',
      by: 'console',
    }),
    entry(1, { kind: 'children', children: { from: 1, to: 3 }, repeats: 2, isLate: true }),
  ];
  const marks = { [`value subtree ${path}`]: { id: '0x2@1', version: 1, preview: { after: 'stored-new' } } };
  return JSON.stringify({ entries, marks, seq: 4, through: 1_790_000_004_000 });
}
