import { DOMParser, onWarningStopParsing, type Element } from '@xmldom/xmldom';
import { parseLines } from 'dot-properties';
import { CORE_SCHEMA, defineMappingTag, loadAll, mergeTag, YAML11_SCHEMA, type Schema } from 'js-yaml';
import JSON5 from 'json5';
import type { Format } from './writers';

/** A value read from a text by parsers that the product does not use. */

export interface Leaf {
  /** The exact location of the value. */
  readonly id: string;
  /** The location as the field names that a rule uses. */
  readonly names: readonly string[];
  readonly type: string;
  readonly text: string;
}

/** Throws if it cannot read the text. */
export type Reader = (text: string) => Leaf[];

const tagKey = '(tag)';
const namesOf = (key: string): string[] => key.split(/[.[\]]+/).filter((name) => name !== '');

export function leavesOf(value: unknown, id: string, names: readonly string[] = []): Leaf[] {
  if (typeof value !== 'object' || value === null)
    return [{ id, names, type: typeof value, text: String(value) }];
  const keys = Object.keys(value).sort();
  return [
    { id, names, type: Array.isArray(value) ? 'list' : 'map', text: '' },
    ...keys.flatMap((key) =>
      leavesOf(value[key as keyof typeof value], `${id}/${key}`, [...names, ...namesOf(key)]),
    ),
  ];
}

const localTags = defineMappingTag<Record<string, unknown>>('!', {
  matchByTagPrefix: true,
  create: (tag) => ({ [tagKey]: tag }),
  addPair: (map, key, value) => {
    map[String(key)] = value;
    return '';
  },
  has: (map, key) => String(key) in map,
  keys: (map) => Object.keys(map),
  get: (map, key) => map[String(key)],
  identify: () => false,
});

const yamlReader =
  (schema: Schema): Reader =>
  (text) =>
    loadAll(text, { schema }).flatMap((document, index) => leavesOf(document, String(index)));

/** The lists in the generated settings. XML writes them as repeated elements. */
const lists = ['nodes', 'brokers'];

function xmlLeaves(element: Element, id: string, names: readonly string[]): Leaf[] {
  const attributes = [...element.attributes].sort((one, other) => one.name.localeCompare(other.name));
  const children = [...element.childNodes].filter(
    (node): node is Element => node.nodeType === node.ELEMENT_NODE,
  );
  const text = children.length === 0 ? (element.textContent ?? '') : '';
  return [
    { id, names, type: 'element', text },
    ...attributes.map(({ name, value }) => ({
      id: `${id}@${name}`,
      names: [...names, name],
      type: 'attribute',
      text: value,
    })),
    ...children.flatMap((child) => {
      const index = String(children.filter(({ tagName }) => tagName === child.tagName).indexOf(child));
      const own = lists.includes(child.tagName) ? [child.tagName, index] : [child.tagName];
      return xmlLeaves(child, `${id}/${child.tagName}[${index}]`, [...names, ...own]);
    }),
  ];
}

const withoutMark = (text: string): string => text.replace(/^\ufeff/, '');

const readXml: Reader = (text) => {
  const parser = new DOMParser({ onError: onWarningStopParsing });
  return xmlLeaves(parser.parseFromString(withoutMark(text), 'text/xml').documentElement!, '', []);
};

const readProperties: Reader = (text) => {
  const pairs = parseLines(withoutMark(text)).filter((line) => Array.isArray(line));
  return leavesOf(Object.fromEntries(pairs), '');
};

/** The first reader of a format is the most lenient one. */
export const readers: Readonly<Record<Format, readonly Reader[]>> = {
  json: [(text) => leavesOf(JSON5.parse(text), ''), (text) => leavesOf(JSON.parse(text), '')],
  yaml: [
    yamlReader(CORE_SCHEMA.withTags(mergeTag, localTags)),
    yamlReader(YAML11_SCHEMA.withTags(localTags)),
  ],
  xml: [readXml],
  properties: [readProperties],
};
