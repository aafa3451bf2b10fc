import { isAlias, isMap, isNode, isScalar, parseAllDocuments } from 'yaml';
import type { Pair, ParsedNode, Scalar, YAMLMap, YAMLSeq } from 'yaml';
import {
  AmbiguousText,
  lineEndOf,
  noChildren,
  withUniqueNames,
  type Documents,
  type Field,
  type TextSpan,
} from '../field';

/** YAML with all its documents. Scalars are not converted, because YAML 1.1 and 1.2 read `0755` and `no` differently. Pure. */

/** Aliases can multiply a short text. */
const copiedFieldsMax = 100_000;

/** Plain scalars that some version of YAML does not read as text. */
const maybeTyped = /^(?:[-+.\d].*|y|n|yes|no|on|off|true|false|null|~|=|<<|)$/is;
/** Other syntaxes, such as HOCON and JSON5, can be valid YAML with such keys. */
const foreignKey = /[{}=\n]|:["']|^\/[/*]/;

type Content = Omit<Field, 'name' | 'id' | 'entry'>;

function meaningOf({ source, type, tag, comment }: Scalar.Parsed): string {
  // In `color: #fff`, the author probably did not mean a comment.
  if (type === 'PLAIN' && source === '' && /^\S/.test(comment ?? '')) return `${tag ?? ''} #${comment}`;
  const written = type === 'PLAIN' && maybeTyped.test(source) ? source : JSON.stringify(source);
  return tag === undefined ? written : `${tag} ${written}`;
}

class YamlReader {
  private readonly anchors = new Map<string, Content>();
  private readonly lineEnd: string;
  private copied = 0;

  constructor(private readonly source: string) {
    this.lineEnd = lineEndOf(source);
  }

  document(node: ParsedNode, index: number): Field {
    this.anchors.clear();
    return this.item(node, index);
  }

  private item(node: ParsedNode, index: number): Field {
    const content = this.content(node);
    return { ...content, name: String(index), id: String(index), entry: content.value };
  }

  private pair({ key, value }: Pair<ParsedNode, ParsedNode | null>): Field {
    if (!isScalar(key) || value === null || (key.type === 'PLAIN' && foreignKey.test(key.source)))
      throw new AmbiguousText();
    const { meaning } = this.content(key);
    // The keys `1` and `"1"` differ.
    const id = meaning === JSON.stringify(key.source) ? key.source : `\0${meaning}`;
    const content = this.content(value);
    const field: Field = {
      ...content,
      name: key.source,
      id,
      entry: [key.range[0], content.value![1]],
      keyEnd: key.range[1],
      hasAnnotatedKey: (key.anchor ?? key.tag) !== undefined,
    };
    if (meaning !== '<<') return field;
    const children = field.children.map((child) => ({ ...child, isMerge: field.kind === 'list' }));
    return { ...field, isMerge: true, children: field.kind === 'list' ? children : field.children };
  }

  private content(node: ParsedNode): Content {
    if (isAlias(node)) {
      const target = this.anchors.get(node.source);
      if (target === undefined) throw new AmbiguousText();
      return { ...this.copy(target), value: this.spanOf(node) };
    }
    if (node.anchor !== undefined) this.anchors.delete(node.anchor);
    const content: Content = isScalar(node)
      ? {
          kind: 'scalar',
          meaning: meaningOf(node),
          text: node.source,
          children: noChildren,
          value: this.spanOf(node),
        }
      : this.collection(node);
    if (node.anchor === undefined) return content;
    this.anchors.set(node.anchor, content);
    return { ...content, isShared: true };
  }

  private collection(node: YAMLMap.Parsed | YAMLSeq.Parsed): Content {
    const children = isMap(node)
      ? withUniqueNames(node.items.map((pair) => this.pair(pair)))
      : node.items.map((item, index) => {
          if (!isNode(item)) throw new AmbiguousText();
          return this.item(item, index);
        });
    const common = {
      kind: isMap(node) ? 'map' : 'list',
      meaning: node.tag ?? '',
      text: '',
      children,
    } as const;
    if (node.flow === true) return { ...common, value: this.spanOf(node), separator: ', ' };
    const [start] = node.range;
    const column = start - (this.source.lastIndexOf('\n', start) + 1);
    const separator = `${this.lineEnd}${' '.repeat(column)}${isMap(node) ? '' : '- '}`;
    return { ...common, value: [start, children.at(-1)?.entry?.[1] ?? start], separator };
  }

  /** Without the line break that ends a block scalar. */
  private spanOf({ range: [start, end] }: ParsedNode): TextSpan {
    return [start, start + this.source.slice(start, end).replace(/\r?\n$/, '').length];
  }

  private copy<Copied extends Content>(content: Copied): Copied {
    this.copied += 1;
    if (this.copied > copiedFieldsMax) throw new AmbiguousText();
    const children = content.children.map((child) => this.copy(child));
    return { ...content, children, entry: null, value: null, isShared: true };
  }
}

/** Null unless a document is a map or a list: a plain word is also YAML, and would lose its white space. */
export function readYaml(source: string): Documents | null {
  // Parsing is slow, and a map or a list needs one of these.
  if (!/[:[{?]|-(\s|$)/.test(source)) return null;
  // The library's own search for duplicate keys takes quadratic time.
  const parsed = parseAllDocuments(source, {
    schema: 'failsafe',
    uniqueKeys: false,
    logLevel: 'silent',
    prettyErrors: false,
  });
  const reader = new YamlReader(source);
  const documents: Field[] = [];
  for (const { errors, contents } of parsed) {
    if (errors.length > 0 || contents === null) return null;
    documents.push(reader.document(contents, documents.length));
  }
  const scalars = documents.filter(({ kind }) => kind === 'scalar');
  if (scalars.length === documents.length || scalars.some(({ text }) => text !== '')) return null;
  const version = /^%YAML[ \t]+(\S+)/m.exec(source)?.[1];
  // Text in braces may be meant for a lenient JSON parser, which cannot read block style.
  const style = /^\s*[[{]/.test(source) ? ' in flow style' : '';
  return { dialect: `YAML${version === undefined ? '' : ` ${version}`}${style}`, documents };
}
