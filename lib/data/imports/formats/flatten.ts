import { checkCount, importError, storeInsteadError, type ImportNode } from '../imported';
import type { Setting } from './setting-nodes';
import { springNodes } from './spring-profiles';
import { tableNodes } from './path-tables';
import type { Tree } from './tree';

/** Flattens JSON and YAML to settings. Keys are joined as in Spring, such as `server.port` and `hosts[0]`. */

const depthMax = 50;

function keyBelow(prefix: string, name: string): string {
  return prefix === '' || name.startsWith('[') ? `${prefix}${name}` : `${prefix}.${name}`;
}

function* flattened(tree: Tree, key: string, line: number, depth = 1): Generator<Setting> {
  if (depth > depthMax) throw importError(`it is more than ${depthMax} levels deep`, line);
  if (tree.kind === 'leaf') yield { key, value: tree.value ?? '', line };
  else if (tree.kind === 'list') {
    // Spring reads an empty value as an empty list.
    if (tree.items.length === 0) yield { key, value: '', line };
    for (const [index, item] of tree.items.entries())
      yield* flattened(item, `${key}[${index}]`, item.line, depth + 1);
  } else {
    if (tree.entries.size === 0)
      throw storeInsteadError(`the empty map of ${key} cannot be stored as a znode`, line);
    for (const [name, entry] of tree.entries)
      yield* flattened(entry.value, keyBelow(key, name), entry.line, depth + 1);
  }
}

/** Checks the count while flattening, because a few lines with aliases can expand to any number of settings. */
function settingsOf(tree: Tree): Setting[] {
  const settings: Setting[] = [];
  for (const setting of flattened(tree, '', tree.line)) {
    settings.push(setting);
    checkCount(settings.length);
  }
  return settings;
}

export function settingNodes(trees: readonly Tree[]): ImportNode[] {
  const table = trees.length === 1 ? tableNodes(trees[0]!) : null;
  if (table !== null) return table;
  const documents = trees
    .filter((tree) => tree.kind !== 'branch' || tree.entries.size > 0)
    .map((tree) => {
      if (tree.kind === 'branch') return settingsOf(tree);
      throw storeInsteadError(
        'the document has no keys with values; a list needs entries with a path and a value',
        tree.line,
      );
    });
  if (documents.length === 0) throw importError('it has no settings');
  return springNodes(documents);
}
