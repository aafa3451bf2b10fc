import { depthMax, fieldLengthMax, fieldName, type Fields } from './leaf-fields';

/**
 * Lists the leaves of block-style YAML in one pass over its lines. Values stay as they are written. Previews cannot use
 * the full parser: it would block the console, or make a watch wait for a parser process. Pure.
 */

interface Entry {
  /** The column of its key or dash. */
  readonly column: number;
  readonly key: string;
  readonly name: string;
  readonly isItem: boolean;
  /** Empty while it may still get children. */
  value: string;
  /** The anchor or the tag. */
  properties: string;
  isBlockText: boolean;
  /** It is in quotes or brackets, so its further lines may contain anything. */
  isDelimited: boolean;
  children: number;
}

const quoted = String.raw`"(?:[^"\\]|\\.)*"|'(?:[^']|'')*'`;
const quotedKey = new RegExp(`^(${quoted}) *:(?= |$)`);
const quotedStart = new RegExp(`^(?:${quoted})`);
const documentStart = /^--- *(?:#.*)?$/;

/** Returns the key that the text begins with, and the index after its colon. */
function keyOf(text: string): readonly [key: string, end: number] | null {
  const [whole, key] = quotedKey.exec(text) ?? [];
  if (whole !== undefined) return [key!.slice(1, -1), whole.length];
  const colon = /^(?:["'[{&*!|>%@`]|\?(?: |$))/.test(text) ? -1 : text.search(/:(?: |$)| #/);
  return colon > 0 && text[colon] === ':' ? [text.slice(0, colon).trimEnd(), colon + 1] : null;
}

/** A flow collection keeps its comment, because only a parser knows where its quotes end. */
function withoutComment(text: string): string {
  if (/^[[{]/.test(text)) return text;
  if (/^["']/.test(text)) return quotedStart.exec(text)?.[0] ?? text;
  const at = text.search(/(?:^| )#/);
  return at < 0 ? text : text.slice(0, at).trimEnd();
}

class LeafReader {
  private readonly entries = new Map<string, Entry>();
  private open: Entry[] = [];
  private documents = 0;

  /** Returns false if the line is not understood. */
  read(line: string): boolean {
    const text = line.trim();
    const column = line.length - line.trimStart().length;
    const last = this.open.at(-1);
    const continues = last !== undefined && last.value !== '' && (column > last.column || text === '');
    const isComment = text === '' || text.startsWith('#');
    if (continues && (last.isBlockText || (last.isDelimited && !isComment))) {
      last.value += `\n${line}`;
      return true;
    }
    if (isComment) return true;
    if (documentStart.test(line)) {
      this.open = [];
      return true;
    }
    if (!continues) return !line.slice(0, column).includes('\t') && this.readEntries(text, column);
    last.value += ` ${withoutComment(text)}`;
    return keyOf(text) === null;
  }

  leaves(): Fields {
    const fields: Fields = new Map();
    for (const { key, name, value, properties, children } of this.entries.values()) {
      const text = `${properties} ${value}`.trim();
      if (children === 0 || text !== '') fields.set(key, { name, value: text || 'null' });
    }
    return fields;
  }

  /** A line can open several entries, as in `- - name: a`. */
  private readEntries(line: string, start: number): boolean {
    let [text, column] = [line, start];
    for (let dash; (dash = /^-(?: +|$)/.exec(text)?.[0]) !== undefined; column += dash.length) {
      if (!this.add(column, null)) return false;
      text = text.slice(dash.length);
    }
    const key = keyOf(text);
    if (key !== null && !this.add(column, key[0])) return false;
    const entry = this.open.at(-1);
    if (entry === undefined || entry.children > 0 || entry.value !== '') return false;
    if (key === null && (column <= entry.column || /^[?:](?: |$)/.test(text))) return false;
    const rest = text.slice(key?.[1] ?? 0).trimStart();
    const properties = /^(?:[&!]\S* *){1,2}/.exec(rest)?.[0] ?? '';
    entry.properties += properties.trim();
    entry.value = withoutComment(rest.slice(properties.length));
    entry.isBlockText = /^[|>]/.test(entry.value);
    entry.isDelimited = /^["'[{]/.test(entry.value);
    return keyOf(entry.value) === null;
  }

  /** Opens the entry of a key, or of a list item if the key is null. */
  private add(column: number, step: string | null): boolean {
    const isItem = step === null;
    if (this.open.length === 0) this.open.push(entryAt(-1, String(this.documents++), '', false));
    // The dashes of a list may be in the column of its key.
    const isParent = (entry: Entry): boolean =>
      entry.column < column || (entry.column === column && isItem && !entry.isItem);
    while (!isParent(this.open.at(-1)!)) this.open.pop();
    const parent = this.open.at(-1)!;
    const key = parent.key + (isItem ? `[${parent.children}]` : JSON.stringify(step));
    const isTooLarge = this.open.length > depthMax || key.length > fieldLengthMax;
    if (parent.value !== '' || isTooLarge || this.entries.has(key)) return false;
    const entry = entryAt(column, key, fieldName(parent.name, step ?? parent.children), isItem);
    parent.children += 1;
    this.entries.set(key, entry);
    this.open.push(entry);
    return true;
  }
}

const entryAt = (column: number, key: string, name: string, isItem: boolean): Entry => ({
  column,
  key,
  name,
  isItem,
  value: '',
  properties: '',
  isBlockText: false,
  isDelimited: false,
  children: 0,
});

/** Returns null for other text, and for YAML with rare syntax. A single `key: value` is more likely a sentence. */
export function yamlFields(text: string): Fields | null {
  const lines = text
    .replace(/^\uFEFF/, '')
    .trimEnd()
    .split(/\r\n|\r|\n/);
  const reader = new LeafReader();
  return lines.length > 1 && lines.every((line) => reader.read(line)) ? reader.leaves() : null;
}
