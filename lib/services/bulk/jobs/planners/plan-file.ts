import 'server-only';
import { ApiError } from '@/lib/api/errors';
import { jobKindOf } from '@/lib/api/job-kinds';
import { BackupError } from '@/lib/data/backup/error';
import { counterLineText, planEndLine, planHeadLine, planLineText } from '@/lib/data/compare/plan-file';
import type { ClusterSettings } from '@/lib/config/settings';
import { importError } from '@/lib/data/imports/imported';
import { absolutePath, isWithin, relativePath } from '@/lib/protocol/path';
import { quotaRoot } from '@/lib/protocol/quota';
import { setAuditPaths } from '@/lib/services/core/audit/context';
import { requirePath } from '@/lib/services/core/clusters/views';
import { TimeSlice } from '@/lib/data/subtree/time-slice';
import type { ImportFile } from '../../transfer/stage';
import { Revealed } from '@/lib/services/core/redaction/revealed';
import { JobGate } from '../lifecycle/job-gate';
import type { JobItem, NewItem } from '../items/item';
import type { JobRecord } from '../store/job-store';
import { itemOf } from './plan-sync';
import { parseFile } from '@/lib/services/core/parser-pool/parse';
import { fileHead } from '../../transfer/uploads';
import type { PlanBuilder } from '../planning/plan';
import { ConditionalItems } from '../planning/conditional-items';
import { findJob, jobs } from '../lifecycle/registry';

/** Plan files: a plan can be saved before it runs, reviewed, and loaded again. */

const pageItems = 500;

export const isPlanFile = async (file: ImportFile): Promise<boolean> => (await fileHead(file)).plan !== null;

/** Plans the changes in the file against the versions that it lists. Outdated ones are skipped with a reason. */
export async function planSaved(
  cluster: ClusterSettings,
  { file, path }: { readonly file: ImportFile; readonly path: string },
  plan: PlanBuilder,
): Promise<void> {
  const certainty = (await fileHead(file)).plan?.certainty;
  if (certainty !== undefined) plan.addDoubts(certainty.reasons);
  const target = await ConditionalItems.of(cluster.id, plan);
  let items: NewItem[] = [];
  const flush = async (): Promise<void> => {
    plan.facts.read += items.length;
    await target.add(items);
    items = [];
  };
  try {
    for await (const lines of parseFile('planLines', file))
      for (const line of lines) {
        if (line.op === 'counter') {
          const at = absolutePath(path, line.path);
          requirePath(at);
          plan.parents.noteCounter(cluster.id, at, line.next);
          continue;
        }
        const item = itemOf(cluster, path, line);
        requirePath(item.path);
        items.push(item);
        if (items.length >= pageItems) await flush();
        if (plan.cancelled()) return;
      }
    await flush();
  } catch (error) {
    throw error instanceof BackupError ? importError(error.message, error.line) : error;
  }
}

function lineOf({ op, path, args, data }: JobItem, root: string): string {
  const { acl, version, aversion, czxid, kind } = args;
  return planLineText({
    op,
    path: relativePath(root, path),
    ...(data !== undefined && { data }),
    ...(acl !== undefined && { acl }),
    ...(version !== undefined && { version }),
    ...(aversion !== undefined && { aversion }),
    ...(czxid !== undefined && { czxid }),
    ...(kind?.kind === 'ttl' && { ttlMs: kind.ttlMs }),
    ...(kind?.kind === 'container' && { container: true as const }),
  });
}

/** A file with missing values would not match the plan, so the caller must be able to see all of them. */
async function requireShownItems(job: JobRecord, revealed: Revealed): Promise<void> {
  const gate = new JobGate(job, { reveals: 'all', onRevealed: revealed.add });
  const slice = new TimeSlice();
  for (const item of jobs().store.items.all(job.id)) {
    await slice.yieldIfDue();
    const { path } = item;
    if (isWithin(path, quotaRoot))
      throw new ApiError(
        'BAD_REQUEST',
        'The plan cannot be saved, because it changes quotas, which a plan file cannot hold. Run the plan, or restore the backup with zkData.',
      );
    const refusal = await gate.refusal(item);
    if (refusal === null) continue;
    gate.requirePermissions(item, refusal);
    throw new ApiError(
      'NO_AUTH',
      `The plan cannot be saved, because the ACL of ${path} hides its value or its digests from the console. You can still run the plan.`,
      { path },
    );
  }
}

export async function planText(cluster: ClusterSettings, id: string): Promise<Iterable<string>> {
  const job = findJob(cluster, id);
  if (job.state !== 'planned' && job.state !== 'waiting')
    throw new ApiError('BAD_REQUEST', 'Only a plan that has not run can be saved.');
  if (jobKindOf(job.kind).source !== null || job.facts.pairs !== undefined)
    throw new ApiError('BAD_REQUEST', 'A copy reads its values when it runs, so its plan cannot be saved.');
  setAuditPaths([job.path]);
  const revealed = new Revealed();
  await requireShownItems(job, revealed);
  function* text(): Generator<string> {
    revealed.note();
    const { certainty } = job.facts;
    const head = { cluster: cluster.id, root: job.path, at: new Date(job.at).toISOString() };
    yield planHeadLine(certainty?.level === 'approximate' ? { ...head, certainty } : head);
    // Loading derives the other steps again: final ACLs, and the counter of a parent above the root.
    for (const { op, path, args } of jobs().store.items.pendingSteps(job.id))
      if (op === 'counter' && isWithin(path, job.path))
        yield counterLineText(relativePath(job.path, path), args.next ?? 1);
    for (const item of jobs().store.items.all(job.id)) yield lineOf(item, job.path);
    yield planEndLine;
  }
  return text();
}
