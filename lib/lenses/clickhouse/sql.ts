/** Quotes names from znodes for the SQL commands that users copy, which prevents SQL injection. */

export interface Table {
  readonly root: string;
  /** `database.table`, or the path if no replica reports the name. */
  readonly name: string;
  /** The quoted name for SQL, or null if it is unknown. */
  readonly sqlName: string | null;
  /** The condition that finds the table in ClickHouse's system tables. */
  readonly where: string;
  /** The sequence number of the next log entry, or null if the log is unread. */
  readonly next: number | null;
  /** False if a replica is unread. Nothing can then be said about all replicas, or about none. */
  readonly hasAllReplicas: boolean;
}

export const quoted = (text: string): string => `'${text.replaceAll('\\', '\\\\').replaceAll("'", "\\'")}'`;

const identifier = (name: string): string =>
  /^[A-Za-z_]\w*$/.test(name) ? name : `\`${name.replaceAll('\\', '\\\\').replaceAll('`', '\\`')}\``;

export const tableName = (database: string, table: string): string =>
  `${identifier(database)}.${identifier(table)}`;
