import { partsOf, withSharedContext } from '@/lib/base/marked-change';
import { parentPath } from '@/lib/protocol/path';
import type { Advice, ChangeGroup, ValueSummary } from './advice';
import type { JobView } from './jobs';

export const noAdvice: Advice = {
  groups: [],
  unchecked: 0,
  applications: [],
  syntax: [],
  lost: [],
  lockout: [],
  isIncomplete: false,
};

/** Whether the user must have seen the advice before confirming. */
export const warns = (advice: Advice): boolean =>
  [advice.applications, advice.syntax, advice.lost, advice.lockout].some(({ length }) => length > 0) ||
  (advice.exposed ?? advice.access?.opened ?? advice.misread ?? advice.unknownFormats) !== undefined ||
  advice.isIncomplete;

/** Adds what the plan itself knows, which is shown even if its advice could not be loaded. */
export function withPlanFacts<Given extends Advice>(advice: Given, plan: JobView | undefined): Given {
  if (plan === undefined) return advice;
  const { exposed, inheritance, access, lost, lostCount, move, lockout } = plan;
  // The lockout of a move has another cause, and its own note.
  return {
    ...advice,
    exposed,
    inheritance,
    access,
    lost,
    lostCount,
    lockout: move === undefined ? lockout : [],
  };
}

const { compare } = new Intl.Collator('en', { numeric: true });

const order = ['delete', 'acl', 'set', 'create'];

/** Changes that look the same can differ where they are cut. Their `fingerprint` then keeps them apart. */
export type SingleChange = ChangeGroup & { fingerprint?: string };

function keyOf({ op, acl, value, fingerprint }: SingleChange): string {
  const words = value?.changes.map((change) => {
    const { removed, added } = partsOf(change);
    const sides = [change.before, change.after, change.unchanged].map((part) => part !== undefined);
    return [change.field, removed, added, change.times, sides];
  });
  return JSON.stringify([op, acl, words, value?.more, fingerprint]);
}

function sharedSummary(one: ValueSummary, other: ValueSummary): ValueSummary {
  const changes = one.changes.map((change, index) => withSharedContext(change, other.changes[index]!));
  const isCut = changes.some((change, index) => change !== one.changes[index]);
  return { changes, more: one.more, isPartial: one.isPartial || other.isPartial || isCut };
}

/** Merges equal changes, and sorts their paths. The riskiest operation comes first, and then the largest group. */
export function groupChanges(changes: readonly SingleChange[]): ChangeGroup[] {
  const groups = new Map<string, ChangeGroup>();
  for (const change of changes) {
    const { op, paths, value, acl } = change;
    const key = keyOf(change);
    const group = groups.get(key) ?? { op, paths: [], ...(acl && { acl }) };
    if (value) group.value = sharedSummary(group.value ?? value, value);
    group.paths.push(...paths);
    groups.set(key, group);
  }
  for (const { paths } of groups.values()) paths.sort(compare);
  return [...groups.values()].sort(
    (a, b) =>
      order.indexOf(a.op) - order.indexOf(b.op) ||
      b.paths.length - a.paths.length ||
      compare(a.paths[0]!, b.paths[0]!),
  );
}

/** Lists a deletion's selected znodes first. A short list has no room for all descendants, which must not hide one of them. */
export function rootsFirst({ kind, roots, items }: JobView, groups: Advice['groups']): Advice['groups'] {
  const paths = new Set(groups.flatMap((group) => group.paths));
  if (kind !== 'deleteTree' || roots === 1 || roots === items || paths.size < items) return groups;
  const isRoot = (path: string): number => Number(!paths.has(parentPath(path)));
  return [
    { op: 'delete', paths: [...paths].sort(compare).sort((one, other) => isRoot(other) - isRoot(one)) },
  ];
}
