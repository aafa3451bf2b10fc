import 'server-only';
import { memberName } from '@/lib/base/connection-string';
import { parseStored } from '@/lib/base/stored-json';
import { consoleHost } from '@/lib/config/host';
import { onSettingsChange } from '@/lib/config/live-settings';
import type { ClusterSettings } from '@/lib/config/settings';
import type { Db } from '@/lib/store/sqlite/driver';
import { storedStrings } from './stored-values';
import { isSameSetting } from '@/lib/config/same-setting';

/**
 * Stored rows belong to an ensemble, but refer to it by its cluster id, and an id can be reused: `--connect` calls every cluster "main".
 * So each database records the members of each id. When an id points to other members, its rows move to a key that is not a valid id.
 * They move back when the old members are configured again.
 */

export interface Ensemble {
  readonly key: string;
  /** `host:port` */
  readonly members: readonly string[];
  readonly chroot: string;
}

export interface Move {
  readonly from: string;
  readonly to: string;
}

/** Members are replaced one at a time, so one common member is enough. */
function isSame(one: Ensemble, other: Ensemble): boolean {
  return one.chroot === other.chroot && one.members.some((member) => other.members.includes(member));
}

/** Returns the moves to apply, in order, and the ensembles to record afterwards. */
export function planRowMoves(
  known: readonly Ensemble[],
  configured: readonly Ensemble[],
): { moves: Move[]; known: Ensemble[] } {
  const byKey = new Map(known.map((one) => [one.key, one]));
  const unchanged = configured.filter((one) => {
    const before = byKey.get(one.key);
    return before !== undefined && isSame(before, one);
  });
  const unchangedKeys = new Set(unchanged.map(({ key }) => key));
  const free = known.filter(({ key }) => !unchangedKeys.has(key));
  const moves: Move[] = [];
  const after = new Map<string, Ensemble>(unchanged.map((one) => [one.key, one]));
  // A reused id must lose its old rows before it gets new ones.
  const parked = free.map((one) => {
    if (!configured.some(({ key }) => key === one.key)) return one;
    const key = freeKey(one.key, [...byKey.keys(), ...moves.map(({ to }) => to)]);
    moves.push({ from: one.key, to: key });
    return { ...one, key };
  });
  for (const one of configured) {
    if (after.has(one.key)) continue;
    const index = parked.findIndex((other) => isSame(other, one));
    const [found] = index < 0 ? [] : parked.splice(index, 1);
    if (found !== undefined) moves.push({ from: found.key, to: one.key });
    after.set(one.key, one);
  }
  return { moves, known: [...after.values(), ...parked] };
}

function freeKey(id: string, taken: readonly string[]): string {
  for (let count = 1; ; count += 1) if (!taken.includes(`${id}#${count}`)) return `${id}#${count}`;
}

function ensembleOf({ id, members, chroot, bundled, snapshot }: ClusterSettings): Ensemble {
  // No two snapshots share a history, whatever their ports.
  if (snapshot !== undefined) return { key: id, members: [snapshot.folder], chroot };
  // The bundled ensemble stores its data beside this database, so its ports do not identify it.
  return { key: id, members: bundled ? ['bundled'] : members.map(memberName), chroot };
}

interface Stored {
  readonly key: string;
  readonly members: string;
  readonly chroot: string;
}

const sorted = (all: readonly Ensemble[]): Ensemble[] =>
  all.toSorted((one, other) => (one.key < other.key ? -1 : 1));

const tablesByCluster = `SELECT tables.name FROM sqlite_schema AS tables, pragma_table_info(tables.name) AS columns
  WHERE tables.type = 'table' AND columns.name = 'cluster'`;

/** Assigns the rows again whenever a cluster is added. */
export function keepClusterRowsAssigned(db: Db): void {
  onSettingsChange(({ added }) => {
    if (added.length > 0) reassignClusterRows(db);
  }, 'first');
}

/** Moves rows to the ids of the current configuration, in every table that has a column `cluster`. */
export function reassignClusterRows(db: Db): void {
  const { settings, log } = consoleHost();
  const tables = db.prepare(tablesByCluster).all() as { name: string }[];
  const known = (db.prepare('SELECT * FROM ensembles').all() as Stored[]).map(
    ({ key, members, chroot }): Ensemble => ({
      key,
      members: parseStored(storedStrings, members, 'list of members'),
      chroot,
    }),
  );
  const plan = planRowMoves(known, settings.clusters.map(ensembleOf));
  if (plan.moves.length === 0 && isSameSetting(sorted(known), sorted(plan.known))) return;
  db.transaction(() => {
    for (const { from, to } of plan.moves)
      for (const { name } of tables)
        db.prepare(`UPDATE OR REPLACE ${name} SET cluster = ? WHERE cluster = ?`).run(to, from);
    db.prepare('DELETE FROM ensembles').run();
    const insert = db.prepare('INSERT INTO ensembles (key, members, chroot) VALUES (?, ?, ?)');
    for (const { key, members, chroot } of plan.known) insert.run(key, JSON.stringify(members), chroot);
  })();
  for (const { from, to } of plan.moves)
    log.warn({ event: 'ensembleMoved', from, to }, 'a cluster id now refers to other members');
}
