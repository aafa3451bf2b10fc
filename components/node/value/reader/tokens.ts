import { isContinued } from '@/lib/base/properties';
import { lineSeparatorOf } from '../line-separator';
import type { Shape } from '../open-value';

/**
 * Tokenizes values for syntax highlighting in the reader and the editor. It uses regular expressions instead of a
 * parser, so malformed text never causes an error. Each pattern runs in linear time: an unclosed token extends to the
 * end.
 */
export type TokenKind = 'name' | 'string' | 'literal' | 'tag' | 'comment' | 'mark';

export const tokenColors: Readonly<Record<TokenKind, string>> = {
  name: 'text-role-follower',
  string: 'text-good-text',
  literal: 'text-role-leader',
  tag: 'text-accent-text',
  comment: 'text-ink-3 italic',
  mark: 'text-ink-2',
};

/** A part of a line in one color. A null kind means the default color. */
export interface TokenRun {
  readonly text: string;
  readonly kind: TokenKind | null;
}

export interface Token {
  readonly from: number;
  readonly to: number;
  readonly kind: TokenKind;
}

/** Splits a text into lines of runs. Joining them with the line separator reproduces the text. */
export function tokenLinesOf(text: string, shape: Shape): TokenRun[][] {
  const lines: TokenRun[][] = [[]];
  const separator = lineSeparatorOf(text);
  const add = (part: string, kind: TokenKind | null): void => {
    part.split(separator).forEach((piece, index) => {
      if (index > 0) lines.push([]);
      if (piece !== '') lines.at(-1)!.push({ text: piece, kind });
    });
  };
  let at = 0;
  for (const { from, to, kind } of tokensOf(text, shape)) {
    add(text.slice(at, from), null);
    add(text.slice(from, to), kind);
    at = to;
  }
  add(text.slice(at), null);
  return lines;
}

/** Returns the colored tokens in text order. */
export function tokensOf(text: string, shape: Shape): Iterable<Token> {
  switch (shape) {
    case 'json':
      return matches(text, jsonToken);
    case 'xml':
      return xmlTokens(text);
    case 'yaml':
      return yamlTokens(text);
    case 'properties':
      return propertiesTokens(text);
    default:
      return [];
  }
}

/** Yields a token for each match. The name of the matching group is its kind. */
function* matches(text: string, pattern: RegExp, offset = 0): Generator<Token> {
  for (const match of text.matchAll(pattern)) {
    const from = offset + match.index;
    const [kind] = Object.entries(match.groups ?? {}).find(([, found]) => found !== undefined) ?? [];
    yield { from, to: from + match[0].length, kind: kind as TokenKind };
  }
}

const jsonToken =
  /(?<name>"(?:[^"\\\n]|\\.)*"(?=\s*:))|(?<string>"(?:[^"\\\n]|\\.)*"?)|(?<literal>-?\d[\d.eE+-]*|\b(?:true|false|null)\b)|(?<mark>[{}[\],:])/g;

const xmlPart =
  /(?<comment><!--[^]*?(?:-->|$)|<\?[^]*?(?:\?>|$)|<!DOCTYPE[^[>]*(?:\[[^\]]*(?:\]|$)[^>]*)?>?)|(?<string><!\[CDATA\[[^]*?(?:\]\]>|$)|&[#\w]+;)|(?<tag><\/?[\w:.-]+(?:[^<>"']|"[^"]*"|'[^']*')*>?)/g;
const xmlInTag =
  /(?<mark><\/?|\/?>|=)|(?<tag>(?<=^<\/?)[\w:.-]+)|(?<string>"[^"]*"|'[^']*')|(?<name>[^\s=<>"'/]+)/g;

/** Yields tags, comments and declarations, and CDATA sections and entities as strings. */
export const xmlParts = (text: string): Iterable<Token> => matches(text, xmlPart);

/** Yields whole XML tags, skipping comments and CDATA. */
export function* xmlTags(text: string): Generator<Token> {
  for (const token of matches(text, xmlPart)) if (token.kind === 'tag') yield token;
}

function* xmlTokens(text: string): Generator<Token> {
  for (const token of matches(text, xmlPart)) {
    if (token.kind !== 'tag') yield token;
    else yield* matches(text.slice(token.from, token.to), xmlInTag, token.from);
  }
}

/** Yields non-empty lines with their offsets, for any line ending. */
function* linesAt(text: string): Generator<{ readonly line: string; readonly from: number }> {
  for (const match of text.matchAll(/[^\r\n]+/g)) yield { line: match[0], from: match.index };
}

const yamlLead = /^(?:\s*- +)*\s*/;
/** Includes the spaces before the colon. */
const yamlKey =
  /^(?:"(?:[^"\\]|\\.)*"\s*|'(?:[^']|'')*'\s*|[^\s#"'[\]{},&*!|>%@`:-][^:#]*|-[^\s:#][^:#]*)(?=:(?:\s|$))/;
const yamlRest =
  /(?<comment>(?<!\S)#.*$)|(?<string>(?<![^\s[{,:])(?:"(?:[^"\\]|\\.)*(?:"|$)|'(?:[^']|'')*(?:'|$)))|(?<tag>(?<!\S)!\S*)|(?<mark>[[\]{}]|[,:](?!\S)|(?<!\S)-(?!\S))/g;

function* yamlTokens(text: string): Generator<Token> {
  for (const { line, from } of linesAt(text)) {
    if (/^(?:---|\.\.\.)(?!\S)/.test(line)) {
      yield { from, to: from + 3, kind: 'comment' };
      yield* matches(line.slice(3), yamlRest, from + 3);
      continue;
    }
    const lead = yamlLead.exec(line)![0].length;
    const key = yamlKey.exec(line.slice(lead))?.[0].trimEnd().length ?? 0;
    yield* matches(line.slice(0, lead), yamlRest, from);
    if (key > 0) yield { from: from + lead, to: from + lead + key, kind: 'name' };
    yield* matches(line.slice(lead + key), yamlRest, from + lead + key);
  }
}

function* propertiesTokens(text: string): Generator<Token> {
  let continued = false;
  for (const { line, from } of linesAt(text)) {
    const to = from + line.length;
    if (!continued && /^\s*[#!]/.test(line)) {
      yield { from, to, kind: 'comment' };
      continue;
    }
    const name = continued ? 0 : /^(?:[^\\=:]|\\.)*/.exec(line)![0].length;
    if (name > 0) yield { from, to: from + name, kind: 'name' };
    const value = continued ? from : Math.min(to, from + name + 1);
    if (value < to) yield { from: value, to, kind: 'string' };
    continued = isContinued(line);
  }
}
