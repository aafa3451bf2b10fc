import { withUniqueNames, type Documents, type Field } from '../field';

/**
 * Reads block-style YAML in one pass over its lines. Values stay as they are written, and have no positions. Previews cannot use the full
 * parser: it would block the console, or make a watch wait for a parser process. Pure.
 */

const depthMax = 32;

interface Entry extends Field {
  kind: Field['kind'];
  meaning: string;
  text: string;
  readonly children: Entry[];
  /** The column of its key or dash. */
  readonly column: number;
  readonly isItem: boolean;
  /** Empty while it may still get children. */
  written: string;
  /** The anchor or the tag. */
  properties: string;
  isBlockText: boolean;
  /** It is in quotes or brackets, so its further lines may contain anything. */
  isDelimited: boolean;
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

class OutlineReader {
  readonly documents: Entry[] = [];
  private open: Entry[] = [];

  /** Returns false if the line is not understood. */
  read(line: string): boolean {
    const text = line.trim();
    const column = line.length - line.trimStart().length;
    const last = this.open.at(-1);
    const continues = last !== undefined && last.written !== '' && (column > last.column || text === '');
    const isComment = text === '' || text.startsWith('#');
    if (continues && (last.isBlockText || (last.isDelimited && !isComment))) {
      last.written += `\n${line}`;
      return true;
    }
    if (isComment) return true;
    if (documentStart.test(line)) {
      this.open = [];
      return true;
    }
    if (!continues) return !line.slice(0, column).includes('\t') && this.readEntries(text, column);
    last.written += ` ${withoutComment(text)}`;
    return keyOf(text) === null;
  }

  /** A line can open several entries, as in `- - name: a`. */
  private readEntries(line: string, start: number): boolean {
    let text = line;
    let column = start;
    for (let dash; (dash = /^-(?: +|$)/.exec(text)?.[0]) !== undefined; column += dash.length) {
      if (!this.add(column, null)) return false;
      text = text.slice(dash.length);
    }
    const key = keyOf(text);
    if (key !== null && !this.add(column, key[0])) return false;
    const entry = this.open.at(-1);
    if (entry === undefined || entry.children.length > 0 || entry.written !== '') return false;
    if (key === null && (column <= entry.column || /^[?:](?: |$)/.test(text))) return false;
    const rest = text.slice(key?.[1] ?? 0).trimStart();
    const properties = /^(?:[&!]\S* *){1,2}/.exec(rest)?.[0] ?? '';
    entry.properties += properties.trim();
    entry.written = withoutComment(rest.slice(properties.length));
    entry.isBlockText = /^[|>]/.test(entry.written);
    entry.isDelimited = /^["'[{]/.test(entry.written);
    return keyOf(entry.written) === null;
  }

  /** Opens the entry of a key, or of a list item if the key is null. */
  private add(column: number, step: string | null): boolean {
    const isItem = step === null;
    if (this.open.length === 0) this.push(this.documents, -1, String(this.documents.length), false);
    // The dashes of a list may be in the column of its key.
    const isParent = (entry: Entry): boolean =>
      entry.column < column || (entry.column === column && isItem && !entry.isItem);
    while (!isParent(this.open.at(-1)!)) this.open.pop();
    const parent = this.open.at(-1)!;
    if (parent.written !== '' || this.open.length > depthMax) return false;
    parent.kind = isItem ? 'list' : 'map';
    this.push(parent.children, column, step ?? String(parent.children.length), isItem);
    return true;
  }

  private push(siblings: Entry[], column: number, name: string, isItem: boolean): void {
    const entry: Entry = {
      name,
      id: name,
      kind: 'scalar',
      meaning: '',
      text: '',
      children: [],
      entry: null,
      value: null,
      column,
      isItem,
      written: '',
      properties: '',
      isBlockText: false,
      isDelimited: false,
    };
    siblings.push(entry);
    this.open.push(entry);
  }
}

function finish(entry: Entry): void {
  const { properties, written, kind, children } = entry;
  entry.meaning = (properties === '' ? written : `${properties} ${written}`).trim();
  if (kind === 'scalar') entry.text = entry.meaning ||= 'null';
  else withUniqueNames(children);
  children.forEach(finish);
}

/** Null for YAML with rare syntax. */
export function readYamlOutline(text: string): Documents | null {
  const reader = new OutlineReader();
  const lines = text.trimEnd().split(/\r\n|\r|\n/);
  if (!lines.every((line) => reader.read(line))) return null;
  reader.documents.forEach(finish);
  return { dialect: 'YAML', documents: reader.documents };
}
