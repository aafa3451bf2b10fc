import 'server-only';
import { comparedNodesMax, type ComparedSide } from '@/lib/api/comparisons';
import type { ClusterSettings } from '@/lib/config/settings';
import { nodeKindOf } from '@/lib/protocol/owners';
import { formatZxid } from '@/lib/protocol/zxid';
import { visibleRoots } from '@/lib/access/visibility';
import { walkTree, type WalkedZnode, type TreeWalkOptions } from '@/lib/data/subtree/walk';
import { ValueGate } from '@/lib/services/core/redaction/gate';
import { requireVisible } from '@/lib/services/core/access/visibility';
import { requirePast, syncFor } from '@/lib/services/history/recorder/time-range';
import { findCluster } from '@/lib/services/core/clusters/find';
import { visibleSubtrees, type VisibleSubtrees } from '@/lib/services/core/clusters/require-readable';
import { requirePath } from '@/lib/services/core/clusters/views';
import { clusterSession } from '@/lib/services/core/clusters/sessions';
import { treeReader } from '@/lib/services/core/clusters/walk';
import { asPurpose } from '@/lib/services/core/meter/meter';
import { TimeSlice } from '@/lib/data/subtree/time-slice';
import { countOf } from '@/lib/services/tree/edit/count';
import type { SideNode } from './pairs';
import {
  newSideState,
  absolutePathOf,
  relativePathOf,
  tooLarge,
  type SideWriter,
  type Side,
  type SideState,
} from './side';
import { recordedOnly, rewindSides, type PastTree } from './tree-past';

interface TreeRoot {
  readonly cluster: ClusterSettings;
  readonly path: string;
  readonly seen: VisibleSubtrees;
}

/** Members report containers and znodes with a TTL as plain ones. */
function kindOf({ stat }: WalkedZnode): SideNode['kind'] {
  return stat === null || stat.ephemeralOwner === 0n ? null : nodeKindOf(stat.ephemeralOwner).kind;
}

function sideNode(node: WalkedZnode, root: string, isSystem: boolean, isMasked: boolean): SideNode {
  const { path, stat, acl, data, readable } = node;
  return {
    path: relativePathOf(root, path),
    data,
    acl,
    kind: kindOf(node),
    // Null data is a known value, unless the znode could not be read.
    ...(!readable && data === null && { isUnknown: true as const }),
    // A masked value does not hide the children.
    ...(!readable && !isMasked && { isClosed: (stat?.numChildren ?? 1) > 0 }),
    ...(isSystem && { isSystem }),
    ...(stat !== null && {
      stamp: { czxid: formatZxid(stat.czxid), version: stat.version, aversion: stat.aversion },
    }),
  };
}

/** The root may have been deleted since that time, so it only has to be visible, not to exist. */
async function rootsAt(cluster: ClusterSettings, path: string): Promise<VisibleSubtrees> {
  requirePath(path);
  const sight = requireVisible(cluster, path);
  return { paths: [path], roots: visibleRoots(sight, path), sight };
}

async function walkSide(
  { cluster, path, seen }: TreeRoot,
  into: SideWriter,
  wants: Pick<TreeWalkOptions, 'acl' | 'data'>,
  visit: (nodes: readonly SideNode[], changed: number) => void,
): Promise<void> {
  const client = clusterSession(cluster).use();
  const began = client.lastZxid;
  const slice = new TimeSlice();
  const gate = new ValueGate(cluster);
  let read = 0;
  const expect = (_: string, children: number): void => {
    if (read + children > comparedNodesMax) throw tooLarge(into.name, `${comparedNodesMax} znodes`);
  };
  for await (const nodes of walkTree(treeReader(cluster, into.cancelled), seen.roots, {
    ...wants,
    expect,
    sight: seen.sight,
    isMasked: gate.hides,
  })) {
    await slice.yieldIfDue();
    if (into.cancelled()) return;
    read += nodes.length;
    const later = nodes.filter(
      ({ stat }) => stat !== null && stat.mzxid > began && stat.ephemeralOwner === 0n,
    );
    const shown: SideNode[] = [];
    for (const node of nodes) {
      const isMasked = !node.readable && (await gate.hides(node.path));
      shown.push(sideNode(node, path, client.isSystem(node.path), isMasked));
    }
    visit(shown, later.length);
  }
}

async function pastTree(
  { cluster, path, seen }: TreeRoot,
  times: readonly (number | null)[],
): Promise<PastTree> {
  for (const at of times) if (at !== null) await syncFor(cluster, at);
  const settledZxid = clusterSession(cluster).use().lastZxid;
  return { cluster, path, sees: (one) => seen.sight.sees(one), settledZxid };
}

async function readTree(
  root: TreeRoot,
  state: SideState,
  at: number | null,
  into: SideWriter,
): Promise<void> {
  state.expected = await countOf(root.cluster, root.seen.roots);
  const tree = await pastTree(root, [at]);
  const known = recordedOnly(tree, at);
  await walkSide(root, into, { acl: true, data: true }, (nodes, changed) => {
    into.add(known(nodes));
    state.changed += at === null ? changed : 0;
  });
  if (at === null || into.cancelled()) return;
  await rewindSides(tree, [{ into, state, at }]);
}

export async function openTree(side: ComparedSide & { kind: 'tree' }): Promise<Side> {
  const cluster = findCluster(side.cluster);
  const { path } = side;
  const at = side.at ?? null;
  const seen = at === null ? await visibleSubtrees(cluster, [path]) : await rootsAt(cluster, path);
  if (at !== null) await requirePast(cluster, path, at);
  const state = newSideState(side);
  const root = { cluster, path, seen };
  const sees = (one: string): boolean => seen.sight.sees(one);
  return {
    state,
    cluster,
    sees: (one) => sees(absolutePathOf(path, one)),
    read: (into) => asPurpose(cluster.id, 'search', () => readTree(root, state, at, into)),
    readWith: (other, into, otherInto) =>
      asPurpose(cluster.id, 'search', async () => {
        state.expected = other.state.expected = await countOf(cluster, seen.roots);
        const { side: asked } = other.state;
        const otherAt = asked.kind === 'tree' ? (asked.at ?? null) : null;
        const tree = await pastTree(root, [at, otherAt]);
        const [known, otherKnown] = [recordedOnly(tree, at), recordedOnly(tree, otherAt)];
        await walkSide(root, into, {}, (nodes) => {
          into.add(known(nodes));
          otherInto.add(otherKnown(nodes));
        });
        if (into.cancelled()) return;
        await rewindSides(tree, [
          { into, state, at },
          { into: otherInto, state: other.state, at: otherAt },
        ]);
      }),
  };
}
