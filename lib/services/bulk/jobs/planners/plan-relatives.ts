import 'server-only';
import type { ClusterSettings } from '@/lib/config/settings';
import { Relatives } from '@/lib/data/acls/relatives';
import { readZnodes } from '@/lib/data/subtree/read-znodes';
import { TimeSlice } from '@/lib/data/subtree/time-slice';
import { aclOf } from '@/lib/protocol/acl';
import { isKeeperError } from '@/lib/protocol/errors';
import { absolutePath, isDescendant, joinPath, parentPath } from '@/lib/protocol/path';
import { currentPermissions } from '@/lib/services/core/access/decide';
import type { ComparisonStore } from '../../compare/pairs';
import type { Staging } from '../../transfer/staging';
import type { RootPair } from '../items/pairs';
import type { PlanBuilder } from '../planning/plan';

/** Finds the znodes that the source and the target of a job both have. Their ACLs decide those of new znodes. */

export async function comparedRelatives(
  store: ComparisonStore,
  root: string,
  plan: PlanBuilder,
): Promise<Relatives> {
  const relatives = new Relatives('sorted');
  const slice = new TimeSlice();
  for (const batch of store.pairs()) {
    for (const { path, left, right } of batch) {
      if (left === null) continue;
      if (right === null) relatives.addNew(absolutePath(root, path));
      else relatives.addShared(absolutePath(root, path), left.acl, right.acl);
    }
    await slice.yieldIfDue();
    if (plan.cancelled()) break;
  }
  return relatives;
}

export async function stagedRelatives(
  staging: Staging,
  cluster: ClusterSettings,
  root: string,
  plan: PlanBuilder,
): Promise<Relatives> {
  const relatives = new Relatives('sorted');
  const tree = await plan.treeOf(cluster);
  let missing: string | null = null;
  for (const page of staging.pages()) {
    const nodes = page
      .map(({ path, acl }) => ({ path: absolutePath(root, path), acl }))
      .filter(({ path }) => missing === null || !isDescendant(path, missing));
    const paths = nodes.map(({ path }) => path);
    for (const [index, now] of (await readZnodes(tree, paths, { acl: true })).entries()) {
      const { path, acl } = nodes[index]!;
      if (now !== null) relatives.addShared(path, acl && aclOf(acl), now.acl);
      else if (missing === null || !isDescendant(path, missing)) relatives.addNew((missing = path));
    }
    if (plan.cancelled()) break;
  }
  return relatives;
}

interface CopyEnds {
  readonly source: ClusterSettings;
  readonly target: ClusterSettings;
  readonly roots: readonly RootPair[];
}

const siblingsAtOnce = 500;

async function childrenOf(cluster: ClusterSettings, path: string, plan: PlanBuilder): Promise<Set<string>> {
  const names = await (await plan.treeOf(cluster)).children(path).catch((error: unknown) => {
    if (isKeeperError(error, 'NOAUTH')) return null;
    throw error;
  });
  return new Set(names);
}

/** The parents of both ends correspond. Between clusters, so do their children with the same name. */
export async function copiedRelatives(
  { source, target, roots }: CopyEnds,
  plan: PlanBuilder,
): Promise<Relatives> {
  const relatives = new Relatives('parentsFirst');
  const parents = new Set(roots.map(({ from }) => parentPath(from)));
  // Znodes from several folders have no common family.
  if (parents.size > 1) return relatives;
  const from = parentPath(roots[0]!.from);
  const to = parentPath(roots[0]!.to);
  const mayRead = { source: currentPermissions(source.id).at, target: currentPermissions(target.id).at };
  const add = async (pairs: readonly RootPair[]): Promise<void> => {
    const shown = pairs.filter((one) => mayRead.source('read', one.from) && mayRead.target('read', one.to));
    const read = async (cluster: ClusterSettings, end: keyof RootPair) =>
      readZnodes(
        await plan.treeOf(cluster),
        shown.map((one) => one[end]),
        { acl: true },
      );
    const sources = await read(source, 'from');
    const targets = await read(target, 'to');
    for (const [index, pair] of shown.entries())
      if (targets[index]) relatives.addShared(pair.to, sources[index]?.acl ?? null, targets[index].acl);
  };
  await add([{ from, to }]);
  if (source.id === target.id) return relatives;
  const names = (await childrenOf(source, from, plan)).intersection(await childrenOf(target, to, plan));
  const siblings = [...names].map((name) => ({ from: joinPath(from, name), to: joinPath(to, name) }));
  for (let at = 0; at < siblings.length && !plan.cancelled(); at += siblingsAtOnce)
    await add(siblings.slice(at, at + siblingsAtOnce));
  return relatives;
}
