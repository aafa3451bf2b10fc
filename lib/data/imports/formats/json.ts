import { parse as parseLoosely, printParseErrorCode, type ParseError } from 'jsonc-parser';
import { linesOf } from '../decode';
import { importError, type ParsedImport } from '../imported';
import { checkDepth } from '../levels';
import { coversInJson, coversKey, leftOutInJson, withLeftOut } from '../text-export/notes';
import { settingNodes } from './flatten';
import { jsonTree } from './json-tree';
import { parseSaved } from './saved-json';

const errorTexts: Partial<Record<string, string>> = {
  PropertyNameExpected: 'a name in quotes is missing',
  ValueExpected: 'a value is missing',
  ColonExpected: 'a colon is missing',
  CommaExpected: 'a comma is missing',
  CloseBraceExpected: 'a } is missing',
  CloseBracketExpected: 'a ] is missing',
  EndOfFileExpected: 'there is unexpected text after the end',
  UnexpectedEndOfString: 'a quote is not closed',
  InvalidSymbol: 'a string is not in double quotes',
  InvalidCharacter: 'a string has a control character',
  InvalidEscapeCharacter: 'a string has an invalid escape sequence',
};

/** Parses JSON with comments and trailing commas. Reports the first other error with its position. */
function parseLenient(text: string): unknown {
  const errors: ParseError[] = [];
  const value: unknown = parseLoosely(text, errors, { allowTrailingComma: true });
  const [error] = errors;
  if (error === undefined) return value;
  const before = linesOf(text.slice(0, error.offset));
  const what = errorTexts[printParseErrorCode(error.error)] ?? 'it is not valid JSON';
  throw importError(`${what} at character ${before.at(-1)!.length + 1}`, before.length);
}

export async function parseJson(text: string): Promise<ParsedImport> {
  checkDepth(text);
  let value: unknown;
  try {
    value = JSON.parse(text);
  } catch {
    value = parseLenient(text);
  }
  const known = await parseSaved(value as object, text);
  if (known !== null) return known;
  const tree = await jsonTree(text);
  const parsed = { format: 'json', deletes: [], unread: [] } as const;
  const leftOut = leftOutInJson(value as object);
  const covers = coversInJson(value as object);
  if (tree.kind !== 'branch' || (leftOut.length === 0 && covers === undefined))
    return { ...parsed, nodes: settingNodes([tree]) };
  const entries = new Map(tree.entries);
  for (const { path } of leftOut) entries.delete(path);
  if (covers !== undefined) entries.delete(coversKey);
  return withLeftOut({ ...parsed, covers, nodes: settingNodes([{ ...tree, entries }]) }, leftOut);
}
