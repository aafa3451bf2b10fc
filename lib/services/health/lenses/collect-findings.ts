import { localize } from '@/lib/i18n/localize';
import type { Disclosure } from '@/lib/lenses/lens';
import type { SeenFinding } from './open-findings';
import { isUsualPlace, targetOf } from './problem-targets';
import type { SeenRoot } from './seen-root';
import { reportedOnce } from './shared-services';
import { problemKeyOf, type SystemFinding } from './system-findings';

/** Collects the findings of all roots that need action. Pure. */

/** They are stored with an alert. */
const sourcesMax = 20;

function labelOf({ lens, path, report }: SeenRoot, { is, subject }: SeenFinding): string {
  // Many findings already name their root, by its path or by its title.
  const isNamed = [path, report?.title ?? path].some((name) => is.en.includes(name));
  const isImplied = path === '/' || (subject !== undefined && isUsualPlace(lens.system, path));
  return isNamed || isImplied ? lens.name : `${lens.name} (${path})`;
}

function disclosureOf({ subject, disclosure, path }: SeenFinding): Disclosure | null {
  if (subject === undefined || disclosure !== undefined) return disclosure ?? null;
  // The last word of `topic orders` is the name of a znode.
  const name = subject.name.split(' ').at(-1)!;
  const namedIn = (subject.paths ?? [path]).filter((one) => one.split('/').includes(name));
  return namedIn.length === 0 ? null : { verdict: localize('lenses.hasProblem'), isWhole: false, namedIn };
}

function systemFindingOf(root: SeenRoot, finding: SeenFinding): SystemFinding | null {
  const { subject, tone, is, next, command, since, seen, unchecked, from } = finding;
  if (tone === 'note') return null;
  const { system } = root.lens;
  return {
    system,
    target: targetOf(system, root.path, subject),
    subject: subject?.name ?? null,
    application: subject?.isApplication === true ? subject.name : (subject?.application ?? null),
    label: labelOf(root, finding),
    root: root.path,
    paths: subject?.paths ?? [finding.path],
    disclosure: disclosureOf(finding),
    tone,
    isDown: finding.isDown === true,
    affected: finding.affected ?? null,
    since: since ?? seen,
    is,
    next,
    command,
    unchecked,
    from: from !== undefined && from.length <= sourcesMax ? from : null,
  };
}

/** The findings that show one outage share its start, which stays when the first of them ends. */
function withOutageStarts(
  found: readonly SystemFinding[],
  before: readonly SystemFinding[],
): SystemFinding[] {
  const isOutage = ({ isDown, subject }: SystemFinding): boolean => isDown && subject !== null;
  const starts = new Map<string, number>();
  for (const one of [...before, ...found].filter(isOutage))
    starts.set(problemKeyOf(one), Math.min(one.since, starts.get(problemKeyOf(one)) ?? Infinity));
  return found.map((one) => (isOutage(one) ? { ...one, since: starts.get(problemKeyOf(one))! } : one));
}

/** `before` is the result of the last round. */
export function findingsOfRoots(
  roots: readonly SeenRoot[],
  before: readonly SystemFinding[],
): SystemFinding[] {
  const found = roots.flatMap((root) => root.findings.flatMap((one) => systemFindingOf(root, one) ?? []));
  return withOutageStarts(reportedOnce(found, roots, before), before);
}
