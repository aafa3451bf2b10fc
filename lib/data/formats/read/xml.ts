import {
  AmbiguousText,
  noChildren,
  withUniqueNames,
  type Documents,
  type Field,
  type TextSpan,
} from '../field';

/**
 * XML. The children of an element are its attributes (`@name`), its elements, its text (`#text`) and its processing instructions (`?`).
 * Comments, and blanks between elements, do not count. Pure.
 */

const xmlName = String.raw`[\p{L}_:][\p{L}\p{N}_:.-]*`;
const token = new RegExp(
  [
    String.raw`<!--(?<comment>[^]*?)-->`,
    String.raw`(?<instruction><\?[^]*?\?>|<!DOCTYPE[^>[]*>)`,
    String.raw`<!\[CDATA\[(?<data>[^]*?)\]\]>`,
    String.raw`</(?<closed>${xmlName})\s*>`,
    String.raw`<(?<opened>${xmlName})(?<attributes>(?:\s+${xmlName}\s*=\s*(?:"[^"<]*"|'[^'<]*'))*)\s*(?<empty>/)?>`,
    String.raw`(?<words>[^<]+)`,
    '<',
  ].join('|'),
  'gu',
);
const attribute = /([^\s=]+)\s*=\s*(?:"([^"]*)"|'([^']*)')/g;
const named: Readonly<Record<string, string>> = { lt: '<', gt: '>', amp: '&', quot: '"', apos: "'" };
const blank = /^[ \t\r\n]*$/;

function unescaped(text: string): string {
  return text.replace(
    /&(?:#x([0-9a-fA-F]{1,6});|#(\d{1,7});|(lt|gt|amp|quot|apos);)?/g,
    (_, hex: string | undefined, code: string | undefined, name: string | undefined) => {
      if (name !== undefined) return named[name]!;
      const point = hex === undefined ? Number(code) : Number.parseInt(hex, 16);
      if (!(point > 0 && point <= 0x10ffff)) throw new AmbiguousText();
      return String.fromCodePoint(point);
    },
  );
}

function scalar(name: string, text: string, entry: TextSpan, value: TextSpan = entry): Field {
  return {
    name,
    id: name,
    kind: 'scalar',
    meaning: JSON.stringify(text),
    text,
    children: noChildren,
    entry,
    value,
  };
}

interface OpenElement {
  readonly name: string;
  readonly start: number;
  readonly attributes: readonly Field[];
  readonly content: Field[];
  readonly keepsBlanks: boolean;
}

function attributesOf(text: string, offset: number): readonly Field[] {
  return withUniqueNames(
    [...text.matchAll(attribute)].map(({ 0: whole, 1: name, 2: double, 3: single, index }) => {
      const written = double ?? single!;
      const end = offset + index + whole.length;
      const value = unescaped(written.replace(/\r\n|[\t\r\n]/g, ' '));
      return scalar(`@${name}`, value, [offset + index, end], [end - 1 - written.length, end - 1]);
    }),
  );
}

function addText({ content }: OpenElement, text: string, span: TextSpan): void {
  const before = content.at(-1)?.name === '#text' ? content.pop()! : null;
  content.push(scalar('#text', (before?.text ?? '') + text, [before?.entry?.[0] ?? span[0], span[1]]));
}

function elementOf({ name, start, attributes, content, keepsBlanks }: OpenElement, end: number): Field {
  const isLayout =
    !keepsBlanks &&
    content.some(({ kind }) => kind === 'element') &&
    content.every((child) => child.name !== '#text' || blank.test(child.text));
  const counts = new Map<string, number>();
  const numbered = content
    .filter((child) => child.name !== '#text' || !(isLayout || child.text === ''))
    .map((child): Field => {
      const position = counts.get(child.name) ?? 0;
      counts.set(child.name, position + 1);
      return { ...child, position, id: `${child.name}[${position}]` };
    });
  const children = [...attributes, ...numbered];
  return {
    name,
    id: name,
    kind: 'element',
    meaning: '',
    text: '',
    children,
    entry: [start, end],
    value: null,
  };
}

/** Null unless the text is well-formed XML without custom entities. */
export function readXml(source: string): Documents | null {
  if (!/^\s*</.test(source)) return null;
  const top: OpenElement = { name: '0', start: 0, attributes: [], content: [], keepsBlanks: false };
  const open = [top];
  for (const { 0: whole, index, groups } of source.matchAll(token)) {
    const { comment, instruction, data, closed, opened, attributes = '', empty, words } = groups!;
    const parent = open.at(-1)!;
    const end = index + whole.length;
    if (whole === '<' || /--|-$/.test(comment ?? '') || words?.includes(']]>') === true) return null;
    if (index > 0 && /^<\?xml\s/i.test(whole)) return null;
    if (instruction !== undefined) parent.content.push(scalar('?', instruction, [index, end]));
    else if (data !== undefined) addText(parent, data.replace(/\r\n?/g, '\n'), [index, end]);
    else if (words !== undefined) addText(parent, unescaped(words.replace(/\r\n?/g, '\n')), [index, end]);
    else if (closed !== undefined) {
      if (parent === top || parent.name !== closed) return null;
      open.pop();
      open.at(-1)!.content.push(elementOf(parent, end));
    } else if (opened !== undefined) {
      const own = attributesOf(attributes, index + 1 + opened.length);
      const keepsBlanks = parent.keepsBlanks || own.some(({ name }) => name === '@xml:space');
      const element = { name: opened, start: index, attributes: own, content: [], keepsBlanks };
      if (empty === undefined) open.push(element);
      else parent.content.push(elementOf(element, end));
    }
  }
  const document = elementOf(top, source.length);
  const roots = document.children.filter(({ name }) => name !== '?');
  if (open.length > 1 || roots.length !== 1 || roots[0]!.kind !== 'element') return null;
  return { dialect: 'XML', documents: [document] };
}

interface XmlScalar {
  readonly style: 'plain' | 'single' | 'double' | 'literal';
  readonly start: number;
  readonly end: number;
  readonly outer: TextSpan;
}

/** Locates the texts and the values of attributes, also in XML that is not well-formed. */
export function* xmlScalars(source: string): Generator<XmlScalar> {
  for (const { 0: whole, index, groups } of source.matchAll(token)) {
    const { data, opened = '', attributes = '', words } = groups!;
    const outer: TextSpan = [index, index + whole.length];
    if (words !== undefined) yield { style: 'plain', start: index, end: outer[1], outer };
    if (data !== undefined)
      yield { style: 'literal', start: outer[1] - 3 - data.length, end: outer[1] - 3, outer };
    for (const { 0: entry, 2: double, 3: single, index: at } of attributes.matchAll(attribute)) {
      const end = index + opened.length + at + entry.length;
      const start = end - (double ?? single!).length;
      yield { style: double === undefined ? 'single' : 'double', start, end, outer: [start - 1, end + 1] };
    }
  }
}
