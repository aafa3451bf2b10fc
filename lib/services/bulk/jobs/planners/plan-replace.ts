import 'server-only';
import type { JobRequestOf } from '@/lib/api/jobs';
import type { ClusterSettings } from '@/lib/config/settings';
import { topmost } from '@/lib/data/subtree/roots';
import type { WalkedZnode } from '@/lib/data/subtree/walk';
import type { Stat } from '@/lib/protocol/data';
import { isEphemeral } from '@/lib/protocol/owners';
import { requestLimit } from '@/lib/services/core/clusters/request-limit';
import { requirePath } from '@/lib/services/core/clusters/views';
import { isRecreated } from '@/lib/services/core/journal/recreated';
import { parseEach } from '@/lib/services/core/parser-pool/parse';
import { ValueGate } from '@/lib/services/core/redaction/gate';
import { valueFormatsOf } from '@/lib/services/tree/browse/value-formats';
import { requireValidPattern } from '@/lib/services/tree/search/batch-matcher';
import { zxidsOf, type PlanBuilder } from '../planning/plan';
import type { Planner } from '../planning/planner';
import { isSystem } from '../planning/request-checks';

/** Plans to replace the matches of a search, in values that are still as the user previewed them. */

type ReplaceRequest = JobRequestOf<'replaceText'>;
type PreviewedZnode = WalkedZnode & { readonly stat: Stat; readonly data: Buffer };

/** A write also carries headers and a version, and a member adds to it for the transaction. */
const overheadBytes = 128;

async function* previewedZnodes(
  cluster: ClusterSettings,
  { znodes }: ReplaceRequest,
  plan: PlanBuilder,
): AsyncGenerator<PreviewedZnode> {
  const unread = new Map(znodes.map((znode) => [znode.path, znode]));
  const gate = new ValueGate(cluster);
  const options = { data: true, acl: true, depth: 0, isMasked: gate.hides };
  for await (const nodes of (await plan.treeOf(cluster)).walk([...unread.keys()], options)) {
    for (const node of nodes) {
      const { path, stat, data } = node;
      const seen = unread.get(path)!;
      unread.delete(path);
      plan.facts.read += 1;
      if (isSystem(cluster, path)) plan.skip(path, 'system');
      else if (await gate.isMasked(path)) plan.skip(path, 'notCompared');
      else if (stat === null || !node.readable) plan.skip(path, 'unreadable');
      else if (stat.version !== seen.version || isRecreated(seen.czxid, stat)) plan.skip(path, 'changed');
      else if (isEphemeral(stat.ephemeralOwner)) plan.skip(path, 'ephemeral');
      else if (data === null) plan.facts.unchanged += 1;
      else yield { ...node, stat, data };
    }
    if (plan.cancelled()) return;
  }
  for (const path of unread.keys()) plan.skip(path, 'gone');
}

async function planReplace(
  cluster: ClusterSettings,
  request: ReplaceRequest,
  plan: PlanBuilder,
): Promise<void> {
  const { znodes, ...wanted } = request;
  plan.facts.expected = znodes.length;
  const { set, formatAt } = await valueFormatsOf(cluster);
  const { bytes: requestBytes } = await requestLimit(cluster);
  const inputOf = ({ path, data }: PreviewedZnode) => ({
    path,
    data,
    ...formatAt(path),
    bytesMax: requestBytes - overheadBytes - Buffer.byteLength(cluster.chroot + path),
  });
  const previewed = previewedZnodes(cluster, request, plan);
  for await (const [node, outcome] of parseEach('replace', { wanted, set }, previewed, inputOf)) {
    if (plan.cancelled()) return;
    const { path, stat } = node;
    if (outcome === null || !('value' in outcome)) plan.skip(path, 'parserLimit');
    else if ('skipped' in outcome.value) plan.skip(path, outcome.value.skipped, outcome.value.lack);
    else if (node.data.equals(outcome.value.data)) plan.facts.unchanged += 1;
    else {
      const { data, misread, isEscaped } = outcome.value;
      const args = { version: stat.version, czxid: zxidsOf(stat).czxid, ...(misread && { misread }) };
      await plan.add({ cluster: cluster.id, op: 'set', path, args, data, oldData: node.data }, node);
      plan.facts.bytes += data.length;
      if (isEscaped) plan.facts.escapedCount = (plan.facts.escapedCount ?? 0) + 1;
    }
  }
}

const rootsOf = ({ znodes }: ReplaceRequest): string[] => topmost(znodes.map(({ path }) => path));

export const replacePlanner: Planner<ReplaceRequest> = {
  needs: ({ id }, request) => [{ cluster: id, paths: rootsOf(request), permissions: ['read', 'jobs'] }],
  async check(_cluster, request) {
    for (const { path } of request.znodes) requirePath(path);
    requireValidPattern(request);
  },
  roots: rootsOf,
  plan: planReplace,
};
