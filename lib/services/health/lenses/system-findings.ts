import type { System } from '@/lib/base/systems';
import type { Command } from '@/lib/lenses/command';
import type { LocalizedText } from '@/lib/lenses/lens';
import type { SeenFinding } from './open-findings';
import { isUsualPlace, targetOf } from './problem-targets';
import type { SeenRoot } from './seen-root';

/** The lens findings that need action, each with the target of its problem. Pure. */

export interface SystemFinding {
  readonly system: System;
  /** The findings of one system and target are one problem. */
  readonly target: string;
  /** The name of its subject. Null if it is about its root. */
  readonly subject: string | null;
  readonly application: string | null;
  /** `Kafka (/prod)` */
  readonly label: string;
  readonly root: string;
  /** The znodes of its subject, or else its own. */
  readonly paths: readonly string[];
  readonly tone: 'warn' | 'danger';
  readonly isDown: boolean;
  readonly affected: number | null;
  readonly since: number;
  readonly is: LocalizedText;
  readonly next: LocalizedText;
  readonly command: Command | null;
  readonly unchecked: SeenFinding['unchecked'];
  /** The subtrees that it derives from, or null for all of the system. */
  readonly from: readonly string[] | null;
}

/** They are stored with an alert. */
const sourcesMax = 20;

function labelOf({ lens, path, report }: SeenRoot, { is, subject }: SeenFinding): string {
  // Many findings already name their root, by its path or by its title.
  const isNamed = [path, report?.title ?? path].some((name) => is.en.includes(name));
  const isImplied = path === '/' || (subject !== undefined && isUsualPlace(lens.system, path));
  return isNamed || isImplied ? lens.name : `${lens.name} (${path})`;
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

/** A system's name has no space. */
export const problemKeyOf = ({ system, target }: SystemFinding): string => `${system} ${target}`;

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
  return withOutageStarts(found, before);
}
