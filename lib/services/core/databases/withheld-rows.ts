import 'server-only';
import type { Db, SqlValue, Statement } from '@/lib/store/sqlite/driver';
import { referenceTo } from './ensemble-rows';

/**
 * If rows cannot move to their ensemble's id, as on a full disk, they are under the id of another one. Dozens of stores
 * read by id, so the connection itself withholds them: reads find nothing, and writes fail as the move did.
 */

const isRecord = (value: unknown): value is Record<string, unknown> =>
  typeof value === 'object' && value !== null;

export class WithheldRows {
  keys: ReadonlySet<string> = new Set();
  /** Why the rows could not move. */
  cause: unknown = null;

  /** `tables` are those whose column `cluster` has ids. */
  constructor(db: Db, tables: readonly string[]) {
    const prepare = db.prepare.bind(db);
    const namesTable = new RegExp(`\\b(${tables.join('|')})\\b`);
    db.prepare = (sql) => (namesTable.test(sql) ? this.guarded(prepare(sql), sql) : prepare(sql));
  }

  private isWithheld(value: unknown): boolean {
    return typeof value === 'string' && this.keys.has(value);
  }

  /** The jobs and comparisons of other clusters can name an id too. */
  private isReferredTo(json: unknown): boolean {
    return typeof json === 'string' && [...this.keys].some((key) => json.includes(referenceTo(key)));
  }

  private guarded<Row>(inner: Statement<Row>, sql: string): Statement<Row> {
    const isOff = (): boolean => this.keys.size === 0;
    const checked = (parameters: SqlValue[]): SqlValue[] => {
      if (isOff() || !parameters.some((one) => this.isWithheld(one))) return parameters;
      if (/\b(INSERT|UPDATE|DELETE)\b/.test(sql)) throw this.cause;
      // This text matches no row.
      return parameters.map((one) => (this.isWithheld(one) ? '#withheld' : one));
    };
    const isShown = (row: unknown): boolean =>
      isOff() ||
      !isRecord(row) ||
      !(this.isWithheld(row.cluster) || this.isReferredTo(row.facts ?? row.settings));
    const statement: Statement<Row> = {
      run: (...parameters) => inner.run(...checked(parameters)),
      get: (...parameters) => [inner.get(...checked(parameters))].find(isShown),
      all(...parameters) {
        const rows = inner.all(...checked(parameters));
        return isOff() ? rows : rows.filter(isShown);
      },
      iterate(...parameters) {
        const rows = inner.iterate(...checked(parameters));
        return isOff() ? rows : [...rows].filter(isShown).values();
      },
      raw() {
        inner.raw();
        return statement;
      },
    };
    return statement;
  }
}
