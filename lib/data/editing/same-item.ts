import type { Field } from '@/lib/data/formats/field';

const identifying = /^(_?id|uuid|name|key)$/i;

function leavesOf(field: Field, path = ''): string[] {
  if (field.kind === 'scalar') return [`${path}=${field.meaning}`];
  return field.children.flatMap((child) => leavesOf(child, `${path}/${child.id}`));
}

const identityOf = ({ children }: Field): string =>
  children
    .flatMap(({ name, meaning }) => (identifying.test(name) ? [name + meaning] : []))
    .sort()
    .join();

/**
 * Returns a test of whether a list item is an edited version of one of `items`. Its position does not prove that: after a move or a
 * replacement, a merge by position would give one server the port of another. Pure.
 */
export function editTestFor(items: readonly Field[]): (base: Field, changed: Field) => boolean {
  // Null for a leaf that several items have.
  const owners = new Map<string, Field | null>();
  for (const item of items)
    for (const leaf of leavesOf(item)) owners.set(leaf, owners.has(leaf) ? null : item);
  return (base, changed) => {
    if (base.kind === 'scalar' || base.kind !== changed.kind || identityOf(base) !== identityOf(changed))
      return false;
    const leaves = new Set(leavesOf(changed));
    const votes = new Map<Field, number>();
    for (const leaf of leaves) {
      const owner = owners.get(leaf) ?? null;
      if (owner !== null) votes.set(owner, (votes.get(owner) ?? 0) + 1);
    }
    const own = votes.get(base) ?? 0;
    if ([...votes.values()].some((count) => count > own)) return false;
    const before = leavesOf(base);
    return own > 0 || before.filter((leaf) => leaves.has(leaf)).length * 2 >= before.length;
  };
}
