import 'server-only';
import type { Visibility } from '@/lib/access/visibility';
import type { UsageQuery, UsageResult, UsageSubtree } from '@/lib/api/usage';
import { dayMs } from '@/lib/base/duration';
import type { ClusterSettings } from '@/lib/config/settings';
import type { TreeOrigin } from '@/lib/data/subtree/source';
import { baselines, growthSince, type Growth, type GrowthSpan } from '@/lib/data/subtree/usage/growth';
import {
  idleSubtrees,
  measures,
  outline,
  type OutlineLimits,
  type Ranking,
  type Size,
  type Subtree,
  type TreeUsage,
} from '@/lib/data/subtree/usage/subtree';
import { isSystem, isWithin, joinPath } from '@/lib/protocol/path';
import { fromChroot } from '@/lib/services/core/clusters/chroot';
import { readSummary, type SummaryHead } from './summaries';
import { firstOf } from './summary-format';

/** Describes one subtree of a measurement. */

const shownLimits: OutlineLimits = { children: 1_000, subtrees: 1_200, characters: 1_000_000 };
const idleMax = 50;
/** A list that was cut for an ancestor is sufficient if this many of its items are in the subtree. */
const sufficientItems = 10;
/** At most this many summaries are opened to find one that knows the path. */
const triedBaselines = 4;

export interface Measured {
  readonly usage: TreeUsage;
  readonly subtree: Subtree;
  readonly at: number;
  readonly origin: TreeOrigin;
  readonly isComplete: boolean;
  readonly isStored: boolean;
  readonly isStale: boolean;
}

export interface ResultContext extends UsageQuery {
  readonly cluster: ClusterSettings;
  readonly visibility: Visibility;
  /** Those that cover the path. */
  readonly summaries: readonly SummaryHead[];
  readonly snapshotAt: number | null;
}

const sizeOf = ({ znodes, bytes, ephemerals }: Size): Size => ({ znodes, bytes, ephemerals });

function baselineOf({ cluster, path, summaries }: ResultContext, span: GrowthSpan, end: number) {
  for (const head of baselines(summaries, span, end).slice(0, triedBaselines)) {
    const growth = growthSince(readSummary(cluster, head), path);
    if (growth !== null) return { at: head.at, growth };
  }
  return null;
}

function restOf(parent: Subtree, listed: readonly Size[]): UsageResult['rest'] {
  if (listed.length >= parent.childCount) return null;
  const own = { znodes: parent.valueBytes === null ? 0 : 1, bytes: parent.valueBytes ?? 0, ephemerals: 0 };
  const rest = { children: parent.childCount - listed.length, ...sizeOf(parent) };
  for (const size of [own, ...listed]) for (const measure of measures) rest[measure] -= size[measure];
  return rest;
}

function idleOf(
  { cluster, path, visibility, idleDays, snapshotAt }: ResultContext,
  { usage, subtree, at }: Measured,
) {
  // The Stat of a partly visible znode does not show the deletions of its children.
  const isCandidate = (one: string): boolean =>
    visibility.seesBelow(one) && !isSystem(fromChroot(cluster, one));
  return idleSubtrees(usage, { path, subtree }, (snapshotAt ?? at) - idleDays * dayMs, isCandidate)
    .sort(({ subtree: left }, { subtree: right }) => right.znodes - left.znodes || right.bytes - left.bytes)
    .slice(0, idleMax)
    .map((one) => ({ path: one.path, since: one.since, ...sizeOf(one.subtree) }));
}

export function usageResult(context: ResultContext, measured: Measured): UsageResult {
  const { path, visibility } = context;
  const { usage, subtree, at, origin, isComplete, isStored, isStale } = measured;
  const [day, week] = (['day', 'week'] as const).map((span) =>
    isComplete ? baselineOf(context, span, at) : null,
  );
  const rowOf = (one: Subtree, kind: keyof Growth): UsageSubtree => {
    const isVisible = visibility.seesBelow(kind === 'total' ? path : joinPath(path, one.name));
    const since = (baseline: typeof day) => (isVisible ? (baseline?.growth[kind](one) ?? null) : null);
    const { name, childCount: children, unreadable, modifiedAt } = one;
    return {
      name,
      children,
      unreadable,
      modifiedAt,
      ...sizeOf(one),
      growth: { day: since(day), week: since(week) },
    };
  };
  const below = <Item extends { readonly path: string }>({ items, floor }: Ranking<Item>): Ranking<Item> => ({
    items: items.filter((item) => isWithin(item.path, path)),
    floor,
  });
  const rows = outline(subtree, shownLimits);
  const children = rows.flatMap((row) => (row.parent < 0 ? rowOf(row.subtree, 'child') : []));
  const values = firstOf(below(usage.values), ({ bytes }) => bytes);
  const parents = firstOf(below(usage.parents), (parent) => parent.children);
  const knowsAll =
    subtree.children.length === subtree.childCount &&
    [values, parents].every(({ items, floor }) => floor === 0 || items.length >= sufficientItems);
  return {
    ...origin,
    at,
    isComplete,
    isStored,
    isStale,
    isDetailed: isComplete && !isStored && (usage.path === path || knowsAll),
    total: { ...rowOf(subtree, 'total'), valueBytes: subtree.valueBytes ?? 0 },
    children,
    rest: restOf(subtree, children),
    descendants: rows.slice(children.length).map(({ parent, subtree: one }) => ({
      parent,
      name: one.name,
      children: one.childCount,
      ...sizeOf(one),
    })),
    growthSince: { day: day?.at ?? null, week: week?.at ?? null },
    values,
    parents: {
      floor: parents.floor,
      items: parents.items.map(({ unreadNames, ...parent }) => ({
        ...parent,
        isListExact: unreadNames === 0,
      })),
    },
    idle: isComplete ? idleOf(context, measured) : [],
  };
}
