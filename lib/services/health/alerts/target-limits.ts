import {
  accessPattern,
  matchesName,
  mayMatchDescendant,
  patternMatchesPath,
} from '@/lib/access/path-pattern';
import { problemKinds, type ProblemKind } from '@/lib/api/problem-kinds';
import type { AlertTarget } from '@/lib/config/alert-targets';
import { totalOutages } from './alert-state';
import type { Condition } from './notices';

/** Selects the problems for a target that is limited to paths or applications. Pure. */

/** They affect every application, and the console cannot see an application's own problems while they last. */
const ofEverybody: readonly string[] = [...totalOutages, 'tunnel', 'dataLost'];

/** The path of another kind is only a clue to its cause. */
const affectsSubtree = (kind: string): boolean => problemKinds[kind as ProblemKind]?.verdict === 'none';

export function limitsOf({ paths, applications }: AlertTarget): (condition: Condition) => boolean {
  if (paths === undefined && applications === undefined) return () => true;
  const patterns = (paths ?? []).map(accessPattern);
  const names = (applications ?? []).map((name) =>
    name.endsWith('*') ? { prefix: name.slice(0, -1) } : name,
  );
  return ({ kind, application, paths: own = [], stopsCluster }) =>
    ofEverybody.includes(kind) ||
    stopsCluster === true ||
    (application !== undefined && names.some((name) => matchesName(name, application))) ||
    own.some((path) =>
      patterns.some(
        (one) => patternMatchesPath(one, path) || (affectsSubtree(kind) && mayMatchDescendant(one, path)),
      ),
    );
}
