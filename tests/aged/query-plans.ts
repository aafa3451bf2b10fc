import { connectDatabase, type Db } from '@/lib/store/sqlite/driver';
import { openDatabase } from '@/lib/store/sqlite/open';
import { unknownPart } from './source-values';
import type { Statement } from './statements';
import { boundedPer, schemas, smallTables, tablesOf } from './tables';

/**
 * Finds the steps of a query plan whose work grows with a large table. The databases have no statistics, so SQLite
 * chooses the same plan for empty tables as for full ones.
 */

interface Step {
  readonly parent: number;
  readonly detail: string;
}

interface Schema {
  readonly db: Db;
  readonly tables: readonly string[];
  /** The definition of each index. */
  readonly indexes: ReadonlyMap<string, string>;
}

/** A search by only these columns can match millions of rows. */
const broadColumns = new Set(['cluster', 'head', 'job', 'state', 'kind', 'part', 'chart', 'address']);
const valuePosition = /(?<=(?:[=<>*/+,(-]|\b(?:LIMIT|OFFSET|WHEN|THEN)) ?)⟦[^⟧]*⟧/g;
const tablePosition = /(?<=\b(?:FROM|INTO|UPDATE|REPLACE|IGNORE) )(?:\w+\.)?"?⟦[^⟧]*⟧"?/g;

function schemaOf(db: Db): Schema {
  const indexes = db
    .prepare("SELECT name, sql FROM sqlite_master WHERE type = 'index' AND sql NOT NULL")
    .raw()
    .all();
  return { db, tables: tablesOf(db), indexes: new Map(indexes as [string, string][]) };
}

/** Splits a statement into its queries. A subquery is replaced by `?` where it stood. */
function queriesIn(sql: string): string[] {
  const queries: string[] = [];
  const open = [''];
  for (const char of sql) {
    if (char === '(') open.push('');
    else if (char !== ')') open[open.length - 1] += char;
    else {
      const inner = open.pop()!;
      const isQuery = /^ ?(SELECT|WITH) /.test(inner);
      if (isQuery) queries.push(inner);
      open[open.length - 1] += isQuery ? '?' : `(${inner})`;
    }
  }
  return [...queries, ...open].flatMap((query) => query.split(' UNION '));
}

const limited =
  /\bLIMIT (\?\d*|\d+)( OFFSET \d+)? ?$|SELECT (coalesce\()?(min|max)\(\w+\)[^()]*\)?[^()]* FROM/i;

/** Whether the index alone decides which rows match, so that `LIMIT`, `min` or `max` ends the search. */
function endsEarly(query: string, table: string, terms: string, partial: string, { db }: Schema): boolean {
  if (!new RegExp(`FROM ${table}\\b`).test(query) || !limited.test(query) || query.includes('GROUP BY'))
    return false;
  const columns = db.prepare(`SELECT name, pk FROM pragma_table_info('${table}')`).raw().all() as [
    string,
    number,
  ][];
  const where = query.split(' WHERE ')[1] ?? '';
  return columns.every(([name, pk]) => {
    const isCompared = new RegExp(`\\b${name} (?:[=<>&]|IS|IN|BETWEEN)`).test(where);
    const isSearched = new RegExp(`\\b(${name}${pk === 1 ? '|rowid' : ''})[=<>]`).test(terms);
    return isCompared === isSearched || new RegExp(`\\b${name}\\b`).test(partial);
  });
}

function findingsIn(sql: string, steps: readonly Step[], schema: Schema): string[] {
  const aliases = new Map(
    [...sql.matchAll(/\b(?:FROM|JOIN) (\w+) ([a-z])\b/g)].map(([, name, alias]) => [alias, name]),
  );
  const queries = queriesIn(sql);
  return steps.flatMap(({ parent, detail }) => {
    const [, alias = '', index = '', terms = ''] =
      /^(?:SCAN|SEARCH) (\w+)(?: USING (?:COVERING )?INDEX (\w+))?[^(]*(?:\((.*)\))?/.exec(detail) ?? [];
    const table = aliases.get(alias) ?? alias;
    if (!schema.tables.includes(table) || smallTables.includes(table)) return [];
    if (/AUTOMATIC|ANY\(/.test(detail)) return [detail];
    const equal = [...terms.matchAll(/(\w+)=\?/g)].map(([, name]) => name!);
    if (equal.some((name) => !broadColumns.has(name) || name === boundedPer[table])) return [];
    const sort = steps.find((step) => step.parent === parent && step.detail.includes('TEMP B-TREE'));
    if (sort !== undefined) return [`${detail}, ${sort.detail}`];
    const partial = /WHERE.*/.exec(schema.indexes.get(index) ?? '')?.[0] ?? '';
    const query = queries.findIndex((one) => endsEarly(one, table, terms, partial, schema));
    if (query < 0) return [detail];
    // One query accounts for one step.
    queries.splice(query, 1);
    return [];
  });
}

export class QueryPlans {
  private readonly shared = Object.values(schemas).map((list) => schemaOf(openDatabase(':memory:', list)));

  constructor(private readonly ownSchemas: ReadonlyMap<string, string>) {}

  private schemasFor(file: string): readonly Schema[] {
    const own = this.ownSchemas.get(file);
    if (own === undefined) return this.shared;
    const db = connectDatabase(':memory:');
    db.exec(own);
    return [schemaOf(db), ...this.shared];
  }

  /** A statement whose table is chosen at run time is explained for every table that it fits. */
  findingsOf({ file, sql: built }: Statement): string[] {
    const errors = new Set<string>();
    const explained = this.schemasFor(file).flatMap((schema) => {
      const variants = new Set(schema.tables.map((table) => built.replaceAll(tablePosition, table)));
      return [...variants].flatMap((variant) => {
        const sql = variant.replaceAll(valuePosition, '1');
        try {
          if (sql.search(unknownPart) >= 0) throw new Error('a part is not known');
          return [findingsIn(sql, schema.db.prepare(`EXPLAIN QUERY PLAN ${sql}`).all() as Step[], schema)];
        } catch (error) {
          errors.add((error as Error).message);
          return [];
        }
      });
    });
    return explained.length === 0
      ? [`cannot be explained: ${[...errors].join(', ')}`]
      : [...new Set(explained.flat())];
  }
}
