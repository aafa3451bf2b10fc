import 'server-only';
import { createHash } from 'node:crypto';
import type { Advice } from '@/lib/api/advice';
import { groupChanges, type SingleChange } from '@/lib/api/advice-rules';
import type { NodeImage } from '@/lib/api/changes';
import { readZnodes } from '@/lib/data/subtree/read-znodes';
import { valuePreview } from '@/lib/data/formats/change-preview';
import { aclOf } from '@/lib/protocol/acl';
import { encodingsOf } from '@/lib/services/core/clusters/encodings';
import { findCluster } from '@/lib/services/core/clusters/find';
import { imageOf, partsOf } from '@/lib/services/core/journal/image';
import { parseEach } from '@/lib/services/core/parser-pool/parse';
import { withTree } from '@/lib/services/core/trees/source';
import { largeReadBytes, type JobItem } from '../items/item';
import { JobGate } from '../lifecycle/job-gate';
import type { JobRecord } from '../store/job-store';
import { jobs } from '../lifecycle/registry';

/** Groups the first changes of a plan as old → new, and locates the syntax errors in their values. */

const itemsMax = 1_000;
const bytesMax = 4 * 1_048_576;
/** More deletes than this are listed without their values. */
const valuesShownMax = 3;

/** Each operation has its own limit, so that many creates do not hide an update. */
async function firstItems({ id, facts: { ops } }: JobRecord): Promise<JobItem[]> {
  const { items } = jobs().store;
  const found: JobItem[] = [];
  for (const op of ['set', 'create', 'acl', 'delete'] as const) {
    let bytes = 0;
    for (const { seq, state } of ops[op] === 0 ? [] : await items.pageOf(id, op, { limit: itemsMax })) {
      const item = state === 'pending' && bytes < bytesMax ? items.get(id, seq) : null;
      if (item === null) continue;
      found.push(item);
      if (op !== 'delete' || ops.delete <= valuesShownMax)
        bytes += (item.data?.length ?? 0) + (item.args.reads ?? largeReadBytes);
    }
  }
  return found;
}

/** Returns the znodes before and after, as far as the caller may see them. */
async function* imagesOf(job: JobRecord, items: readonly JobItem[], signal: AbortSignal) {
  const isRead = ({ op }: JobItem): boolean =>
    op !== 'create' && (op !== 'delete' || job.facts.ops.delete <= valuesShownMax);
  const paths = items.filter(isRead).map(({ path }) => path);
  const wants = { acl: true, data: items.some(({ op }) => op !== 'acl') };
  const nodes =
    paths.length === 0
      ? []
      : await withTree(
          findCluster(job.cluster),
          () => signal.aborted,
          (tree) => readZnodes(tree, paths, wants),
        );
  const gate = new JobGate(job);
  for (const item of items) {
    const node = isRead(item) ? nodes.shift() : null;
    const acl = item.args.acl ? aclOf(item.args.acl) : (node?.acl ?? null);
    const after = item.op === 'delete' ? null : imageOf({ stat: null, data: item.data ?? null, acl });
    yield {
      item,
      before: await gate.image(item, node ? imageOf(partsOf(node)) : null, 'before'),
      after: await gate.image(item, after, 'after'),
    };
  }
}

const isShown = (image: NodeImage | null): image is NodeImage => image?.dataOmitted === null;
const bytesOf = ({ data }: NodeImage): Buffer | null => (data === null ? null : Buffer.from(data, 'base64'));
const hashOf = (text: string): string => createHash('sha256').update(text).digest('base64');

export async function summarizePlan(
  job: JobRecord,
  signal: AbortSignal,
): Promise<Pick<Advice, 'groups' | 'syntax' | 'unchecked'>> {
  const { ops, copy, pairs, aclChange, brokenFormats, uncheckedValues } = job.facts;
  // A copy keeps its values, and a grant has its own groups.
  if (copy ?? pairs ?? aclChange) return { groups: [], syntax: [], unchecked: 0 };
  const changes: SingleChange[] = [];
  const syntax = new Map<string, Advice['syntax'][number]['problem']>(
    brokenFormats?.listed.map(({ path }) => [path, null]),
  );
  const items = await firstItems(job);
  // Planning has checked the rest, except in earlier releases.
  let unchecked =
    uncheckedValues === undefined
      ? ops.create + ops.set
      : items.filter(({ op }) => op === 'create' || op === 'set').length;
  const encodingAt = encodingsOf(findCluster(job.cluster));
  const parsed = parseEach('review', null, imagesOf(job, items, signal), ({ item, before, after }) =>
    item.op !== 'acl' && isShown(after)
      ? {
          path: item.path,
          encoding: encodingAt(item.path),
          before: isShown(before) ? bytesOf(before) : undefined,
          after: bytesOf(after),
        }
      : null,
  );
  for await (const [{ item, before, after }, outcome] of parsed) {
    const { op, path } = item;
    const change: SingleChange = { op, paths: [path] };
    changes.push(change);
    if (op === 'acl' && before?.acl && after?.acl) change.acl = { before: before.acl, after: after.acl };
    if (op === 'delete' && isShown(before) && before.dataLength > 0) {
      change.value = {
        changes: [valuePreview(bytesOf(before), undefined, encodingAt(path))],
        more: 0,
        isPartial: false,
      };
      change.fingerprint = hashOf(before.data ?? '');
    }
    if (outcome === null || !('value' in outcome)) continue;
    const { value, problem } = outcome.value;
    unchecked -= 1;
    if (op === 'set' ? isShown(before) : after!.dataLength > 0) {
      const { signature = `${before?.data} ${after!.data}`, ...summary } = value;
      change.value = summary;
      change.fingerprint = hashOf(signature);
    }
    if (problem !== null) syntax.set(path, problem);
  }
  return {
    groups: groupChanges(changes),
    syntax: [...syntax].map(([path, problem]) => ({ path, problem })),
    unchecked: Math.max(unchecked, uncheckedValues ?? 0),
  };
}
