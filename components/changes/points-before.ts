import type { ChangeRow, GroupStart } from '@/lib/api/changes';

/** A state before a change, or before all changes of its row. */
export interface PointBefore {
  /** `single` is one change of several, or possibly so. */
  readonly of: 'change' | 'single' | 'subtree' | 'repeats';
  /** The tree at a point in time excludes the changes made at exactly that time. */
  readonly at: number;
  /** The last zxid to keep, or null if the transaction is unknown. */
  readonly zxid: string | null;
}

const previous = (zxid: string | null | undefined): string | null =>
  zxid ? `0x${(BigInt(zxid) - 1n).toString(16)}` : null;

/** `group` is undefined if it could not be read. */
export function pointsBefore(change: ChangeRow, group: GroupStart | null | undefined): PointBefore[] {
  const since = change.recorded?.since ?? null;
  const own = since === null ? { at: change.at, zxid: previous(change.zxid) } : { at: since, zxid: null };
  // The changes of one gap have one start.
  if (group === null || group?.first?.at === since) return [{ of: 'change', ...own }];
  const single: PointBefore = { of: 'single', ...own };
  if (!group?.first) return [single];
  const whole = { of: group.kind, at: group.first.at, zxid: previous(group.first.zxid) };
  // Just before its root is deleted, a subtree is empty.
  return group.kind === 'subtree' ? [whole] : [whole, single];
}
