// The only parser of tests/rules/layers.json, shared by lint-layers.ts and tests/rules/imports.test.ts.
import { readFileSync } from 'node:fs';

/**
 * Maps a folder to the other folders that it may import. The longest matching key applies. `order` lists the folder's groups from
 * the lowest up: each may import the groups before it.
 */
export const layers = JSON.parse(
  readFileSync(new URL('../rules/layers.json', import.meta.url), 'utf8'),
) as Record<string, string[] | { may: string[]; order: string[] }>;

/** The key of the rule that covers a file, or null if none does (tests may import anything). */
export function layerOf(file: string): string | null {
  const matches = Object.keys(layers).filter((key) => {
    const folder = key.endsWith('/*') ? key.slice(0, -1) : `${key}/`;
    return file.startsWith(folder);
  });
  return matches.sort((a, b) => b.length - a.length)[0] ?? null;
}

/** The folder that counts as a unit for import cycles, such as `components/tree` or `lib/services/bulk/jobs`. */
export function homeOf(file: string): string | null {
  const key = layerOf(file);
  if (key === null) return null;
  if (key.endsWith('/*')) return leadingPart(file, 2);
  return Array.isArray(layers[key]) ? key : leadingPart(file, 4);
}

function leadingPart(file: string, depth: number): string {
  const names = file.split('/').filter(Boolean).slice(0, depth);
  return names.join('/').replace(/\.tsx?$/, '');
}

/** A permitted folder does not include its subfolders with rules of their own: `lib/access` runs in browsers, its `accounts` do not. */
function covers(folder: string, target: string): boolean {
  if (target !== folder && !target.startsWith(`${folder}/`)) return false;
  const own = layerOf(`${target}/`) ?? '';
  return !folder.includes('/') || !own.startsWith(`${folder}/`);
}

/** Whether `file` may import `target` (both relative to the root). */
export function mayImport(file: string, target: string): boolean {
  const key = layerOf(file);
  if (key === null || `${target}/`.startsWith(`${homeOf(file)}/`)) return true;
  const rule = layers[key] ?? [];
  if (Array.isArray(rule)) return rule.some((folder) => covers(folder, target));
  if (!covers(key, target)) return rule.may.some((folder) => covers(folder, target));
  const rank = (name: string): number =>
    rule.order.findIndex((group) => `${key}/${group}` === leadingPart(name, 3));
  return rank(target) >= 0 && rank(target) <= rank(file);
}
