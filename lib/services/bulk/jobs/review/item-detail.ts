import 'server-only';
import { ApiError } from '@/lib/api/errors';
import type { NodeImage } from '@/lib/api/changes';
import type { JobItemResponse } from '@/lib/api/jobs';
import { valueBytesEager } from '@/lib/api/znodes';
import type { ClusterSettings } from '@/lib/config/settings';
import { withApiErrors } from '@/lib/services/core/clusters/failures';
import { encodingAt } from '@/lib/services/core/clusters/encodings';
import { findCluster } from '@/lib/services/core/clusters/find';
import { clusterSession } from '@/lib/services/core/clusters/sessions';
import { imageOf, readParts } from '@/lib/services/core/journal/image';
import { journal } from '@/lib/services/core/journal/journal';
import { afterOf, beforeOf, checkItem, prepareItem, type ItemFailure } from '../items/apply';
import type { JobItem } from '../items/item';
import { configured } from '../checks/value-sources';
import { JobGate } from '../lifecycle/job-gate';
import { findJob, jobs } from '../lifecycle/registry';
import { takesCurrentValue } from '../running/live-sources';

/** Returns a job item with the znode before and after it: a preview if it is pending, otherwise from the journal. */
export async function readItem(cluster: ClusterSettings, id: string, seq: number): Promise<JobItemResponse> {
  const job = findJob(cluster, id);
  const { items } = jobs().store;
  const gate = new JobGate(job);
  const item = Number.isSafeInteger(seq) ? items.get(job.id, seq) : null;
  const [row] = items.page(job.id, { after: seq - 1, limit: 1 });
  // A step changes no value, and the create of its znode shows the final ACL.
  if (item === null && row?.seq === seq)
    return { item: row, isKnown: true, before: null, after: null, fault: null };
  if (item === null || row === undefined)
    throw new ApiError('UNKNOWN_JOB', `The job has no item ${seq}.`, { id, seq });
  // The cluster of a finished item may have been removed since.
  const target = configured(item.cluster);
  const encoding = target && encodingAt(target, item.path);
  if (row.state !== 'pending') {
    const kept = journal().findItem(job.id, item);
    const isKnown = kept !== null && (kept.before !== null || kept.after !== null);
    const [before, after] = await gated(gate, item, kept?.before ?? null, kept?.after ?? null);
    return { item: row, isKnown, before, after, encoding, fault: null, ...substitutionsIn(after, item) };
  }
  const session = clusterSession(findCluster(item.cluster));
  const preview = await withApiErrors(session, item.path, () =>
    previewItem(item, takesCurrentValue(job, item)),
  );
  const [before, after] = await gated(gate, item, preview.before, preview.after);
  return {
    item: row,
    isKnown: true,
    before,
    after,
    encoding,
    fault: preview.fault,
    ...substitutionsIn(after, item),
  };
}

interface Preview {
  readonly before: NodeImage | null;
  readonly after: NodeImage | null;
  /** Why the item would fail now. */
  readonly fault: ItemFailure | null;
}

/** Returns what the item would change now, without writing. */
async function previewItem(item: JobItem, isLive: boolean): Promise<Preview> {
  const read = ({ cluster, path }: Pick<JobItem, 'cluster' | 'path'>) =>
    readParts(clusterSession(findCluster(cluster)).use(), path);
  const { source } = item.args;
  const [now, from] = await Promise.all([read(item), source === undefined ? null : read(source)]);
  const one = prepareItem(item, now, from, isLive);
  if ('code' in one) return { before: now === null ? null : imageOf(now), after: null, fault: one };
  const verdict = checkItem(one);
  const fault = typeof verdict === 'string' ? null : verdict;
  return { before: beforeOf(one), after: afterOf(one, null), fault };
}

/** Substitutions quote the value, so they are hidden with it. */
function substitutionsIn(after: NodeImage | null, { args }: JobItem): Pick<JobItemResponse, 'substitutions'> {
  const isShown = after !== null && after.data !== null;
  return isShown && args.substitutions !== undefined ? { substitutions: [...args.substitutions] } : {};
}

type Images = [NodeImage | null, NodeImage | null];

async function gated(gate: JobGate, item: JobItem, ...[before, after]: Images): Promise<Images> {
  return [
    omitLarge(await gate.image(item, before, 'before')),
    omitLarge(await gate.image(item, after, 'after')),
  ];
}

/** Omits a value that is too large to be compared on the page. */
function omitLarge(image: NodeImage | null): NodeImage | null {
  if (image === null || image.data === null || image.dataLength <= valueBytesEager) return image;
  return { ...image, data: null, dataOmitted: 'tooLarge' };
}
