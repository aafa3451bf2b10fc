import { leftOutReasons, type LeftOutReason, type LeftOutZnode } from '@/lib/api/transfer';
import { linesOf } from '../decode';
import { checkCount, checkedPath, importError, type ParsedImport } from '../imported';
import { quoted } from './quoting';

/**
 * What an export as properties, YAML or JSON says about itself. The first two use comments, which other programs ignore. Their
 * paths are relative to the exported znode, which is `/`.
 */

export type CommentedFormat = 'properties' | 'yaml';

export const headNote = (format: CommentedFormat, root: string): string =>
  `# Zoodeck export (${format}) of ${quoted(root)}`;
/** Plain keys cannot name the exported znode itself. */
export const emptyRootNote = '# The exported znode has an empty value.';
export const leftOutNote = ({ path, why }: LeftOutZnode): string => `# Left out (${why}): ${quoted(path)}`;
export const endNote = '# End of the export';
/** JSON has no comments, so this takes the place of the value. */
export const leftOutValue = (why: LeftOutReason): string => `{ "leftOut": "${why}" }`;

/** Linters add `---` above it, and people add their own comments. */
const head = /^(?:(?:#.*|---)?\r?\n){0,50}?# Zoodeck export \((properties|yaml)\) of "/;
const leftOutLine = /^# Left out \((\w+)\): (".*")\s*$/;

/** The format that the head names. Values can look like CSV or zkui, so the content must not decide. */
export const exportedFormatOf = (text: string): CommentedFormat | undefined =>
  head.exec(text)?.[1] as CommentedFormat | undefined;

const reasonOf = (why: unknown): LeftOutReason | undefined => leftOutReasons.find((one) => one === why);

/** Adds the znodes that the export left out, so that the plan lists them and does not delete them. */
export function withLeftOut(parsed: ParsedImport, leftOut: readonly LeftOutZnode[]): ParsedImport {
  checkCount(leftOut.length);
  const all = leftOut.map(({ path, why }) => ({ path: path === '/' ? '' : checkedPath(path), why }));
  return {
    ...parsed,
    unread: all.filter(({ why }) => why !== 'ephemeral').map(({ path }) => path),
    left: all.flatMap(({ path, why }) => (why === 'ephemeral' ? { path, why } : [])),
  };
}

function pathIn(json: string, line: number): string {
  try {
    return JSON.parse(json) as string;
  } catch {
    throw importError('the path of a znode that was left out is not a valid string', line);
  }
}

export function parseExported(text: string, parse: (text: string) => ParsedImport): ParsedImport {
  const lines = linesOf(text).map((line) => line.trimEnd());
  if (!lines.includes(endNote))
    throw importError(
      `it is an export that lacks the line “${endNote}”, so it may be cut off. Export it again, or add that line`,
    );
  const parsed = parse(text);
  const leftOut = lines.flatMap((line, index) => {
    const [, name, path = ''] = leftOutLine.exec(line) ?? [];
    const why = reasonOf(name);
    return why === undefined ? [] : { path: pathIn(path, index + 1), why };
  });
  const addsRoot = lines.includes(emptyRootNote) && !parsed.nodes.some(({ path }) => path === '');
  const root = addsRoot ? [{ path: '', data: Buffer.alloc(0), acl: null }] : [];
  return withLeftOut({ ...parsed, nodes: [...root, ...parsed.nodes] }, leftOut);
}

/** Finds the paths that have `leftOutValue` in a parsed JSON file. */
export function leftOutInJson(file: object): LeftOutZnode[] {
  return Object.entries(file).flatMap(([path, value]: [string, { leftOut?: unknown } | null]) => {
    const why = path.startsWith('/') ? reasonOf(value?.leftOut) : undefined;
    return why === undefined || Object.keys(value!).length > 1 ? [] : { path, why };
  });
}
