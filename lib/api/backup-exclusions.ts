import { accessPatternError } from '@/lib/access/path-pattern';
import { ignoredWithin, isIgnored } from './ignored-paths';

/** The subtrees that a backup leaves out on purpose. One rule for zoodeck.yaml, the API, the page and `zkData`. Pure. */

/** All patterns must fit into the first line of a backup. */
export const excludeMax = 50;
export const excludeCharsMax = 200;

export interface ExclusionFault {
  readonly pattern: string;
  readonly kind: 'invalid' | 'tooMany' | 'whole' | 'outside';
  /** A clause without a full stop. */
  readonly reason: string;
}

function faultOf(pattern: string, paths: readonly string[]): Omit<ExclusionFault, 'pattern'> | null {
  const invalid =
    pattern.length > excludeCharsMax
      ? `it has more than ${excludeCharsMax} characters`
      : accessPatternError(pattern);
  if (invalid !== null) return { kind: 'invalid', reason: invalid };
  const whole = paths.find((path) => isIgnored([pattern], path));
  if (whole !== undefined) return { kind: 'whole', reason: `nothing of ${whole} would be saved` };
  if (paths.some((path) => ignoredWithin([pattern], path).length > 0)) return null;
  return { kind: 'outside', reason: 'it is not below a saved path' };
}

/** Returns the first pattern that cannot be used with these saved paths, or null. */
export function exclusionFaultOf(
  paths: readonly string[],
  exclude: readonly string[] = [],
): ExclusionFault | null {
  for (const [index, pattern] of exclude.entries()) {
    if (index === excludeMax)
      return { pattern, kind: 'tooMany', reason: `a backup has at most ${excludeMax} exclusions` };
    const fault = faultOf(pattern, paths);
    if (fault !== null) return { pattern, ...fault };
  }
  return null;
}

export const exclusionFaultText = ({ pattern, reason }: ExclusionFault): string =>
  `${pattern.slice(0, excludeCharsMax)} cannot be excluded: ${reason}`;
