/** Suggests a substitution: `jdbc://dev-db:1` and `jdbc://prod-db:1` give `dev-db=prod-db`. Pure. */

const wordCharacter = /[\p{L}\p{N}_.-]/u;

export function suggestedWords(left: string, right: string): readonly [left: string, right: string] | null {
  if (left === right) return null;
  let start = 0;
  while (start < left.length && start < right.length && left[start] === right[start]) start += 1;
  let end = 0;
  const most = Math.min(left.length, right.length) - start;
  while (end < most && left.at(-1 - end) === right.at(-1 - end)) end += 1;
  while (start > 0 && wordCharacter.test(left[start - 1]!)) start -= 1;
  while (end > 0 && wordCharacter.test(left[left.length - end]!)) end -= 1;
  const one = left.slice(start, left.length - end);
  const other = right.slice(start, right.length - end);
  return one === '' || other === '' || one.includes('=') ? null : [one, other];
}
