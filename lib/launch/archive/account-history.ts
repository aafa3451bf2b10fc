import { existsSync } from 'node:fs';
import { pathToFileURL } from 'node:url';
import { storedGroups } from '@/lib/access/accounts/stored';
import { parseStored } from '@/lib/base/stored-json';
import { connectDatabase, type Db } from '@/lib/store/sqlite/driver';

/** Reads the accounts of two copies of access.db, of any release, and finds where their audit logs part. */

export interface UserRow {
  readonly name: string;
  readonly password: string;
  readonly groups: readonly string[];
  readonly added: number;
  readonly disabled?: number | null;
}

export interface TokenRow {
  readonly hash: string;
  readonly name: string;
  readonly owner: string | null;
  readonly groups: readonly string[];
  readonly made: number;
}

/** The time of the last such entry about each name. */
export interface AccountEvents {
  readonly removedUsers: ReadonlyMap<string, number>;
  readonly removedTokens: ReadonlyMap<string, number>;
  readonly changedUsers: ReadonlyMap<string, number>;
}

/** The last changes of a console that was killed are only in the write-ahead log. */
export const connectReadOnly = (file: string): Db =>
  connectDatabase(`${pathToFileURL(file).href}?${existsSync(`${file}-wal`) ? 'mode=ro' : 'immutable=1'}`);

/** The constructor and the methods throw if the file is damaged. */
export class AccountHistory {
  readonly users: ReadonlyMap<string, UserRow>;
  readonly tokens: ReadonlyMap<string, TokenRow>;
  /** The numbers of the last entry that was pruned, and of the last one that was written. */
  readonly prunedSeq: number;
  readonly lastSeq: number;

  constructor(private readonly db: Db) {
    this.users = new Map(this.rowsOf<UserRow>('users').map((row) => [row.name, row]));
    this.tokens = new Map(this.rowsOf<TokenRow>('tokens').map((row) => [row.hash, row]));
    const highest = (table: string): number =>
      this.select<{ seq: number | null }>(`SELECT max(seq) AS seq FROM ${table}`)[0]?.seq ?? 0;
    this.prunedSeq = highest('auditDropped');
    this.lastSeq = Math.max(this.prunedSeq, highest('audit'));
  }

  private select<Row>(sql: string): Row[] {
    return this.db.prepare<Row>(sql).all();
  }

  private rowsOf<Row extends UserRow | TokenRow>(table: string): Row[] {
    // A damaged page can hide rows without an error.
    const [check] = this.select<{ quick_check: string }>(`PRAGMA quick_check(${table})`);
    if (check?.quick_check !== 'ok') throw new Error(`its table ${table} is damaged`);
    return this.select<Row & { groups: string }>(`SELECT * FROM ${table}`).map((row) => ({
      ...row,
      groups: parseStored(storedGroups, row.groups, `account ${row.name}`),
    }));
  }

  private hashAt(seq: number): string | undefined {
    const table = seq === this.prunedSeq ? 'auditDropped' : 'audit';
    return this.select<{ hash: string }>(`SELECT hash FROM ${table} WHERE seq = ${seq}`)[0]?.hash;
  }

  /** Returns the number of the last entry that both audit logs have, or 0. Each hash covers all earlier entries. */
  lastCommonSeq(other: AccountHistory): number {
    const isCommon = (seq: number): boolean => {
      const hash = this.hashAt(seq);
      return hash !== undefined && hash === other.hashAt(seq);
    };
    let low = Math.max(this.prunedSeq, other.prunedSeq);
    let high = Math.min(this.lastSeq, other.lastSeq);
    if (!isCommon(low)) return 0;
    while (low < high) {
      const middle = Math.ceil((low + high) / 2);
      if (isCommon(middle)) low = middle;
      else high = middle - 1;
    }
    return low;
  }

  eventsAfter(seq: number): AccountEvents {
    // The command line writes the act `settings`, and names its command.
    const entries = this.select<{ kind: string; name: string; at: number }>(
      `SELECT iif(act = 'settings', details ->> 'command', act) AS kind, details ->> 'name' AS name, at
       FROM audit WHERE seq > ${seq} AND result = 'done' AND json_valid(details)
         AND (act IN ('settings', 'tokenRemove') OR act GLOB 'user*' OR act GLOB 'password*') ORDER BY seq`,
    );
    const timesOf = (kinds: RegExp): Map<string, number> =>
      new Map(entries.filter(({ kind }) => kinds.test(kind)).map(({ name, at }) => [name, at]));
    return {
      removedUsers: timesOf(/^user ?remove$/i),
      removedTokens: timesOf(/^token ?remove$/i),
      changedUsers: timesOf(/^(user|password)/),
    };
  }

  /** Maps the hash of each login to whether it has ended. */
  logins(): Map<string, boolean> {
    const rows = this.select<{ hash: string; ended: number | null }>(`SELECT hash, ended FROM logins`);
    return new Map(rows.map(({ hash, ended }) => [hash, ended !== null]));
  }
}
