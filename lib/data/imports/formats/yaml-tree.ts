import {
  isAlias,
  isMap,
  isPair,
  isScalar,
  isSeq,
  LineCounter,
  parseAllDocuments,
  type Document,
  type ErrorCode,
  type Node,
  type Scalar,
} from 'yaml';
import { tabIndentLine } from '@/lib/base/hidden-spaces';
import { importError, storeInsteadError } from '../imported';
import { requireNewKey, type Branch, type Entry, type Tree } from './tree';

/** Parses the documents of a YAML file, and skips empty ones. */

const nulls = /^(~|null|Null|NULL|)$/;
const binary = 'tag:yaml.org,2002:binary';
/** Tags that do not change the text or are handled here. A znode cannot represent other tags. */
const plainTags = /^!!(str|int|float|bool|null|timestamp|binary|map|seq)$/;

/** Hints for common mistakes. */
const advice: Partial<Record<ErrorCode, string>> = {
  BAD_SCALAR_START: 'put the value in quotes',
  BAD_ALIAS: 'put a value that begins with * in quotes',
  BAD_DQ_ESCAPE: 'within double quotes write \\\\ for a backslash',
  BLOCK_AS_IMPLICIT_KEY:
    'put a value with a colon and a space in quotes, and check the indentation of the next line',
};

/** A long file in another format has an error in each line, and capturing their stacks would take most of the time. */
function withoutStacks<Result>(work: () => Result): Result {
  const { stackTraceLimit } = Error;
  Error.stackTraceLimit = 0;
  try {
    return work();
  } finally {
    Error.stackTraceLimit = stackTraceLimit;
  }
}

export function yamlTrees(text: string): Tree[] {
  const lines = new LineCounter();
  // `failsafe` reads every value as a string. The library's check for duplicate keys takes quadratic time.
  const options: Parameters<typeof parseAllDocuments>[1] = {
    schema: 'failsafe',
    resolveKnownTags: false,
    uniqueKeys: false,
    lineCounter: lines,
    logLevel: 'silent',
    prettyErrors: false,
  };
  const documents = withoutStacks(() => parseAllDocuments(text, options));
  if (!Array.isArray(documents)) return [];
  return documents.flatMap((document) => {
    requireValid(document, text, lines);
    const tree = new Reader(lines).read(document.contents);
    return tree.kind === 'leaf' && tree.value === null ? [] : [tree];
  });
}

function requireValid({ errors, warnings }: Document.Parsed, text: string, lines: LineCounter): void {
  const [error] = errors;
  if (error !== undefined) {
    const tab = tabIndentLine(text);
    if (tab !== null) throw importError('it is indented with a tab; YAML needs spaces', tab);
    const { [error.code]: more } = advice;
    const what = more === undefined ? error.message : `${error.message.replace(/\.$/, '')}; ${more}`;
    throw importError(what, lines.linePos(error.pos[0]).line);
  }
  for (const { code, pos } of warnings) {
    const tag = text.slice(...pos);
    if (code === 'TAG_RESOLVE_FAILED' && !plainTags.test(tag))
      throw storeInsteadError(
        `a znode cannot store the tag ${tag.slice(0, 200)}`,
        lines.linePos(pos[0]).line,
      );
  }
}

class Reader {
  /** The anchors seen so far. Aliases share the anchor's tree, so they need no extra memory. */
  private readonly anchors = new Map<string, Tree>();

  constructor(private readonly lines: LineCounter) {}

  read(node: Node | null, line = 1): Tree {
    const own = node?.range ? this.lines.linePos(node.range[0]).line : line;
    if (isAlias(node)) {
      const found = this.anchors.get(node.source);
      if (found === undefined) throw importError(`*${node.source} has no anchor before it`, own);
      return found;
    }
    const tree = this.treeOf(node, own);
    if (node !== null && 'anchor' in node && node.anchor !== undefined) this.anchors.set(node.anchor, tree);
    return tree;
  }

  private treeOf(node: Node | null, line: number): Tree {
    if (isMap(node)) return this.branchOf(node.items as readonly unknown[], line);
    if (isSeq(node))
      return { kind: 'list', items: node.items.map((item) => this.read(item as Node, line)), line };
    return { kind: 'leaf', value: isScalar(node) ? valueOf(node, line) : null, line };
  }

  private branchOf(items: readonly unknown[], line: number): Branch {
    const entries = new Map<string, Entry>();
    const merged: Tree[] = [];
    for (const item of items) {
      if (!isPair<Node, Node | null>(item)) continue;
      const key = this.read(item.key, line);
      const value = this.read(item.value, key.line);
      if (isScalar(item.key) && item.key.type === 'PLAIN' && item.key.value === '<<') {
        for (const item of value.kind === 'list' ? value.items : [value]) merged.push(item);
        continue;
      }
      const name = key.kind === 'leaf' ? key.value : null;
      if (typeof name !== 'string')
        throw storeInsteadError(
          key.kind === 'branch'
            ? 'a key is not a string; put a template such as {{ name }} in quotes'
            : 'a key is not a string',
          key.line,
        );
      requireNewKey(entries, name, key.line);
      entries.set(name, { value, line: key.line });
    }
    for (const one of merged) {
      if (one.kind !== 'branch') throw importError('<< needs a map', line);
      for (const [key, entry] of one.entries) if (!entries.has(key)) entries.set(key, entry);
    }
    return { kind: 'branch', entries, line };
  }
}

function valueOf({ value, type, tag }: Scalar, line: number): string | Buffer | null {
  const text = String(value);
  if (tag === binary) {
    const packed = text.replace(/\s/g, '');
    const bytes = Buffer.from(packed, 'base64');
    if (bytes.toString('base64') === packed) return bytes;
    throw importError('the value after !!binary is not valid base64', line);
  }
  if (tag?.endsWith(':null') === true) return null;
  return type === 'PLAIN' && tag === undefined && nulls.test(text) ? null : text;
}
