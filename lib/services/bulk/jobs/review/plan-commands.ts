import 'server-only';
import type { CommandList } from '@/lib/api/commands';
import { finishOps } from '@/lib/api/jobs';
import { planCommandsMax } from '@/lib/api/limits';
import type { ClusterSettings } from '@/lib/config/settings';
import { aclOf, hiddenDigest } from '@/lib/protocol/acl';
import {
  aclCommands,
  bytesOf,
  createCommands,
  deleteCommands,
  joinCommandLists,
  setCommands,
  noCommandsBecause,
} from '@/lib/shell/changes';
import { needsTemporaryAcl } from '@/lib/services/core/acls/temporary-acl';
import { pacesOf } from '@/lib/services/core/clusters/paces';
import { readItem } from './item-detail';
import type { JobItem } from '../items/item';
import { plannerOf } from '../planners/planners';
import { findJob, jobs } from '../lifecycle/registry';

/** Converts a plan to zkCli commands. Values come from the view of each item, so hidden values stay hidden. */

async function commandsOf(cluster: ClusterSettings, job: string, item: JobItem): Promise<CommandList> {
  const { op, path, args } = item;
  if (item.cluster !== cluster.id) return noCommandsBecause('twoClusters');
  if (op === 'delete') return deleteCommands(path, args.version);
  await pacesOf(cluster).reads.wait(1);
  const { after } = await readItem(cluster, job, item.seq);
  if (after === null) return noCommandsBecause('outdated');
  const { data, dataOmitted, acl } = after;
  if (op !== 'acl' && dataOmitted !== null)
    return noCommandsBecause(dataOmitted === 'tooLarge' ? 'tooLarge' : 'hidden');
  if (op === 'set') return setCommands(path, bytesOf(data), args.version);
  if (acl === null || hiddenDigest(acl) !== null) return noCommandsBecause('hidden');
  if (op === 'acl') return aclCommands(path, acl, args.version);
  const { kind } = args;
  if (kind?.kind === 'ttl')
    return createCommands({ path, data, acl, mode: 'persistentWithTtl', ttlMs: kind.ttlMs });
  return createCommands({ path, data, acl, mode: kind?.kind ?? 'persistent' });
}

function mayRefuseChildren(job: string): boolean {
  return [...jobs().store.items.pendingSteps(job)].some(
    ({ args: { acl } }) => acl !== undefined && needsTemporaryAcl(aclOf(acl), { identities: [] }, false),
  );
}

export async function readPlanCommands(cluster: ClusterSettings, id: string): Promise<CommandList> {
  const { kind, path, facts, state } = findJob(cluster, id);
  if (state !== 'planned' && state !== 'waiting') return noCommandsBecause('outdated');
  const { store } = jobs();
  const { items } = store.counts(id);
  if (facts.roots === 1 && facts.leftCount === 0 && items > 1) {
    const [first] = store.items.all(id);
    const command = first && plannerOf(kind).subtreeCommand?.(path, first);
    if (command) return command;
  }
  const omittedSteps = finishOps.filter((op) => facts.ops[op] !== undefined);
  const changes = omittedSteps.reduce((count, op) => count - facts.ops[op]!, items);
  if (changes > planCommandsMax) return noCommandsBecause('tooMany');
  // zkCli would go on to delete the sources of the children that it could not create.
  if (omittedSteps.length > 0 && (changes === 0 || (facts.ops.delete > 0 && mayRefuseChildren(id))))
    return noCommandsBecause('finishSteps');
  const lists: CommandList[] = [];
  for (const item of store.items.all(id)) {
    const list = await commandsOf(cluster, id, item);
    if (list.why !== null) return list;
    lists.push(list);
  }
  return { ...joinCommandLists(lists), ...(omittedSteps.length > 0 && { omittedSteps }) };
}
