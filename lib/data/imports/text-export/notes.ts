import { leftOutReasons, type LeftOutReason, type LeftOutZnode } from '@/lib/api/transfer';
import { linesOf } from '../decode';
import { checkCount, checkedPath, coversOfListed, importError, type ParsedImport } from '../imported';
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
export const nullRootNote = '# The exported znode has no value.';
const coversStart = '# Covers only: ';
const listOf = (paths: readonly string[]): string => `[${paths.map((path) => quoted(path)).join(', ')}]`;
export const coversNote = (paths: readonly string[]): string => coversStart + listOf(paths);
/** No path is like this key, which many JSON files use for a comment. */
export const coversKey = '//';
export const coversValue = (paths: readonly string[]): string => `{ "coversOnly": ${listOf(paths)} }`;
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

function checkedCovers(paths: unknown, line?: number): string[] {
  if (!Array.isArray(paths) || !paths.every((path) => typeof path === 'string'))
    throw importError('the subtrees that it covers are not a list of paths', line);
  return paths.map((path) => (path === '/' ? '' : checkedPath(path, line)));
}

/** Returns undefined if a parsed JSON file does not have `coversValue`. */
export function coversInJson(file: object): string[] | undefined {
  const paths = (file as Record<string, { coversOnly?: unknown } | null>)[coversKey]?.coversOnly;
  return paths === undefined ? undefined : checkedCovers(paths);
}

/** Without a note, the file covers its topmost znodes. Earlier releases wrote none for several subtrees. */
function coversIn(lines: readonly string[], { nodes, unread }: ParsedImport): Pick<ParsedImport, 'covers'> {
  const at = lines.findIndex((line) => line.startsWith(coversStart));
  if (at >= 0) return { covers: checkedCovers(jsonIn(lines[at]!.slice(coversStart.length), at + 1), at + 1) };
  if (lines.includes(nullRootNote)) return {};
  return coversOfListed([...nodes.map(({ path }) => path), ...(unread ?? [])]);
}

function jsonIn(json: string, line: number): unknown {
  try {
    return JSON.parse(json);
  } catch {
    throw importError('a path in a comment of the export is not a valid string', line);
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
    return why === undefined ? [] : { path: jsonIn(path, index + 1) as string, why };
  });
  const addsRoot = lines.includes(emptyRootNote) && !parsed.nodes.some(({ path }) => path === '');
  const root = addsRoot ? [{ path: '', data: Buffer.alloc(0), acl: null }] : [];
  const whole = withLeftOut({ ...parsed, nodes: [...root, ...parsed.nodes] }, leftOut);
  return { ...whole, ...coversIn(lines, whole) };
}

/** Finds the paths that have `leftOutValue` in a parsed JSON file. */
export function leftOutInJson(file: object): LeftOutZnode[] {
  return Object.entries(file).flatMap(([path, value]: [string, { leftOut?: unknown } | null]) => {
    const why = path.startsWith('/') ? reasonOf(value?.leftOut) : undefined;
    return why === undefined || Object.keys(value!).length > 1 ? [] : { path, why };
  });
}
