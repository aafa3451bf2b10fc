import type { DifferenceRow } from '@/lib/api/comparisons';
import { hasValues, isKnownAcl, isSameAcl, isSameKind, type DifferencePart } from './contents';
import type { CountedPair } from './pair-scope';
import { isPlainlyDifferent } from './plainly-different';
import { hasRules, type CompareRules } from './rules';
import { needsNoConversion, readAsUtf8 } from './side-encodings';
import type { StoredNode } from './store/records';
import type { ValueRelation } from './value-relation';

/** Decides how two znodes differ. Parsing is left to the caller, because the console does that in another process. Pure. */

/** Scanning a larger value would block the event loop. */
const scannedBytesMax = 1_048_576;

interface AclCounts {
  acls: number;
  hiddenAcls: number;
}

export interface Verdict extends Pick<DifferenceRow, 'in' | 'why' | 'isBelowIgnored'> {
  readonly is: DifferenceRow['is'] | 'equal';
  /** Set if the bytes differ, and only a parser can decide whether the values do. */
  readonly values?: { readonly path: string; readonly left: Buffer; readonly right: Buffer };
}

const noParts: DifferencePart[] = [];
export const equal: Verdict = { is: 'equal', in: noParts };

const withOtherValue = (verdict: Verdict): Verdict => ({
  is: 'different',
  in: ['value', ...verdict.in],
});

/** Returns whether the ACLs are known to differ. */
function countAcls(left: StoredNode['acl'], right: StoredNode['acl'], counts: AclCounts): boolean {
  if (!isKnownAcl(left) || !isKnownAcl(right)) counts.hiddenAcls += 1;
  if (isSameAcl(left, right)) return false;
  counts.acls += 1;
  return true;
}

/** Adds the kinds to the `parts` that are known to differ. */
function classifyRest(left: StoredNode, right: StoredNode, parts: DifferencePart[]): Verdict {
  // Members do not report the kind of a persistent znode, but they do report that it is not ephemeral.
  const isOneEphemeral = (left.kind === 'ephemeral') !== (right.kind === 'ephemeral');
  if (!isSameKind(left, right) || (isOneEphemeral && left.versions && right.versions)) parts.push('kind');
  if (parts.length > 0) return { is: 'different', in: parts };
  if (!(left.isUnknown || right.isUnknown || left.isClosed || right.isClosed)) return equal;
  const isWithheld = [left, right].some(({ isMasked, isUnknown }) => isMasked && isUnknown);
  const why = left.isUncertain || right.isUncertain ? 'unrecorded' : isWithheld ? 'masked' : 'unreadable';
  return { is: 'unread', in: noParts, why };
}

/** Adds the values to the verdict on the `rest`. */
function classifyBoth(
  path: string,
  left: StoredNode,
  right: StoredNode,
  rest: Verdict,
  rules: CompareRules,
): Verdict {
  if (!hasValues(left, right)) return rest;
  const encodings = rules.encodingsAt(path);
  const hasSameBytes = left.hasSameData(right);
  if (hasSameBytes && encodings.left === encodings.right) return rest;
  const one = left.data;
  const other = right.data;
  if (hasSameBytes && (one === null || needsNoConversion(one, encodings))) return rest;
  if (one === null || other === null) return withOtherValue(rest);
  const isScanned = one.length + other.length <= scannedBytesMax && !hasRules(rules.forValue(path));
  if (isScanned && readAsUtf8(one, other, encodings) && isPlainlyDifferent(one, other))
    return withOtherValue(rest);
  return { ...rest, values: { path, left: Buffer.from(one), right: Buffer.from(other) } };
}

/** Adds to `counts` whether or not ACLs are included. A verdict with `values` must be completed by `withRelation`. */
export function verdictOf(
  pair: CountedPair,
  rules: CompareRules,
  includeAcls: boolean,
  counts: AclCounts,
): Verdict {
  if (pair.is === 'unread') return { is: 'unread', in: noParts, why: pair.why };
  if (pair.is !== 'both')
    return { is: pair.is, in: noParts, isBelowIgnored: pair.isBelowIgnored || undefined };
  const { path, left, right } = pair;
  const isPlainlySame = left.hasIdenticalAcl(right) && !left.mayHideAcl;
  const hasOtherAcl = !isPlainlySame && countAcls(left.acl, right.acl, counts);
  const rest = classifyRest(left, right, hasOtherAcl && includeAcls ? ['acl'] : []);
  return classifyBoth(path, left, right, rest, rules);
}

export function withRelation(verdict: Verdict, relation: ValueRelation, includeLayout: boolean): Verdict {
  if (relation !== 'layout') return relation === 'same' ? verdict : withOtherValue(verdict);
  return includeLayout ? { is: 'different', in: ['value', ...verdict.in, 'layout'] } : verdict;
}
