import * as ts from 'typescript/ast';
import { fileOf, syntaxTrees } from '../support/compiler';
import type { Source } from '../support/sources';
import { calledName, nodesOf, SourceValues } from './source-values';

/** Collects the SQL statements from the source, with every variant of those that are built from parts. */

export interface Statement {
  readonly file: string;
  readonly sql: string;
}

const touchesRows = /\b(SELECT|DELETE FROM|UPDATE [^;]+?\sSET)\b/;
const isLiteral = (node: ts.Node): node is ts.StringLiteralLikeNode | ts.TemplateExpression =>
  ts.isStringLiteralLikeNode(node) || ts.isTemplateExpression(node);

export interface Collected {
  readonly statements: readonly Statement[];
  /** The `CREATE TABLE` statements of files that have a database of their own. */
  readonly schemas: ReadonlyMap<string, string>;
  /** Texts that look like statements, but were not followed to a `prepare` or `exec`. */
  readonly missed: readonly Statement[];
}

export function collectStatements(sources: readonly Source[]): Collected {
  const files = syntaxTrees(
    sources.filter(({ text }) => touchesRows.test(text) || /\.prepare\(|\/sqlite\/|\/steps'/.test(text)),
  );
  const values = new SourceValues(files);
  const statements = values.calls
    .filter((call) => call.arguments.length === 1 && ['prepare', 'exec'].includes(calledName(call)))
    .flatMap((call) => {
      const texts = [...values.textsOf(call.arguments[0]!)].flatMap((text) => text.split(';'));
      const file = fileOf(call.getSourceFile());
      return texts.map((text) => ({ file, sql: text.replaceAll(/\s+/g, ' ').trim() }));
    })
    .filter(({ sql }) => touchesRows.test(sql));
  const literals = files.flatMap((file) =>
    nodesOf(file, isLiteral).map((node) => ({ node, file: fileOf(file), sql: node.getText().slice(1, -1) })),
  );
  const schemas = literals.filter(({ sql }) => sql.trimStart().startsWith('CREATE TABLE'));
  const isMigration = (sql: string): boolean => /\b(CREATE|ALTER) TABLE\b/.test(sql);
  return {
    statements,
    schemas: new Map(schemas.map(({ file, sql }) => [file, sql])),
    missed: literals
      .filter(({ node, sql }) => touchesRows.test(sql) && !isMigration(sql) && !values.used.has(node))
      .map(({ file, sql }) => ({ file, sql })),
  };
}
