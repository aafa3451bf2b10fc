import type { Viewer } from '@/lib/access/viewer';
import type { SystemFinding } from '../../lenses/system-findings';

/** A role sees the findings of the roots and subjects that it covers. `problemWithin` removes what it may not read. */
export const systemFindingsWithin = (
  findings: readonly SystemFinding[],
  { reach }: Viewer,
): readonly SystemFinding[] =>
  reach.hasAll('read')
    ? findings
    : findings.filter(
        ({ root, paths, disclosure }) =>
          reach.below('read', root) ||
          (disclosure !== null && paths.some((path) => reach.below('read', path))),
      );
