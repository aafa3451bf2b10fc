import { createScanner } from 'jsonc-parser';
import { jobNodesMax } from '@/lib/api/jobs';
import { TimeSlice } from '@/lib/data/subtree/time-slice';
import { importError } from '../imported';
import { requireNewKey, type Entry, type Tree } from './tree';

/** Parses valid JSON again, because `JSON.parse` turns 1.10 into 1.1 and drops duplicate keys. */

/** A znode in a list takes three parts: the entry, its path and its value. */
const partsMax = 4 * jobNodesMax;
/** The number of tokens to read before offering to yield to the event loop. */
const tokensAtOnce = 1_000;

interface Open {
  readonly line: number;
  /** Null unless this is a list. */
  readonly items: Tree[] | null;
  readonly entries: Map<string, Entry>;
  /** The key whose value comes next. */
  key: { readonly text: string; readonly line: number } | null;
}

export async function jsonTree(text: string): Promise<Tree> {
  const scanner = createScanner(text, true);
  const slice = new TimeSlice();
  const open: Open[] = [];
  let root: Tree | null = null;
  let parts = 0;
  const add = (tree: Tree): void => {
    const into = open.at(-1);
    parts += 1;
    if (parts > partsMax) throw importError(`it has more than ${partsMax} values`);
    if (into === undefined) root = tree;
    else if (into.items !== null) into.items.push(tree);
    else if (into.key !== null) {
      requireNewKey(into.entries, into.key.text, into.key.line);
      into.entries.set(into.key.text, { value: tree, line: into.key.line });
      into.key = null;
    }
  };
  scanner.scan();
  for (let tokens = 1; scanner.getTokenLength() > 0; tokens += 1) {
    if (tokens % tokensAtOnce === 0) await slice.yieldIfDue();
    const line = scanner.getTokenStartLine() + 1;
    const value = scanner.getTokenValue();
    const first = text.charAt(scanner.getTokenOffset());
    const into = open.at(-1);
    if (first === '{' || first === '[')
      open.push({ line, items: first === '[' ? [] : null, entries: new Map(), key: null });
    else if (first === '}' || first === ']') {
      const { items, entries, line: start } = open.pop()!;
      add(items === null ? { kind: 'branch', entries, line: start } : { kind: 'list', items, line: start });
    } else if (first === '"' && into?.items === null && into.key === null) into.key = { text: value, line };
    else if (first !== ',' && first !== ':') add({ kind: 'leaf', value: first === 'n' ? null : value, line });
    scanner.scan();
  }
  return root!;
}
