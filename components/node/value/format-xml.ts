import { xmlParts } from './reader/tokens';

/** Indents XML. Only the white space between elements changes; an element that has any text is copied as it is. */

const charactersMax = 4_000_000;
/** Deeper elements are indented no further. */
const indentMax = 40;

interface Element {
  readonly from: number;
  readonly tag: string;
  /** The formatted children, each on its own line. */
  lines: string;
  hasElements: boolean;
  hasText: boolean;
}

const nameOf = (tag: string): string => /[\w:.-]+/.exec(tag)![0];
const isBlank = (text: string): boolean => /^[\t\n\r ]*$/.test(text);
const begun = (from: number, tag: string): Element => ({
  from,
  tag,
  lines: '',
  hasElements: false,
  hasText: /\sxml:space\s*=\s*["']preserve/.test(tag),
});

/** Throws if the tags do not match, or the result would be too long. */
export function formatXml(text: string, lineSeparator = '\n'): string {
  const open = [begun(0, '')];
  const newLine = (): string => lineSeparator + '  '.repeat(Math.min(open.length - 1, indentMax));
  const add = (child: string, isElement: boolean): void => {
    const parent = open.at(-1)!;
    parent.lines += newLine() + child;
    parent.hasElements ||= isElement;
    if (parent.lines.length > charactersMax) throw new Error(`It would exceed ${charactersMax} characters`);
  };
  let at = 0;
  for (const { from, to, kind } of xmlParts(text)) {
    const element = open.at(-1)!;
    const part = text.slice(from, to);
    element.hasText ||= kind === 'string' || !isBlank(text.slice(at, from));
    at = to;
    if (kind === 'string') continue;
    if (kind === 'comment' || part.endsWith('/>')) add(part, kind === 'tag');
    else if (!part.startsWith('</')) open.push(begun(from, part));
    else if (open.length === 1 || nameOf(part) !== nameOf(element.tag))
      throw new Error(`</${nameOf(part)}> closes no element`);
    else {
      open.pop();
      const isKept = element.hasText || !element.hasElements;
      add(isKept ? text.slice(element.from, to) : element.tag + element.lines + newLine() + part, true);
    }
  }
  const last = open.at(-1)!;
  if (open.length > 1) throw new Error(`<${nameOf(last.tag)}> is not closed`);
  if (last.hasText || !isBlank(text.slice(at))) throw new Error('There is text outside the elements');
  return last.lines.slice(lineSeparator.length);
}
