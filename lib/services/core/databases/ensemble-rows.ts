import 'server-only';
import { randomUUID } from 'node:crypto';
import { parseStored } from '@/lib/base/stored-json';
import { parseZxid } from '@/lib/protocol/zxid';
import type { Db } from '@/lib/store/sqlite/driver';
import type { Assignment } from '../assignment/assignment';
import { ensembleState, freeKey, hasAddressOf, idInKey, type Ensemble } from '../assignment/ensemble';
import { quorumAddressesIn, type Evidence } from '../assignment/evidence';
import { sessionTables, tablesWithJournalKeys } from './journal-keys';
import { storedStrings } from './stored-values';

/**
 * Each database notes in its table `ensembles` whose rows are under which key, so it can catch up by itself after a crash
 * or a full disk. The journal's database has the records' state. The other has a copy, whose evidence may be older. A new
 * cluster id moves its rows in one transaction, although that stalls the console, so that no row ever belongs to the wrong
 * ensemble.
 */

interface Row extends Pick<Ensemble, 'key' | 'members' | 'chroot'> {
  /** Null if an earlier release wrote the row. */
  readonly identity: string | null;
  readonly state: string | null;
}

export const isJournal = (db: Db): boolean =>
  db.prepare("SELECT 1 FROM sqlite_schema WHERE name = 'lineages'").get() !== undefined;

function rowsOf(db: Db): Row[] {
  const rows = db.prepare('SELECT key, members, chroot, identity, state FROM ensembles').all();
  return (rows as (Omit<Row, 'members'> & { members: string })[]).map((row) => ({
    ...row,
    members: parseStored(storedStrings, row.members, 'list of members'),
  }));
}

function stateOf({
  identity: _identity,
  key: _key,
  members: _members,
  chroot: _chroot,
  ...state
}: Ensemble): string {
  return JSON.stringify(state, (_, value: unknown) => (typeof value === 'bigint' ? String(value) : value));
}

/** Returns what `lineage.ts` has stored, or null if the console never had a session. */
function lineageEvidence(db: Db, { key, chroot }: Pick<Ensemble, 'key' | 'chroot'>): Evidence | null {
  const lineage = db
    .prepare<{ newest: string; config: string | null }>(
      'SELECT newest, config FROM lineages WHERE cluster = ?',
    )
    .get(key);
  if (lineage === undefined) return null;
  // Those below a chroot are no top-level znodes.
  const rows = chroot === '' ? db.prepare('SELECT path, made FROM landmarks WHERE cluster = ?').all(key) : [];
  const landmarks = (rows as { path: string; made: string }[]).map(({ path, made }) => {
    const [czxid = '', ctime = '0'] = made.split(' ');
    return { path, czxid: parseZxid(czxid) ?? 0n, ctime: BigInt(ctime) };
  });
  const peers = lineage.config === null ? null : quorumAddressesIn(lineage.config);
  return {
    zxid: parseZxid(lineage.newest) ?? 0n,
    sessions: [],
    peers,
    endpoints: [],
    landmarks,
    completeTo: null,
  };
}

/** Evidence is read when a session opens, so the last zxid that the session saw is newer. */
export function withLineage(db: Db, ensemble: Ensemble): Ensemble {
  const own = ensemble.evidence;
  const last = lineageEvidence(db, ensemble);
  if (last === null || (own !== null && own.zxid >= last.zxid)) return ensemble;
  return { ...ensemble, evidence: own === null ? last : { ...own, zxid: last.zxid } };
}

export function readEnsembles(db: Db): Ensemble[] {
  return rowsOf(db).map(({ key, members, chroot, identity, state }) => {
    if (identity !== null && state !== null)
      return { identity, key, members, chroot, ...parseStored(ensembleState, state, 'ensemble') };
    const id = idInKey(key);
    const own = randomUUID();
    return {
      identity: own,
      key,
      members,
      chroot,
      id,
      journalKey: key,
      folder: id,
      route: null,
      family: own,
      names: [id],
      evidence: lineageEvidence(db, { key, chroot }),
      isChecked: true,
      doubts: [],
      lookalikes: [],
      distinct: [],
    };
  });
}

export const readCopies = (db: Db): Ensemble[] =>
  rowsOf(db).flatMap(({ identity, state, ...row }) =>
    identity === null || state === null
      ? []
      : { ...row, identity, ...parseStored(ensembleState, state, 'ensemble') },
  );

/** For records whose key and address are unchanged. */
export function writeStates(db: Db, ensembles: readonly Ensemble[]): void {
  const update = db.prepare('UPDATE ensembles SET state = ? WHERE key = ?');
  db.transaction(() => ensembles.forEach((one) => update.run(stateOf(one), one.key)))();
}

const tablesByCluster = `SELECT tables.name FROM sqlite_schema AS tables, pragma_table_info(tables.name) AS columns
  WHERE tables.type = 'table' AND columns.name = 'cluster'`;

/** Returns the tables whose rows move when an id changes. */
export const tablesWithIds = (db: Db): string[] =>
  db
    .prepare<{ name: string }>(tablesByCluster)
    .all()
    .map(({ name }) => name)
    .filter((name) => !tablesWithJournalKeys.includes(name));

/** Whether a merge has left only a recorder's folder under this key. */
export const isKeyOfFolder = (key: string): boolean => /#[\da-f-]{36}$/.test(key);

/** The columns whose JSON names clusters. */
const references: Readonly<Record<string, string>> = { jobs: 'facts', comparisons: 'settings' };
export const referenceTo = (key: string): string => `"cluster":${JSON.stringify(key)}`;

class RowMover {
  private readonly tables: readonly string[];

  constructor(private readonly db: Db) {
    this.tables = tablesWithIds(db);
  }

  /** If both keys have a row that must be unique, the one that is there already wins a merge. */
  move(from: string, to: string, isMerge = false): void {
    for (const table of this.tables) {
      const conflict = isMerge ? 'IGNORE' : 'REPLACE';
      this.db.prepare(`UPDATE OR ${conflict} ${table} SET cluster = ? WHERE cluster = ?`).run(to, from);
      // The folder's name stays taken, so that no other ensemble gets its files.
      if (isMerge && table === 'recorderFolders')
        this.db
          .prepare('UPDATE recorderFolders SET cluster = ? WHERE cluster = ?')
          .run(`${idInKey(from)}#${randomUUID()}`, from);
      if (isMerge) this.db.prepare(`DELETE FROM ${table} WHERE cluster = ?`).run(from);
      const column = references[table];
      if (column === undefined) continue;
      this.db
        .prepare(`UPDATE ${table} SET ${column} = replace(${column}, ?1, ?2) WHERE instr(${column}, ?1) > 0`)
        .run(referenceTo(from), referenceTo(to));
    }
  }

  mergeJournal(key: string, from: Ensemble, into: Ensemble): void {
    const keys = [into.journalKey, from.journalKey];
    this.db
      .prepare(
        `UPDATE jobItems SET cluster = ? WHERE cluster = ? AND job IN (
           SELECT id FROM jobs WHERE cluster = ? OR instr(facts, ?) > 0)`,
      )
      .run(...keys, key, referenceTo(key));
    this.db.prepare('UPDATE changes SET cluster = ? WHERE cluster = ?').run(...keys);
    for (const table of sessionTables)
      this.db.prepare(`UPDATE OR REPLACE ${table} SET cluster = ? WHERE cluster = ?`).run(...keys);
  }
}

/** Returns the identity of each row. Rows from an earlier release, or from before the journal was lost, are found by their address. */
function ownersOf(
  rows: readonly Row[],
  { ensembles, merges }: Assignment,
  before: readonly Ensemble[],
): Map<Row, string> {
  const identities = new Set(
    [...ensembles, ...merges.map(({ from }) => from)].map(({ identity }) => identity),
  );
  const owners = new Map(
    rows.flatMap((row) => (identities.has(row.identity ?? '') ? [[row, row.identity!] as const] : [])),
  );
  const taken = new Set(owners.values());
  for (const needsKey of [true, false])
    for (const row of rows.filter((one) => !owners.has(one))) {
      const owner = [...before, ...ensembles].find(
        (one) =>
          (!needsKey || one.key === row.key) &&
          identities.has(one.identity) &&
          !taken.has(one.identity) &&
          hasAddressOf(one, row),
      );
      if (owner === undefined) continue;
      owners.set(row, owner.identity);
      taken.add(owner.identity);
    }
  return owners;
}

/**
 * Moves the rows of every table that has a column `cluster` to the keys of the assignment. Writes nothing if they are
 * there. `before` are the records as they were read. `onMoves` first gets the keys that rows leave or arrive at.
 */
export function writeAssignment(
  db: Db,
  assignment: Assignment,
  before: readonly Ensemble[],
  onMoves: (keys: string[]) => void,
): void {
  const rows = rowsOf(db);
  const owners = ownersOf(rows, assignment, before);
  const byIdentity = new Map(assignment.ensembles.map((one) => [one.identity, one]));
  const merges = new Map(assignment.merges.map((merge) => [merge.from.identity, merge]));
  const wanted = assignment.ensembles.map((one): Row => ({ ...one, state: stateOf(one) }));
  const wantedKeys = new Set(wanted.map(({ key }) => key));
  const keys = new Set([...wantedKeys, ...rows.map(({ key }) => key)]);
  const spareKey = (key: string): string => {
    const spare = freeKey(idInKey(key), (one) => keys.has(one));
    keys.add(spare);
    return spare;
  };
  const moves = rows.flatMap((row) => {
    const merge = merges.get(owners.get(row) ?? '');
    const owner = byIdentity.get(merge?.into ?? owners.get(row) ?? '');
    const to = owner?.key ?? (wantedKeys.has(row.key) ? spareKey(row.key) : row.key);
    if (owner === undefined) wanted.push({ ...row, key: to, state: null });
    return to === row.key && merge === undefined ? [] : [{ from: row.key, to, merge, owner }];
  });
  onMoves(moves.flatMap(({ from, to }) => [from, to]));
  const textOf = ({ key, members, chroot, identity, state }: Row) => [
    key,
    JSON.stringify(members),
    chroot,
    identity,
    state,
  ];
  const stored = new Map(rows.map((row) => [row.key, JSON.stringify(textOf(row))]));
  const changed = wanted.filter((row) => stored.get(row.key) !== JSON.stringify(textOf(row)));
  if (moves.length + changed.length === 0) return;
  db.transaction(() => {
    const mover = new RowMover(db);
    const sources = new Set(moves.map(({ from }) => from));
    const direct: typeof moves = [];
    const staged: typeof moves = [];
    for (const move of moves) {
      if (move.merge !== undefined && isJournal(db))
        mover.mergeJournal(move.from, move.merge.from, move.owner!);
      db.prepare('DELETE FROM ensembles WHERE key = ?').run(move.from);
      // Keys may be swapped, so rows wait under a spare key until their own is free.
      if (move.merge === undefined && !sources.has(move.to)) direct.push(move);
      else {
        const from = spareKey(move.from);
        mover.move(move.from, from);
        staged.push({ ...move, from });
      }
    }
    for (const isMerge of [false, true])
      for (const { from, to, merge } of [...direct, ...staged])
        if ((merge !== undefined) === isMerge) mover.move(from, to, isMerge);
    const insert = db.prepare(
      'INSERT OR REPLACE INTO ensembles (key, members, chroot, identity, state) VALUES (?, ?, ?, ?, ?)',
    );
    for (const row of changed) insert.run(...textOf(row));
  })();
}
