import type { LocalizedText } from '@/lib/base/localized-text';
import { localize } from '@/lib/i18n/localize';
import type { Stat } from '@/lib/protocol/data';
import { isSystem, joinPath } from '@/lib/protocol/path';
import type { CheckedTree } from './tree';

/**
 * Finds the first difference in values or names between two subtrees. Ephemeral znodes below the top always differ, so
 * they are skipped. The text shows nothing of the other cluster, because its readers may have no permission there.
 */

export interface Side {
  readonly tree: CheckedTree;
  readonly path: string;
  readonly stat: Stat;
}

async function persistentChildren({ tree, path, stat }: Side): Promise<Map<string, Side>> {
  const children = new Map<string, Side>();
  for (const name of await tree.children(path, stat)) {
    const child = joinPath(path, name);
    const found = isSystem(child) ? null : await tree.stat(child);
    if (found?.ephemeralOwner === 0n) children.set(name, { tree, path: child, stat: found });
  }
  return children;
}

export const missingAt = (cluster: string, path: string): LocalizedText =>
  localize('checks.missing', { path: `${cluster}:${path}` });

export async function firstDifference(
  own: Side,
  other: Side,
  cluster: string,
): Promise<LocalizedText | null> {
  const paths = { path: own.path, other: `${cluster}:${other.path}` };
  const one = await own.tree.value(own.path, own.stat);
  const twinValue = await other.tree.value(other.path, other.stat);
  // The two sides can have different encodings.
  const part = [one, twinValue].every((value) => value?.isPlain && value.text !== null) ? 'text' : 'hash';
  if (one?.[part] !== twinValue?.[part]) return localize('checks.differentValue', paths);
  const ours = await persistentChildren(own);
  const theirs = await persistentChildren(other);
  for (const [name, child] of ours) {
    const twin = theirs.get(name);
    const difference =
      twin === undefined
        ? missingAt(cluster, joinPath(other.path, name))
        : await firstDifference(child, twin, cluster);
    if (difference !== null) return difference;
  }
  return ours.size === theirs.size ? null : localize('checks.lacksChildren', paths);
}
