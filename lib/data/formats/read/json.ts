import { indentAt, lineEndOf, noChildren, withUniqueNames, type Documents, type Field } from '../field';
import { isJson, withoutJsonExtras } from '../json-text';

/** JSON, also with comments or trailing commas. Numbers stay text, so 64-bit ids keep their digits. Pure. */

/** Takes the tokens of a text that `JSON.parse` has accepted. That is several times faster than a second parser. */
class JsonReader {
  private readonly tokens = /"[^"\\]*(?:\\.[^"\\]*)*"|[{}[\]]|[^\s{}[\],:"]+/g;
  private readonly lineEnd: string;

  constructor(
    private readonly source: string,
    private readonly strict: string,
  ) {
    this.lineEnd = lineEndOf(source);
  }

  next(): RegExpExecArray {
    return this.tokens.exec(this.strict)!;
  }

  field({ 0: token, index }: RegExpExecArray, name: string, start = index, keyEnd?: number): Field {
    const isCollection = token === '{' || token === '[';
    const children = isCollection ? this.children(token === '[') : noChildren;
    const end = this.tokens.lastIndex;
    const text = isCollection ? '' : textOf(token);
    return {
      name,
      id: name,
      kind: isCollection ? (token === '[' ? 'list' : 'map') : 'scalar',
      meaning: isCollection ? '' : token.includes('\\') ? JSON.stringify(text) : token,
      text,
      children,
      entry: [start, end],
      keyEnd,
      value: [index, end],
      separator: isCollection ? this.separatorAfter(children.at(-1)) : undefined,
    };
  }

  private separatorAfter(last: Field | undefined): string {
    const indent = last === undefined ? null : indentAt(this.source, last.entry![0]);
    return indent === null ? ', ' : `,${this.lineEnd}${indent}`;
  }

  private children(isList: boolean): readonly Field[] {
    const children: Field[] = [];
    for (let token = this.next(); token[0] !== ']' && token[0] !== '}'; token = this.next())
      children.push(
        isList
          ? this.field(token, String(children.length))
          : this.field(this.next(), textOf(token[0]), token.index, token.index + token[0].length),
      );
    return isList ? children : withUniqueNames(children);
  }
}

function textOf(token: string): string {
  if (!token.startsWith('"')) return token;
  return token.includes('\\') ? (JSON.parse(token) as string) : token.slice(1, -1);
}

/** Null unless the text is a JSON object or array. */
export function readJson(source: string): Documents | null {
  if (!/^\s*[[{/]/.test(source)) return null;
  const isStrict = isJson(source);
  const { text, extras } = isStrict ? { text: source, extras: [] } : withoutJsonExtras(source);
  if (!isStrict && !(/^\s*[[{]/.test(text) && isJson(text))) return null;
  const reader = new JsonReader(source, text);
  return {
    dialect: isStrict ? 'JSON' : `JSON with ${extras.join(' and ')}`,
    documents: [reader.field(reader.next(), '0')],
  };
}
