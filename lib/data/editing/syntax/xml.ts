import type { SyntaxCode, SyntaxProblem } from './problem';

/** Checks tags, attributes and entities without building a tree. Unlike a browser's parser, it gives errors that can be translated. */

const name = String.raw`[\p{L}_:][\p{L}\p{M}\p{N}_:.·-]*`;
const token = new RegExp(
  [
    String.raw`<!--[^]*?-->|<\?[^]*?\?>|<!DOCTYPE[^>[]*(?:\[[^]*?\]\s*)?>`,
    String.raw`</(${name})\s*>`,
    String.raw`<(${name})(?:\s+${name}\s*=\s*(?:"[^"<]*"|'[^'<]*'))*\s*/?>`,
    String.raw`(<!\[CDATA\[[^]*?\]\]>)|([^<]+)|<`,
  ].join('|'),
  'gu',
);
const attribute = /\s([^\s=]+)\s*=\s*(?:"[^"]*"|'[^']*')/g;
const unknownEntity = /&(?!(?:#\d+|#x[\da-fA-F]+|lt|gt|amp|quot|apos);)/;
const bareAmpersand = /&(?!#?[\p{L}\p{N}_:.-]+;)/u;

function repeatedAttribute(tag: string, offset: number): SyntaxProblem | null {
  const names = new Set<string>();
  for (const { 1: key = '', index } of tag.matchAll(attribute)) {
    if (names.has(key)) return { code: 'duplicateAttribute', offset: offset + index + 1, length: key.length };
    names.add(key);
  }
  return null;
}

/** Namespaces are not checked. */
export function xmlProblem(text: string): SyntaxProblem | null {
  // A document type can define more entities.
  const entity = text.includes('<!DOCTYPE') ? bareAmpersand : unknownEntity;
  const open: SyntaxProblem[] = [];
  let hasRoot = false;
  for (const { 0: whole, 1: closed, 2: opened, 3: data, 4: words, index: offset } of text.matchAll(token)) {
    const here = (code: SyntaxCode, subject?: string): SyntaxProblem => ({
      code,
      offset,
      length: whole.length,
      subject,
    });
    if (whole === '<') return text.startsWith('<!--', offset) ? here('missing', '-->') : here('tag');
    const banned = whole.startsWith('<!--') ? /--(?!>$)/ : words === undefined ? null : /]]>/;
    const found = banned?.exec(words ?? whole.slice(4));
    if (found)
      return { code: 'unexpected', offset: offset + found.index + (words ? 0 : 4), length: found[0].length };
    if (offset > 0 && /^<\?xml\s/i.test(whole)) return here('unexpected', '<?xml');
    if (open.length === 0 && (opened === undefined ? /\S/.test(data ?? words ?? '') : hasRoot))
      return { code: 'outsideRoot', offset: offset + whole.search(/\S/), length: whole.trim().length };
    const ampersand = (opened ?? words) === undefined ? -1 : whole.search(entity);
    if (ampersand >= 0) return { code: 'entity', offset: offset + ampersand, length: 1 };
    if (closed !== undefined) {
      const expected = open.pop()?.subject;
      if (expected === undefined) return here('extraEndTag');
      if (expected !== `</${closed}>`) return here('wrongEndTag', expected);
    } else if (opened !== undefined) {
      const repeated = whole.includes('=') ? repeatedAttribute(whole, offset) : null;
      if (repeated !== null) return repeated;
      hasRoot = true;
      if (!whole.endsWith('/>')) open.push(here('openElement', `</${opened}>`));
    }
  }
  return open.at(-1) ?? (hasRoot ? null : { code: 'noRoot', offset: text.length, length: 0 });
}
