import { importError, type ImportNode } from '../imported';
import { SettingNodes } from './setting-nodes';
import type { Branch, Entry, Tree } from './tree';

/** Parses handwritten tables in JSON or YAML: `{"/a": "1"}`, or `[{"path": "/a", "value": "1"}]`. */

const pathNames = ['path', 'znode', 'name'];
const valueNames = ['value', 'data', 'content'];

interface Row {
  readonly path: string;
  readonly value: Tree | undefined;
  readonly line: number;
}

const isPath = (tree: Tree | undefined): boolean =>
  tree?.kind === 'leaf' && typeof tree.value === 'string' && tree.value.startsWith('/');

const pathOf = ({ entries }: Branch): Entry | undefined =>
  [...entries].find(([name, { value }]) => pathNames.includes(name.toLowerCase()) && isPath(value))?.[1];

function rowOf(item: Tree): Row {
  const path = item.kind === 'branch' ? pathOf(item) : undefined;
  if (item.kind !== 'branch' || path?.value.kind !== 'leaf')
    throw importError('this entry has no path, and others have one', item.line);
  const others = [...item.entries].filter(([, entry]) => entry !== path);
  const value = others.find(([name]) => valueNames.includes(name.toLowerCase()));
  const unread = others.find((other) => other !== value);
  if (unread !== undefined)
    throw importError(
      `only a path and a value are read, and this entry also has ${JSON.stringify(unread[0].slice(0, 200))}`,
      unread[1].line,
    );
  return { path: String(path.value.value), value: value?.[1].value, line: path.line };
}

function rowsOf(tree: Tree): Row[] | null {
  if (tree.kind === 'list') {
    const isTable = tree.items.some((item) => item.kind === 'branch' && pathOf(item) !== undefined);
    return isTable ? tree.items.map(rowOf) : null;
  }
  if (tree.kind === 'leaf') return null;
  const entries = [...tree.entries];
  if (!entries.some(([path]) => path.startsWith('/'))) return null;
  const other = entries.find(([path]) => !path.startsWith('/'));
  if (other !== undefined)
    throw importError(
      `${JSON.stringify(other[0].slice(0, 200))} does not begin with a slash, but other keys are paths`,
      other[1].line,
    );
  return entries.map(([path, { value, line }]) => ({ path, value, line }));
}

/** Returns null if the file is not such a table. */
export function tableNodes(tree: Tree): ImportNode[] | null {
  const rows = rowsOf(tree);
  if (rows === null) return null;
  const nodes = new SettingNodes();
  for (const { path, value, line } of rows) {
    if (value !== undefined && value.kind !== 'leaf')
      throw importError(
        `the value of ${path.slice(0, 200)} is a ${value.kind === 'list' ? 'list' : 'map'}; write it as one text in quotes`,
        value.line,
      );
    nodes.add(path === '/' ? '' : path, { key: path, value: value?.value ?? null, line });
  }
  return nodes.all();
}
