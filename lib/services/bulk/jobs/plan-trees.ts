import 'server-only';
import type { AclEntry } from '@/lib/api/common';
import type { ClusterSettings } from '@/lib/config/settings';
import { aclOf, aclView, hiddenDigest } from '@/lib/protocol/acl';
import type { Acl } from '@/lib/protocol/data';
import { isEphemeral, nodeKindOf } from '@/lib/protocol/owners';
import type { WalkPosition, WalkedZnode } from '@/lib/data/subtree/walk';
import { identitiesOf } from '@/lib/services/core/acls/identities';
import { permissionsLostUnder, aclMayGrant } from '@/lib/services/core/acls/lockout';
import { ValueGate } from '@/lib/services/core/redaction/gate';
import { PlannedAcls } from '@/lib/services/core/acls/planned-acls';
import { clusterSession } from '@/lib/services/core/clusters/sessions';
import { aclHash } from '@/lib/services/core/journal/image';
import { isRecreated, recreatedError } from '@/lib/services/core/journal/recreated';
import { aclLoss } from './losses';
import { NewKinds } from './new-kinds';
import { zxidsOf, type PlanBuilder } from './plan';
import { TreeDeletes } from './tree-deletes';

/** Plans subtree operations: delete, set ACL, copy and move. Znodes are streamed, not held in memory. */

export async function planDelete(
  cluster: ClusterSettings,
  roots: readonly string[],
  plan: PlanBuilder,
  rootCzxid?: string,
): Promise<void> {
  const deletes = new TreeDeletes(cluster, await PlannedAcls.of(cluster, await plan.treeOf(cluster)), plan);
  await plan.visit(cluster, roots, { acl: true }, (node) => {
    plan.facts.read += 1;
    if (node.path === roots[0] && isRecreated(rootCzxid, node.stat)) throw recreatedError(node.path);
    return deletes.addOrKeep(node);
  });
}

export async function planAcl(
  cluster: ClusterSettings,
  roots: readonly string[],
  acl: readonly AclEntry[],
  plan: PlanBuilder,
): Promise<void> {
  const client = clusterSession(cluster).use();
  const identities = await identitiesOf(cluster, client);
  const wanted = aclHash(acl);
  plan.facts.lockout = permissionsLostUnder(aclOf(acl), identities);
  const skip = (path: string): boolean => {
    const isSystem = client.isSystem(path);
    if (isSystem) plan.skip(path, 'system');
    return isSystem;
  };
  await plan.visit(cluster, roots, { acl: true, skip }, ({ path, stat, acl: now, isTooWide }) => {
    plan.facts.read += 1;
    if (isTooWide === true) plan.skip(path, 'tooWide');
    else if (stat === null || now === null) plan.skip(path, 'unreadable');
    else if (aclHash(aclView(now)) === wanted) plan.facts.unchanged += 1;
    else {
      if (!aclMayGrant(now, 'ADMIN', identities)) plan.noteDenied(path);
      const args = { version: stat.aversion, acl, ...zxidsOf(stat) };
      plan.add({ cluster: cluster.id, op: 'acl', path, args });
      const loss = aclLoss(now);
      if (loss !== null) plan.noteLoss(path, loss);
    }
  });
}

export interface Copied {
  readonly from: string;
  readonly to: string;
}

export interface CopyPlan {
  readonly source: ClusterSettings;
  readonly target: ClusterSettings;
  /** The subtrees must not overlap. */
  readonly copies: readonly Copied[];
  readonly move: boolean;
}

interface Copy {
  readonly path: string;
  readonly acl: readonly Acl[];
}

export async function planCopy({ source, target, copies, move }: CopyPlan, plan: PlanBuilder): Promise<void> {
  const roots = new Map(copies.map(({ from, to }) => [from, to]));
  const targetTree = await plan.treeOf(target);
  await plan.quotas.loadQuotas(target, targetTree);
  const acls = await PlannedAcls.of(target, targetTree);
  const sourceAcls = await PlannedAcls.of(source, await plan.treeOf(source));
  const kinds = new NewKinds(target, plan);
  const deletes = move ? new TreeDeletes(source, sourceAcls, plan) : null;
  const gate = new ValueGate(source);
  const copied = new WeakMap<WalkPosition, Copy>();

  /** If a znode is skipped, records that in the plan and returns null. */
  const copyOf = async ({
    path,
    place,
    stat,
    readable,
    acl,
    isTooWide,
  }: WalkedZnode): Promise<Copy | null> => {
    const parent = place.parent === null ? null : (copied.get(place.parent) ?? null);
    if (isTooWide === true) plan.skip(path, 'tooWide');
    else if (stat === null || acl === null || !readable) plan.skip(path, 'unreadable');
    else if (isEphemeral(stat.ephemeralOwner)) plan.noteEphemeral(path, stat.ephemeralOwner);
    else if (place.parent !== null && parent === null) plan.skip(path, 'noParent');
    else if (hiddenDigest(acl) !== null) plan.skip(path, 'aclHidden');
    else if (!(await sourceAcls.mayRead(path, acl))) plan.skip(path, 'unreadable');
    else {
      const at = parent === null ? roots.get(path)! : parent.path + path.slice(path.lastIndexOf('/'));
      const isAllowed =
        parent === null ? await acls.parentAllows(at, 'CREATE') : acls.grants(parent.acl, 'CREATE');
      if (!isAllowed) plan.noteDenied(at);
      await gate.recognise(path);
      plan.facts.bytes += stat.dataLength;
      const args = {
        acl: aclView(acl),
        source: { cluster: source.id, path, ...zxidsOf(stat) },
        ...(await kinds.argsOf(nodeKindOf(stat.ephemeralOwner))),
      };
      plan.addFound({ cluster: target.id, op: 'create', path: at, args }, stat.dataLength);
      return { path: at, acl };
    }
    return null;
  };

  await plan.visit(source, [...roots.keys()], { acl: true }, async (node) => {
    plan.facts.read += 1;
    const copy = await copyOf(node);
    if (copy !== null) copied.set(node.place, copy);
    if (copy === null) deletes?.keep(node.place);
    else await deletes?.add(node);
  });
}
