import 'server-only';
import type { ComparedSide } from '@/lib/api/comparisons';
import type { ClusterSettings } from '@/lib/config/settings';
import { nodeKindOf } from '@/lib/protocol/owners';
import { absolutePath, relativePath } from '@/lib/protocol/path';
import { formatZxid, parseZxid } from '@/lib/protocol/zxid';
import { visibleRoots } from '@/lib/access/visibility';
import type { SideNode } from '@/lib/data/compare/store/records';
import type { WalkedZnode, TreeWalkOptions } from '@/lib/data/subtree/walk';
import { ValueGate } from '@/lib/services/core/redaction/gate';
import { requireVisible } from '@/lib/services/core/access/visibility';
import { requirePast, syncFor } from '@/lib/services/history/recorder/time-range';
import { findCluster } from '@/lib/services/core/clusters/find';
import { visibleSubtrees, type VisibleSubtrees } from '@/lib/services/core/clusters/require-readable';
import { requirePath } from '@/lib/services/core/clusters/views';
import { clusterSession } from '@/lib/services/core/clusters/sessions';
import { withApiErrors } from '@/lib/services/core/clusters/failures';
import { asPurpose } from '@/lib/services/core/meter/meter';
import { TimeSlice } from '@/lib/data/subtree/time-slice';
import { countZnodes } from '@/lib/services/tree/edit/count';
import { newSideState, type SideWriter, type Side, type SideState } from './side';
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
    path: relativePath(root, path),
    data,
    acl,
    kind: kindOf(node),
    // Null data is a known value, unless the znode could not be read.
    isUnknown: !readable && data === null ? true : undefined,
    // A masked value does not hide the children.
    isClosed: !readable && !isMasked && (stat?.numChildren ?? 1) > 0,
    isSystem,
    versions:
      stat === null
        ? undefined
        : { czxid: formatZxid(stat.czxid), version: stat.version, aversion: stat.aversion },
  };
}

/** The root may have been deleted since that time, so it only has to be visible, not to exist. */
async function rootsAt(cluster: ClusterSettings, path: string): Promise<VisibleSubtrees> {
  requirePath(path);
  const visibility = requireVisible(cluster, path);
  return { paths: [path], roots: visibleRoots(visibility, path), visibility };
}

/** Yields the znodes of a side, and how many of them changed since the walk began. */
async function* walkSide(
  { cluster, path, seen }: TreeRoot,
  into: SideWriter,
  wants: Pick<TreeWalkOptions, 'acl' | 'data' | 'depth'>,
  roots = seen.roots,
): AsyncGenerator<{ readonly nodes: readonly SideNode[]; readonly changed: number }> {
  const tree = into.tree!;
  const client = clusterSession(cluster).use();
  const began = tree.origin.source === 'members' ? client.lastZxid : null;
  const slice = new TimeSlice();
  const gate = new ValueGate(cluster);
  for await (const batch of tree.walk(roots, {
    ...wants,
    visibility: seen.visibility,
    isMasked: gate.hides,
  })) {
    await slice.yieldIfDue();
    if (into.cancelled()) return;
    const nodes: SideNode[] = [];
    let changed = 0;
    for (const node of batch) {
      const { stat } = node;
      if (began !== null && stat !== null && stat.mzxid > began && stat.ephemeralOwner === 0n) changed += 1;
      const isMasked = !node.readable && (await gate.hides(node.path));
      nodes.push(sideNode(node, path, client.isSystem(node.path), isMasked));
    }
    yield { nodes, changed };
  }
}

function pastTree(root: TreeRoot, into: SideWriter): PastTree {
  const { cluster, path, seen } = root;
  const { zxid } = into.tree!.origin;
  const copyZxid = zxid === null ? null : parseZxid(zxid);
  return {
    cluster,
    path,
    sees: (one) => seen.visibility.sees(one),
    settledZxid: copyZxid ?? clusterSession(cluster).use().lastZxid,
    isCopy: copyZxid !== null,
    async read(one) {
      for await (const { nodes } of walkSide(root, into, { acl: true, data: true, depth: 0 }, [one]))
        return nodes[0] ?? null;
      return null;
    },
  };
}

/** Returns the size of a side, for the progress bar. */
async function expectedOf({ cluster, seen }: TreeRoot, into: SideWriter): Promise<number | null> {
  const tree = into.tree!;
  // The count would include hidden znodes.
  if (!seen.roots.every((root) => seen.visibility.seesBelow(root))) return null;
  if (tree.count === undefined) return countZnodes(cluster, seen.roots);
  let count = 0;
  for (const root of seen.roots) count += await tree.count(root);
  return count;
}

async function readTree(
  root: TreeRoot,
  state: SideState,
  at: number | null,
  into: SideWriter,
): Promise<void> {
  state.expected = await expectedOf(root, into);
  const tree = pastTree(root, into);
  const known = recordedOnly(tree, at);
  for await (const { nodes, changed } of walkSide(root, into, { acl: true, data: true })) {
    await into.add(known(nodes));
    state.changed += at === null ? changed : 0;
  }
  if (at === null || into.cancelled()) return;
  await rewindSides(tree, [{ into, state, at }]);
}

export async function openTreeSide(side: ComparedSide & { kind: 'tree' }): Promise<Side> {
  const cluster = findCluster(side.cluster);
  const { path } = side;
  const at = side.at ?? null;
  const seen = at === null ? await visibleSubtrees(cluster, [path]) : await rootsAt(cluster, path);
  if (at !== null) {
    await requirePast(cluster, path, at);
    // The tree is opened afterwards, so it has all changes before that time.
    await withApiErrors(clusterSession(cluster), path, () => syncFor(cluster, at));
  }
  const state = newSideState(side);
  const root = { cluster, path, seen };
  const sees = (one: string): boolean => seen.visibility.sees(one);
  return {
    state,
    cluster,
    sees: (one) => sees(absolutePath(path, one)),
    read: (into) => asPurpose(cluster.id, 'search', () => readTree(root, state, at, into)),
    readWith: (other, into, otherInto) =>
      asPurpose(cluster.id, 'search', async () => {
        state.expected = other.state.expected = await expectedOf(root, into);
        const { side: asked } = other.state;
        const otherAt = asked.kind === 'tree' ? (asked.at ?? null) : null;
        const tree = pastTree(root, into);
        const known = recordedOnly(tree, at);
        const otherKnown = recordedOnly(tree, otherAt);
        for await (const { nodes } of walkSide(root, into, {})) {
          await into.add(known(nodes));
          await otherInto.add(otherKnown(nodes));
        }
        if (into.cancelled()) return;
        await rewindSides(tree, [
          { into, state, at },
          { into: otherInto, state: other.state, at: otherAt },
        ]);
      }),
  };
}
