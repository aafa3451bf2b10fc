import 'server-only';
import { isAscii, isUtf8 } from 'node:buffer';
import type { ComparisonList, ComparisonRules, DifferenceRow } from '@/lib/api/comparisons';
import { ApiError } from '@/lib/api/errors';
import type { JobRequestOf } from '@/lib/api/jobs';
import { unknownAcl } from '@/lib/data/acls/new-acls';
import { planZnodeSync, type ZnodeSyncPlan } from '@/lib/data/compare/plan';
import type { PlannedLine } from '@/lib/data/compare/plan-file';
import { compareRules, type RuleOptions } from '@/lib/data/compare/rules';
import { hasDeclarations, pairEncodingsOf, type PairEncodings } from '@/lib/data/compare/side-encodings';
import type { ClusterSettings } from '@/lib/config/settings';
import { absolutePath } from '@/lib/protocol/path';
import type { Comparison } from '../../compare/comparison';
import { comparisonAnywhere } from '../../compare/comparisons';
import { sidesAt } from '../../compare/difference';
import type { FoundList } from '../../compare/found-list';
import { rootOf } from '../../compare/side';
import { requireSource, SelectedDifferences } from '../../compare/sync-selection';
import { AccessCheck } from '../checks/access-check';
import { comparedRelatives } from './plan-relatives';
import { SyncCounters } from './sync-counters';
import { copiedCounters } from '@/lib/data/subtree/counter-plan';
import { TimeSlice } from '@/lib/data/subtree/time-slice';
import { parseEach } from '@/lib/services/core/parser-pool/parse';
import type { NewItem } from '../items/item';
import type { PlanBuilder } from '../planning/plan';
import { ConditionalItems } from '../planning/conditional-items';
import type { Planner } from '../planning/planner';

/**
 * Plans a sync of the right side of a comparison from the left side, for whole lists or single paths. Each item has the
 * version that was compared, so that later changes are not overwritten.
 */

type SyncRequest = JobRequestOf<'bringOver'>;

const pageItems = 500;
/** A page ends early after this many substitutions or bytes of values, because rules can make values large. */
const pageSubstitutions = 20_000;
const pageBytes = 8 * 1_048_576;

export function itemOf(cluster: ClusterSettings, root: string, line: PlannedLine): NewItem {
  const { op, path, data = null, acl, version, aversion, czxid, ttlMs, container } = line;
  return {
    cluster: cluster.id,
    op,
    path: absolutePath(root, path),
    args: {
      ...(acl !== undefined && { acl }),
      ...(version !== undefined && { version }),
      ...(aversion !== undefined && { aversion }),
      ...(czxid !== undefined && { czxid }),
      ...(ttlMs !== undefined && { kind: { kind: 'ttl' as const, ttlMs } }),
      ...(container === true && { kind: { kind: 'container' as const } }),
    },
    ...((op === 'create' || op === 'set') && { data }),
  };
}

function requireTarget(cluster: ClusterSettings, request: SyncRequest): Comparison {
  const { comparison, path } = request;
  const run = comparisonAnywhere(comparison);
  requireSource(run, request);
  const { side } = run.side('right').state;
  const isTarget = side.kind === 'tree' && side.cluster === cluster.id && side.path === path;
  if (isTarget && side.at === undefined) return run;
  throw new ApiError(
    'BAD_REQUEST',
    `The right side of the comparison is not ${path} of ${cluster.id} as it is now, so it cannot be changed there.`,
  );
}

/** Whether the left side is an earlier state of the right one, so that its users are the right ones. */
function restoresItself({ view: { left, right } }: Comparison): boolean {
  const { side: from, file } = left;
  if (from.kind === 'upload' || right.side.kind !== 'tree' || from.cluster !== right.side.cluster)
    return false;
  return absolutePath(file?.root ?? '/', from.path) === right.side.path;
}

/** Plans the sync of each row. Values are only parsed if there are rules or declared encodings. */
async function* planRows(
  found: FoundList,
  rules: ComparisonRules & RuleOptions,
  rows: readonly DifferenceRow[],
) {
  const hasRules = rules.ignore.length + rules.substitute.length > 0 || hasDeclarations(rules.sides);
  const noRules = compareRules([], [], rules);
  for await (const [row, outcome] of parseEach('sync', rules, rows, (one) =>
    hasRules ? sidesAt(found, one) : null,
  )) {
    const sides = outcome === null ? sidesAt(found, row) : null;
    if (sides !== null) yield { row, syncPlan: planZnodeSync(sides.left, sides.right, sides.parts, noRules) };
    else yield { row, syncPlan: outcome !== null && 'value' in outcome ? outcome.value : null };
  }
}

/** Adds what the rules did to a value, so that the plan can show it. */
function withNotes(item: NewItem, { substitutions = [], misread }: ZnodeSyncPlan): NewItem {
  if (item.op !== 'create' && item.op !== 'set') return item;
  const notes = {
    ...(substitutions.length > 0 && { substitutions }),
    ...(misread && { misread }),
  };
  return { ...item, args: { ...item.args, ...notes } };
}

/** A new znode without an ACL is harmless if it comes from a file of settings. On a side with ACLs, it may be a secret. */
function withSourceAcl(line: PlannedLine, row: DifferenceRow, run: Comparison): PlannedLine {
  if (line.op !== 'create' || line.acl !== undefined || !run.side('left').state.hasAcls) return line;
  return run.pairs.found.pair(row).left?.isImplied ? line : { ...line, acl: unknownAcl };
}

/** Records where a value comes from, so that the masks of its source apply to the plan too. */
function withOrigin(item: NewItem, row: DifferenceRow, run: Comparison): NewItem {
  const { masks, state } = run.side('left');
  if (masks === null || !item.data?.length) return item;
  const isMasked = row.isMasked && run.pairs.found.pair(row).left?.isMasked;
  const path = absolutePath(rootOf(state), row.path);
  const syncedFrom = { cluster: masks.cluster.id, path, ...(isMasked && { isMasked }) };
  return { ...item, args: { ...item.args, syncedFrom } };
}

/** The target may only lack its declaration. A masked value counts whatever it holds, so that the count reveals nothing. */
function noteConversion(
  plan: PlanBuilder,
  row: DifferenceRow,
  { lines }: ZnodeSyncPlan,
  { left, right }: PairEncodings,
): void {
  const data = lines[0]?.data;
  if (left === right || right !== 'utf-8' || !data) return;
  if (row.isMasked || (!isAscii(data) && isUtf8(data)))
    plan.facts.convertedToUtf8 = (plan.facts.convertedToUtf8 ?? 0) + 1;
}

/** Yields the rows of a list page by page. Deletions are in reverse order, so that children come first. */
async function* rowsOf(found: FoundList, is: ComparisonList): AsyncGenerator<DifferenceRow[]> {
  const isBackwards = is === 'right';
  for (let after = isBackwards ? Number.MAX_SAFE_INTEGER : 0; ;) {
    const rows = await found.page({ is, after, limit: pageItems }, isBackwards);
    yield rows;
    if (rows.length < pageItems) return;
    after = rows.at(-1)!.seq;
  }
}

async function planSync(cluster: ClusterSettings, request: SyncRequest, plan: PlanBuilder): Promise<void> {
  const run = requireTarget(cluster, request);
  const { certainty } = run.side('left').state;
  if (certainty !== undefined) plan.addDoubts(certainty.reasons);
  const wanted = new SelectedDifferences(request, run.pairs.found);
  const isRestore = restoresItself(run);
  const rules = {
    ...run.valueRules,
    isRestore,
    keyValueFormat: request.keyValueFormat ?? run.view.rules.keyValueFormat,
    skipDoubtful: request.skipDoubtful,
  };
  plan.access = new AccessCheck({
    ...request,
    includeAcls: rules.includeAcls && request.keepAcls !== true,
    origin: isRestore ? 'backup' : 'elsewhere',
    relatives: () => comparedRelatives(run.pairs, request.path, plan),
  });
  plan.keptCounters = request.counters ?? (isRestore ? 'all' : copiedCounters);
  const { found } = run.pairs;
  const encodingsAt = pairEncodingsOf(rules.sides);
  const target = await ConditionalItems.of(cluster.id, plan);
  const counters = new SyncCounters(run.side('left'), request.path, plan);
  const add = async (items: readonly NewItem[]): Promise<void> => target.add(await counters.addTo(items));
  const slice = new TimeSlice();
  const { parents } = await plan.checksOf(cluster.id);
  const withoutAcl = (row: DifferenceRow): DifferenceRow =>
    request.keepAcls === true ? { ...row, in: row.in.filter((part) => part !== 'acl') } : row;
  for await (const rows of rowsOf(found, 'different')) {
    await slice.yieldIfDue();
    if (plan.cancelled()) return;
    const withAcls = rows.filter((one) => one.in.includes('acl') && wanted.has(one));
    if (request.keepAcls === true)
      for (const { path } of withAcls) plan.noteKeptAcl(absolutePath(request.path, path));
    else
      for await (const { syncPlan } of planRows(found, rules, withAcls))
        for (const line of syncPlan?.lines ?? []) parents.expectAcl(itemOf(cluster, request.path, line));
  }
  for (const is of ['left', 'different', 'right'] as const) {
    for await (const rows of rowsOf(found, is)) {
      await slice.yieldIfDue();
      if (plan.cancelled()) return;
      let page = { items: [] as NewItem[], substitutions: 0, bytes: 0 };
      for await (const { row, syncPlan } of planRows(
        found,
        rules,
        rows.filter((one) => wanted.has(one)).map(withoutAcl),
      )) {
        if (plan.cancelled()) return;
        plan.facts.read += 1;
        if (row.isBelowIgnored) {
          plan.skip(absolutePath(request.path, row.path), 'noParent');
          continue;
        }
        const skipReason = syncPlan === null ? 'parserLimit' : syncPlan.stays;
        if (skipReason !== null)
          plan.skip(
            absolutePath(request.path, row.path),
            skipReason,
            row.isMasked ? undefined : syncPlan?.lack,
          );
        if (syncPlan === null) continue;
        noteConversion(plan, row, syncPlan, encodingsAt(row.path));
        const oldData = syncPlan.lines[0]?.op === 'set' ? sidesAt(found, row).right?.data : undefined;
        page.items.push(
          ...syncPlan.lines.map((line) => ({
            ...withOrigin(
              withNotes(itemOf(cluster, request.path, withSourceAcl(line, row, run)), syncPlan),
              row,
              run,
            ),
            oldData,
          })),
        );
        page.substitutions += syncPlan.substitutions?.length ?? 0;
        page.bytes += (syncPlan.lines[0]?.data?.byteLength ?? 0) + (oldData?.byteLength ?? 0);
        if (page.substitutions < pageSubstitutions && page.bytes < pageBytes) continue;
        await add(page.items);
        page = { items: [], substitutions: 0, bytes: 0 };
      }
      await add(page.items);
    }
    if (is === 'left') await counters.noteNumbered(run.pairs);
  }
}

export const syncPlanner: Planner<SyncRequest> = {
  needs: ({ id }, { path }) => [{ cluster: id, paths: [path], permissions: ['jobs'] }],
  check: async (cluster, request) => void requireTarget(cluster, request),
  roots: ({ path }) => [path],
  plan: planSync,
};
