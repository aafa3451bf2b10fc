import 'server-only';
import { ApiError } from '@/lib/api/errors';
import type { JobRequestOf } from '@/lib/api/jobs';
import type { ClusterSettings } from '@/lib/config/settings';
import { parseZxid } from '@/lib/protocol/zxid';
import type { History } from '@/lib/data/history/joined-history';
import { matches, type HistoryQuery, type ReadChange } from '@/lib/data/history/reader';
import { completenessOf } from '@/lib/services/history/changes/completeness';
import { Rewind } from '@/lib/services/history/changes/rewind';
import { clusterSession } from '@/lib/services/core/clusters/sessions';
import { recordedHistoryOf } from '@/lib/services/core/journal/recorded-history';
import { TimeSlice } from '@/lib/data/subtree/time-slice';
import { Coverage } from '@/lib/services/history/recorder/coverage';
import {
  waitForRecorder,
  requireRecorderInSync,
  historyAt,
  requirePointInTime,
} from '@/lib/services/history/recorder/time-range';
import { historyQuery } from '@/lib/services/history/recorder/recorded-rows';
import { idAfter } from '@/lib/services/history/recorder/transactions';
import type { PlanBuilder } from '../planning/plan';

/** Finds the recorded changes to undo, and records in the plan why the history may be incomplete. */

export type UndoRequest = JobRequestOf<'undoChanges'>;

/** The maximum number of znodes in a plan. Each takes about 300 bytes of memory during planning. */
const undoneMax = 300_000;

/** Whether the request covers all changes since a point in time, by any client. */
export const isPointInTimeRestore = ({ from, to, session, client, zxid, kinds }: UndoRequest): boolean =>
  from !== undefined && [to, session, client, zxid, kinds].every((one) => one === undefined);

function chosenBy({ zxid, session, client, kinds }: UndoRequest) {
  if (zxid !== undefined) return { chosenBy: 'transaction' } as const;
  if (session !== undefined || client !== undefined) return { chosenBy: 'session' } as const;
  return kinds === undefined ? {} : ({ chosenBy: 'kind' } as const);
}

/** Yields changes newest first, until the plan is cancelled or they are older than `zxid`. */
async function* changesOf(
  history: History,
  query: HistoryQuery,
  {
    zxid,
    rewind,
    plan,
  }: { readonly zxid: bigint | null; readonly rewind: Rewind; readonly plan: PlanBuilder },
): AsyncGenerator<ReadChange[]> {
  const slice = new TimeSlice();
  for (const batch of history.find(query)) {
    await slice.yieldIfDue();
    if (plan.cancelled()) return;
    rewind.isDamaged ||= batch.isDamaged;
    yield batch.filter(({ kind }) => kind !== 'gap');
    const isOlder = (change: ReadChange): boolean => change.sinceMs === null && change.zxid < zxid!;
    if (zxid !== null && batch.some(isOlder)) return;
  }
}

async function noteDoubts(
  cluster: ClusterSettings,
  request: UndoRequest,
  query: HistoryQuery,
  plan: PlanBuilder,
) {
  await clusterSession(cluster).use().sync('/');
  const checked = { below: request.path };
  if (isPointInTimeRestore(request)) await requireRecorderInSync(cluster, request.from!, checked);
  else if (request.zxid === undefined && !(await waitForRecorder(cluster, checked)))
    plan.addDoubts(['behind']);
  if (request.client !== undefined) plan.addDoubts(['addresses']);
  if (request.zxid !== undefined) return plan.addDoubts([]);
  const { doubts, areGapsSummed } = await completenessOf(cluster, query);
  // If the first two matter, the affected znode has its own doubt.
  const harmless = ['thinned', request.to === undefined && 'clocks', areGapsSummed && 'gap'];
  plan.addDoubts([...doubts].filter((doubt) => !harmless.includes(doubt)));
}

export async function chosenChanges(
  cluster: ClusterSettings,
  request: UndoRequest,
  plan: PlanBuilder,
): Promise<Rewind> {
  const query = historyQuery(cluster, { ...request, below: true });
  const past = request.from === undefined ? null : historyAt(cluster, request.from);
  await noteDoubts(cluster, request, query, plan);
  const history = isPointInTimeRestore(request) ? past! : recordedHistoryOf(cluster);
  const coverage = Coverage.of(past ?? history);
  const settledZxid = history.position ?? 0n;
  const rewind = new Rewind({ coverage, fromMs: request.from ?? null, settledZxid, ...chosenBy(request) });
  const zxid = request.zxid === undefined ? null : (parseZxid(request.zxid) ?? 0n);
  const before = zxid === null ? {} : { before: idAfter(history, zxid) };
  const parts = { zxid, rewind, plan };
  let firstDeleteMs = Infinity;
  for await (const batch of changesOf(history, { ...query, ...before, fromMs: rewind.readsFromMs }, parts)) {
    for (const change of batch) {
      if (zxid !== null && change.zxid !== zxid) continue;
      // Other parts of the transaction may have been recorded without its zxid.
      if (zxid !== null && coverage.isWatchedAt(change.atMs)) plan.addDoubts(['watch']);
      else if (zxid !== null && change.sinceMs !== null) plan.addDoubts(['gap']);
      if (change.after === null) firstDeleteMs = Math.min(firstDeleteMs, change.atMs);
      plan.facts.read += 1;
      rewind.takeAway(change);
    }
    if (rewind.size > undoneMax)
      throw new ApiError(
        'TOO_MANY',
        `These changes affect more than ${undoneMax} znodes; choose a deeper path or a shorter time range.`,
      );
  }
  if (isPointInTimeRestore(request)) await requirePointInTime(cluster, request.from!, past!);
  else if (firstDeleteMs < Infinity) {
    const deletes = {
      path: query.path!,
      scope: 'below',
      kinds: ['delete', 'sessionEnd'],
      fromMs: firstDeleteMs,
    } as const;
    for await (const batch of changesOf(history, deletes, parts))
      for (const change of batch)
        if (!matches(query, change) || (zxid !== null && change.zxid !== zxid)) rewind.deletedByOther(change);
  }
  if (rewind.isDamaged) plan.addDoubts(['damaged']);
  return rewind;
}
