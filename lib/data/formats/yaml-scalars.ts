import { CST, Lexer } from 'yaml';
import type { TextSpan } from './field';
import { breaksOldParsers } from './yaml-plain';

/** Locates the keys and values of YAML without parsing it, which is many times faster. Pure. */

export interface YamlScalar {
  readonly style: 'plain' | 'single' | 'double' | 'literal' | 'folded';
  /** Without quotes, and without the header of a block. */
  readonly start: number;
  readonly end: number;
  readonly outer: TextSpan;
  readonly isInBrackets: boolean;
}

export function* yamlScalars(source: string): Generator<YamlScalar> {
  let end = 0;
  let depth = 0;
  let header = 0;
  let isUnquoted = false;
  let style: YamlScalar['style'] = 'plain';
  for (const token of new Lexer().lex(source)) {
    if (token === CST.SCALAR) isUnquoted = true;
    if (token === CST.FLOW_END) depth = 0;
    if (token === CST.SCALAR || token === CST.FLOW_END || token === CST.DOCUMENT) continue;
    const start = end;
    const first = token[0];
    const isInBrackets = depth > 0;
    end += token.length;
    if (isUnquoted) {
      yield { style, start, end, outer: [style === 'plain' ? start : header, end], isInBrackets };
      isUnquoted = false;
      style = 'plain';
    } else if (first === '"' || first === "'")
      yield {
        style: first === '"' ? 'double' : 'single',
        start: start + 1,
        end: end - 1,
        outer: [start, end],
        isInBrackets,
      };
    else if (first === '|' || first === '>') {
      style = first === '|' ? 'literal' : 'folded';
      header = start;
    } else if (first === '[' || first === '{') depth += 1;
    else if (first === ']' || first === '}') depth -= 1;
  }
}

/** The scalars that parsers of YAML 1.1 accept only in quotes. */
export function missingQuotes(source: string): YamlScalar[] {
  if (!/[[{]/.test(source) || !/\?|[\s,[{]:\S/.test(source)) return [];
  return [...yamlScalars(source)].filter(
    ({ style, start, end, isInBrackets }) =>
      style === 'plain' && breaksOldParsers(source.slice(start, end), isInBrackets),
  );
}

/** Whether a text that was made from others is the first that such parsers cannot read. */
export const losesOldParsers = (result: string, ...origins: readonly string[]): boolean =>
  origins.every((origin) => missingQuotes(origin).length === 0) && missingQuotes(result).length > 0;
