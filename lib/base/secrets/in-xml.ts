import { roleInPair, within, type Scope } from './names';
import { matchesIn, Pair, trimmed, type Range, type Scan } from './scan';

/** Finds secrets in XML: in elements, attributes, and properties with a name and a value. */

interface Element {
  readonly tag: string;
  readonly scope: Scope;
  /** Its children that are a name and a value. */
  readonly pair: Pair;
}

const markupPattern =
  /<!\[CDATA\[([^]*?)(?:\]\]>|$)|<!--[^]*?(?:-->|(?=<!--)|$)|<(\/?)([\p{L}_][\p{L}\p{N}_:.-]*)(?=[\s/>])([^<>"']*(?:(?:"[^"<]*"|'[^'<]*')[^<>"']*)*)>/gu;
const attributePattern = /(?<=\s)([^\s="']+)\s*=\s*(?:"([^"]*)"|'([^']*)')/g;
const cdataStart = '<![CDATA['.length;

/** Returns the scope of the element's content, which an attribute may name. */
function readAttributes(scan: Scan, outer: Scope, { from, to }: Range): Scope {
  const attributes = Array.from(scan.text.slice(from, to).matchAll(attributePattern), (found) => {
    const value = found[2] ?? found[3]!;
    const end = from + found.index + found[0].length - 1;
    return { key: found[1]!, value, range: { from: end - value.length, to: end } };
  });
  const name = attributes.find(({ key }) => roleInPair(key) === 'name');
  const named = name === undefined ? outer : within(outer, name.value);
  const content = named.secrecy === 'none' && outer.secrecy !== 'none' ? outer : named;
  for (const { key, range } of attributes) {
    const scope = roleInPair(key) === 'value' && content.secrecy !== 'none' ? content : within(outer, key);
    if (/^(?:name$|xmlns)/.test(key) || !scan.judge(scope, range)) scan.descend(outer, range, 'entities');
  }
  return content;
}

function readText(scan: Scan, open: readonly Element[], untrimmed: Range): void {
  const element = open.at(-1);
  const range = trimmed(scan.text, untrimmed);
  if (element === undefined || range.from === range.to || scan.judge(element.scope, range)) return;
  scan.descend(element.scope, range, 'entities');
  const role = roleInPair(element.tag);
  if (role === 'name') open.at(-2)?.pair.setName(scan.text.slice(range.from, range.to));
  else if (role === 'value') open.at(-2)?.pair.setValue(() => range);
}

export function findInXml(scan: Scan): void {
  const { text } = scan;
  const open: Element[] = [];
  let from = 0;
  for (const { 0: whole, 1: cdata, 2: slash, 3: tag, 4: attributes = '', index } of matchesIn(
    text,
    markupPattern,
  )) {
    readText(scan, open, { from, to: index });
    from = index + whole.length;
    if (cdata !== undefined)
      readText(scan, open, { from: index + cdataStart, to: index + cdataStart + cdata.length });
    else if (tag === undefined) scan.descend(scan.scope, { from: index + 4, to: from }, 'entities');
    else if (slash === '/') open.pop();
    else {
      const outer = within(open.at(-1)?.scope ?? scan.scope, tag);
      const scope = readAttributes(scan, outer, { from: from - 1 - attributes.length, to: from - 1 });
      if (!attributes.endsWith('/')) open.push({ tag, scope, pair: new Pair(scan, scope) });
    }
  }
  // A document that is cut off, but not a sentence such as `Send <token> with each call`.
  if (text.trimStart().startsWith('<')) readText(scan, open, { from, to: text.length });
}
