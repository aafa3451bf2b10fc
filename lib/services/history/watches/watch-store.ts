import 'server-only';
import { z } from 'zod';
import type { WatchFilter } from '@/lib/api/watch-modes';
import { parseStored } from '@/lib/base/stored-json';
import { awaitsItsRows } from '@/lib/services/core/databases/ensembles';
import { journalDatabase } from '@/lib/services/core/databases/journal-database';

/** The stored watches of users and scripts. */

export interface StoredWatch extends WatchFilter {
  /** See `userKey`, and `scriptOwner`. */
  readonly owner: string;
  readonly ignored: readonly string[];
  /** See `currentReader`. Null without a login, and in a watch of 0.7.0 until its owner returns. */
  readonly reader: string | null;
  /** The children of each znode at which its owner's roles have a `*`. */
  readonly listed: Readonly<Record<string, readonly string[]>>;
  readonly muted: 0 | 1;
  /** When it was added, or last got another mode. */
  readonly since: number;
  /** The history's newest id when the watch was added. It reports only changes with higher ids. */
  readonly added: number;
  /** The newest id when it was first active, or null until then. Earlier gaps do not concern it. */
  readonly started: number | null;
  readonly seen: number;
  readonly seenAt: number | null;
  readonly openedAt: number;
  /** The last pause. It lasts while `resumedAt` is null. */
  readonly pausedAt: number | null;
  readonly resumedAt: number | null;
  readonly target: string | null;
  /** The user whose permissions apply to the target's messages, as JSON. */
  readonly actor: string | null;
  /** The changes up to this id have been sent to the target. */
  readonly sent: number;
}

const columns = [
  'owner',
  'path',
  'mode',
  'muted',
  'since',
  'added',
  'started',
  'seen',
  'seenAt',
  'openedAt',
  'pausedAt',
  'resumedAt',
  'target',
  'actor',
  'sent',
  'ignored',
  'reader',
  'listed',
] satisfies (keyof StoredWatch)[];

export const isPaused = ({ pausedAt, resumedAt }: StoredWatch): boolean =>
  pausedAt !== null && resumedAt === null;

/** The paths of open streams are stored too, so that a script can resume after a restart of the console. */
export const scriptOwner = (mode: WatchFilter['mode'], caller: string): string =>
  `script ${mode} ${caller}`.trimEnd();
export const isOfScript = ({ owner }: StoredWatch): boolean => owner.startsWith('script ');

/** Returns `user:ann` or `token:deploy`, or nothing without a login. */
export const userOf = ({ owner }: StoredWatch): string => owner.replace(/^script \w+ ?|\n.*/gs, '');

export const watchKey = ({ owner, path }: Pick<StoredWatch, 'owner' | 'path'>): string => `${owner}\n${path}`;

export function newWatch(
  owner: string,
  { path, mode }: WatchFilter,
  position: number,
  now: number,
): StoredWatch {
  const ids = { added: position, started: null, seen: position, sent: position };
  const times = { since: now, seenAt: null, openedAt: now, pausedAt: null, resumedAt: null };
  const access = { reader: null, listed: {} };
  return { owner, path, mode, ignored: [], ...access, muted: 0, target: null, actor: null, ...ids, ...times };
}

type Row = Omit<StoredWatch, 'ignored' | 'listed'> &
  Record<'ignored' | 'listed', string> & { readonly seq: number };

const paths = z.array(z.string());
const lists = z.record(z.string(), paths);

/** Returns them in the order in which they were added. */
export function storedWatches(cluster: string): StoredWatch[] {
  if (awaitsItsRows(cluster)) return [];
  const select = `SELECT *, rowid AS seq FROM watches WHERE cluster = ?`;
  const rows = journalDatabase().prepare<Row>(select).all(cluster);
  return rows
    .sort((one, other) => one.seq - other.seq)
    .map((row) => ({
      ...row,
      ignored: parseStored(paths, row.ignored, 'list of ignored paths'),
      listed: parseStored(lists, row.listed, 'list of watched children'),
    }));
}

export function writeWatches(
  cluster: string,
  saved: readonly StoredWatch[],
  removed: readonly StoredWatch[],
): void {
  const db = journalDatabase();
  const upsert = db.prepare(
    `INSERT INTO watches (cluster, ${columns.join()}) VALUES (?${', ?'.repeat(columns.length)})
     ON CONFLICT (cluster, owner, path) DO UPDATE SET ${columns.map((name) => `${name} = excluded.${name}`).join()}`,
  );
  const remove = db.prepare('DELETE FROM watches WHERE cluster = ? AND owner = ? AND path = ?');
  db.transaction(() => {
    for (const watch of saved) {
      const row = { ...watch, ignored: JSON.stringify(watch.ignored), listed: JSON.stringify(watch.listed) };
      upsert.run(cluster, ...columns.map((name) => row[name]));
    }
    for (const { owner, path } of removed) remove.run(cluster, owner, path);
  })();
}
