import 'server-only';
import { memberName } from '@/lib/base/connection-string';
import { parseStored } from '@/lib/base/stored-json';
import { consoleHost } from '@/lib/config/host';
import type { ClusterSettings } from '@/lib/config/settings';
import type { Db } from './db';
import { storedStrings } from './stored-values';

/**
 * What the console keeps belongs to an ensemble, and rows name it by the id that its configuration gives it. Ids change their
 * meaning: `--connect` calls each cluster "main". So a database knows which members an id had. When an id comes to stand for
 * others, its rows are put aside under a key that no id can have, and come back when those members are configured again.
 */

export interface Ensemble {
  readonly key: string;
  /** `host:port` */
  readonly members: readonly string[];
  readonly chroot: string;
}

/** Rows of one key get another. */
export interface Move {
  readonly from: string;
  readonly to: string;
}

/** Members are replaced one by one, so one that stayed is enough. */
function isSame(one: Ensemble, other: Ensemble): boolean {
  return one.chroot === other.chroot && one.members.some((member) => other.members.includes(member));
}

/** Which rows move, in order, and what is known afterwards. */
export function sortEnsembles(
  known: readonly Ensemble[],
  configured: readonly Ensemble[],
): { moves: Move[]; known: Ensemble[] } {
  const byKey = new Map(known.map((one) => [one.key, one]));
  const keeps = configured.filter((one) => {
    const before = byKey.get(one.key);
    return before !== undefined && isSame(before, one);
  });
  const free = known.filter(({ key }) => !keeps.some((one) => one.key === key));
  const moves: Move[] = [];
  const after = new Map<string, Ensemble>(keeps.map((one) => [one.key, one]));
  // An id that stands for others now gives its rows up before it gets new ones.
  const aside = free.map((one) => {
    if (!configured.some(({ key }) => key === one.key)) return one;
    const key = freeKey(one.key, [...byKey.keys(), ...moves.map(({ to }) => to)]);
    moves.push({ from: one.key, to: key });
    return { ...one, key };
  });
  for (const one of configured) {
    if (after.has(one.key)) continue;
    const index = aside.findIndex((other) => isSame(other, one));
    const [found] = index < 0 ? [] : aside.splice(index, 1);
    if (found !== undefined) moves.push({ from: found.key, to: one.key });
    after.set(one.key, one);
  }
  return { moves, known: [...after.values(), ...aside] };
}

function freeKey(id: string, taken: readonly string[]): string {
  for (let count = 1; ; count += 1) if (!taken.includes(`${id}#${count}`)) return `${id}#${count}`;
}

function ensembleOf({ id, members, chroot, bundled }: ClusterSettings): Ensemble {
  // The console's own server keeps its data beside this database, whatever port it has.
  return { key: id, members: bundled ? ['bundled'] : members.map(memberName), chroot };
}

interface Stored {
  readonly key: string;
  readonly members: string;
  readonly chroot: string;
}

/** Brings the rows of these tables, which name a cluster each, under the ids of the present configuration. */
export function settleEnsembles(db: Db, tables: readonly string[]): void {
  const { settings, log } = consoleHost();

  const known = (db.prepare('SELECT * FROM ensembles').all() as Stored[]).map(
    ({ key, members, chroot }): Ensemble => ({
      key,
      members: parseStored(storedStrings, members, 'list of members'),
      chroot,
    }),
  );
  const sorted = sortEnsembles(known, settings.clusters.map(ensembleOf));
  db.transaction(() => {
    for (const { from, to } of sorted.moves)
      for (const table of tables)
        db.prepare(`UPDATE OR REPLACE ${table} SET cluster = ? WHERE cluster = ?`).run(to, from);
    db.prepare('DELETE FROM ensembles').run();
    const insert = db.prepare('INSERT INTO ensembles (key, members, chroot) VALUES (?, ?, ?)');
    for (const { key, members, chroot } of sorted.known) insert.run(key, JSON.stringify(members), chroot);
  })();
  for (const { from, to } of sorted.moves)
    log.warn({ event: 'ensembleMoved', from, to }, 'an id of the configuration stands for other members now');
}
