import type { ClusterPermissions } from '@/lib/access/roles';
import { consoleViewer, type Viewer } from '@/lib/access/viewer';
import type { Problem } from '@/lib/api/problems';
import { visibleName } from '@/lib/base/visible-name';
import { localize } from '@/lib/i18n/localize';
import { isWithin, nodeName, parentPath } from '@/lib/protocol/path';

/**
 * Filters the problems of systems. A role that covers the root sees them whole. A role that covers a znode of the subject
 * sees its name and verdict, and the figures only if it covers all that they count. Pure.
 */

/** An application can have hundreds of znodes, and pages poll its problem. */
const pathsMax = 10;
const disclosureWords: ReadonlySet<string> = new Set([
  'subject',
  'verdictEn',
  'verdictZh',
  'whole',
  'namedIn',
]);

function withShownPaths(problem: Problem, reach: ClusterPermissions): Problem {
  const words = Object.entries(problem.words ?? {}).filter(([name]) => !disclosureWords.has(name));
  const paths = (problem.paths ?? []).values().filter((path) => reach.at('read', path));
  return { ...problem, paths: paths.take(pathsMax).toArray(), words: Object.fromEntries(words) };
}

/** Without the subject's name, the problem is about the first znode that the role covers. */
function verdictOnly(problem: Problem, isNamed: boolean, [path]: readonly string[]): Problem {
  const { affected: _affected, application, words = {}, ...rest } = problem;
  const name = isNamed ? words['subject']! : nodeName(path!);
  const verdict = { en: words['verdictEn']!, zh: words['verdictZh']! };
  const is = localize('lenses.verdict', { name: visibleName(name), verdict });
  const next = localize('lenses.withheldNext');
  const system = words['system']!;
  return {
    ...rest,
    ...(!isNamed && { target: path! }),
    ...(application === name && { application }),
    words: {
      system,
      named: system.includes(' (') ? 'root' : 'yes',
      ...is,
      nextEn: next.en,
      nextZh: next.zh,
      others: 'no',
    },
  };
}

/** Returns null if the problem is hidden. */
export function systemProblemWithin(problem: Problem, viewer: Viewer): Problem | null {
  if (viewer === consoleViewer) return problem;
  const { reach } = viewer;
  const { origin, paths = [], words = {} } = problem;
  const root = origin?.place?.path ?? '/';
  if (reach.below('read', root)) return withShownPaths(problem, reach);
  const own = paths.filter((path) => reach.below('read', path));
  if (own.length === 0 || words['verdictEn'] === undefined) return null;
  const isNamed = words['namedIn']?.split('\n').some((path) => reach.at('read', path)) ?? true;
  const isCounted = (path: string): boolean => !isWithin(path, root) || reach.below('read', path);
  const isWhole = isNamed && words['whole'] === 'yes' && paths.every(isCounted);
  // The link must lead to a root that the role can open.
  const path = reach.leads('read', root) ? root : parentPath(own[0]!);
  const shown = isWhole ? problem : verdictOnly(problem, isNamed, own);
  return withShownPaths(
    { ...shown, value: 1, origin: { place: { path, count: 0, watches: null }, client: null } },
    reach,
  );
}
