import { isSameValue } from './contents';
import type { ValueRules } from './rules';
import { syncedValue } from './synced-value';

/** `layout`: programs read the same fields, but a sync would write other comments, another layout or another order of keys. */
export type ValueRelation = 'same' | 'layout' | 'different';

/** Whether a sync would change a value that counts as equal. Pure. */
function differsInLayout(left: Buffer | null, right: Buffer | null, rules: ValueRules): boolean {
  if (left === null || right === null || left.equals(right)) return false;
  const synced = syncedValue(left, right, rules);
  // The quotes of a substitution can depend on a choice in the review of an earlier sync.
  if (typeof synced === 'string' || synced.misread !== undefined) return false;
  return synced.data?.equals(right) === false;
}

export function relationOf(left: Buffer | null, right: Buffer | null, rules: ValueRules): ValueRelation {
  if (!isSameValue(left, right, rules)) return 'different';
  return differsInLayout(left, right, rules) ? 'layout' : 'same';
}
