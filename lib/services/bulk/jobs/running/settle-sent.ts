import 'server-only';
import type { NodeImage } from '@/lib/api/changes';
import { roundTrip } from '@/lib/client/presence';
import { createdStat } from '@/lib/protocol/data';
import { parseZxid } from '@/lib/protocol/zxid';
import { lineageOf } from '@/lib/services/core/clusters/lineage';
import { withReconnectRetry } from '@/lib/services/core/clusters/walk';
import { afterOf, prepareItem, unsent, type AppliedItem, type ItemFailure } from '../items/apply';
import type { JobItem } from '../items/item';
import type { JobWriter } from './job-writer';
import { outcomesOf, type SentItem } from './outcomes';

/** Finds out what became of a job's changes whose reply was lost, and stores that. It writes nothing to the cluster. */

const unknownOutcome: ItemFailure = {
  code: 'OUTCOME_UNKNOWN',
  message: 'The reply to the transaction was lost, and another client has changed the znode since.',
};

/** Returns the znode as the change left it, so that an undo notices what other clients have done since. */
function imageAfter(
  item: JobItem,
  { data, now }: SentItem,
  createdZxid: bigint | undefined,
): NodeImage | null {
  const { op, args } = item;
  const czxid = op === 'create' ? createdZxid : (parseZxid(args.czxid ?? '') ?? now?.stat?.czxid);
  if (op === 'delete' || czxid === undefined) return null;
  const current = now?.stat?.czxid === czxid ? now : null;
  const next = ((args.version ?? 0) + 1) | 0;
  const initial = createdStat(czxid, data?.byteLength ?? 0);
  const stat =
    op === 'create'
      ? initial
      : { ...(current?.stat ?? initial), [op === 'set' ? 'version' : 'aversion']: next };
  const value = data !== undefined ? data : current?.stat?.version === 0 ? current.data : 'noAuth';
  return afterOf({ item, now: current, data: value }, stat);
}

/** The znodes of one transaction have the same czxid. Other clients may have replaced some of them. */
function commonCzxid(sent: readonly SentItem[]): bigint | undefined {
  const czxids = sent.flatMap(({ item, now }) => (item.op === 'create' ? (now?.stat?.czxid ?? []) : []));
  return czxids.length === 0 ? undefined : czxids.reduce((first, one) => (one < first ? one : first));
}

/** The outcome can stay unknown if another client has changed the znodes in the meantime. */
export async function settleSent(writer: JobWriter): Promise<void> {
  const { job, store, clusterOf, cancelled } = writer.context;
  const { seqs, isOneTransaction } = store.sentOf(job.id);
  const items = seqs.flatMap((seq) => store.items.get(job.id, seq) ?? []);
  if (items.length === 0) return;
  const cluster = clusterOf(items[0]!.cluster);
  const states = await withReconnectRetry(cluster, cancelled, async (client) => {
    // This member may lag behind the one that received the changes, or belong to a replaced cluster.
    await client.sync(items[0]!.path);
    await roundTrip(client);
    await lineageOf(cluster.id).requireSameSince(job.at, 'The plan');
    const paths = items.map(({ path }) => path);
    return writer.linkTo(cluster).reader.read(client, paths, items[0]!.op !== 'delete');
  });
  // The copies can be recognised without their values, for example if the source cluster is gone.
  const sources = await writer.readSources(items).catch(() => []);
  const sent = items.map((item, at): SentItem => {
    const prepared = prepareItem(item, null, sources[at] ?? null);
    return { item, now: states[at]!, data: 'code' in prepared ? undefined : prepared.data };
  });
  const createdZxid = isOneTransaction ? commonCzxid(sent) : undefined;
  const results = outcomesOf(sent, isOneTransaction).map((outcome, at): AppliedItem => {
    const item = items[at]!;
    const one = sent[at]!;
    if (outcome === 'notApplied') return unsent(item);
    if (outcome === 'unknown')
      return { item, how: 'unknown', fault: unknownOutcome, before: null, after: null };
    const after = imageAfter(item, one, createdZxid ?? one.now?.stat?.czxid);
    return { item, how: 'stood', wasSent: true, fault: null, before: null, after };
  });
  await writer.settle(results);
}
