import type { Shape } from './open-value';
import { xmlTags } from './reader/tokens';

/** Finds the nesting of a JSON or XML text from its brackets or tags, without a parser. */

/** An opening or closing bracket or tag. */
export interface Edge {
  readonly from: number;
  readonly to: number;
  readonly opens: boolean;
}

const [quote, backslash, newline, ...brackets] = [...'"\\\n{}[]'].map((character) => character.charCodeAt(0));
const isBracket = Uint8Array.from({ length: 128 }, (_, code) => Number(brackets.includes(code)));

/** Returns the offset of the next bracket outside strings, or -1. It runs on each keystroke, and a pattern would allocate a match for each string. */
function nextBracket(text: string, from: number): number {
  let isInString = false;
  for (let at = from; at < text.length; at += 1) {
    const code = text.charCodeAt(at);
    if (code === quote) isInString = !isInString;
    else if (code === newline) isInString = false;
    else if (isInString) at += code === backslash && text.charCodeAt(at + 1) !== newline ? 1 : 0;
    else if (isBracket[code] === 1) return at;
  }
  return -1;
}

/** Yields JSON brackets outside strings, or XML tags that are not self-closing. Other shapes have no edges. */
export function* edgesOf(text: string, shape: Shape): Generator<Edge> {
  if (shape === 'json') {
    for (let from = nextBracket(text, 0); from >= 0; from = nextBracket(text, from + 1))
      yield { from, to: from + 1, opens: text[from] === '{' || text[from] === '[' };
  } else if (shape === 'xml') {
    for (const { from, to } of xmlTags(text))
      if (text[to - 1] === '>' && text[to - 2] !== '/') yield { from, to, opens: text[from + 1] !== '/' };
  }
}

/** Returns the foldable range of the first line: the outermost block that starts on it and ends on a later line. */
export function foldOf(
  text: string,
  lineLength: number,
  shape: Shape,
): { readonly from: number; readonly to: number } | null {
  const open: Edge[] = [];
  for (const edge of edgesOf(text, shape)) {
    if (edge.from >= lineLength && open.length === 0) return null;
    if (edge.opens) {
      open.push(edge);
      continue;
    }
    const opener = open.pop();
    if (opener !== undefined && open.length === 0 && edge.from > lineLength)
      return { from: opener.to, to: edge.from };
  }
  return null;
}

/** Returns the edge at an offset (preferring the one that ends there) and its match, or null if there is no edge. */
export function pairAt(
  text: string,
  at: number,
  shape: Shape,
): { readonly edge: Edge; readonly partner: Edge | null } | null {
  const touches = ({ from, to }: Edge): boolean => from === at || to === at;
  const open: Edge[] = [];
  let best: { edge: Edge; partner: Edge | null } | null = null;
  const found = (edge: Edge, partner: Edge | null): void => {
    if (best === null || edge.to === at) best = { edge, partner };
  };
  for (const edge of edgesOf(text, shape)) {
    if (edge.opens) {
      open.push(edge);
      continue;
    }
    const opener = open.pop() ?? null;
    if (touches(edge)) found(edge, opener);
    if (opener !== null && touches(opener)) found(opener, edge);
  }
  for (const edge of open) if (touches(edge)) found(edge, null);
  return best;
}

/** Returns the change in indentation level for a new line. `before` and `after` are the texts around the line break. */
export function indentDelta(before: string, after: string, shape: Shape): number {
  let open = 0;
  for (const { opens } of edgesOf(before, shape)) open = opens ? open + 1 : Math.max(0, open - 1);
  const closes = shape === 'json' ? /^\s*[}\]]/.test(after) : /^\s*<\//.test(after);
  return Math.min(open, 1) - (closes ? 1 : 0);
}

/** Returns the XML element that is open at the end of `before`, unless `after` closes it. */
export function unclosedAt(before: string, after: string): string | null {
  const open: string[] = [];
  for (const edge of edgesOf(before, 'xml')) {
    if (edge.opens) open.push(nameOf(before, edge));
    else open.pop();
  }
  const name = open.at(-1) ?? null;
  let depth = 0;
  for (const edge of edgesOf(after, 'xml')) {
    if (edge.opens) depth += 1;
    else if (depth === 0) return nameOf(after, edge) === name ? null : name;
    else depth -= 1;
  }
  return name;
}

function nameOf(text: string, { from, to }: Edge): string {
  return /[\w:.-]+/.exec(text.slice(from, to))![0];
}
