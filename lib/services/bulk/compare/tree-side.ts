import 'server-only';
import type { ComparedSide } from '@/lib/api/comparisons';
import type { ClusterSettings } from '@/lib/config/settings';
import { nodeKindOf } from '@/lib/protocol/owners';
import { absolutePath, relativePath } from '@/lib/protocol/path';
import { formatZxid, parseZxid } from '@/lib/protocol/zxid';
import { visibleRoots } from '@/lib/access/visibility';
import type { SideNode } from '@/lib/data/compare/store/records';
import type { WalkedZnode, TreeWalkOptions } from '@/lib/data/subtree/walk';
import { requireVisible } from '@/lib/services/core/access/visibility';
import { requirePast, syncFor } from '@/lib/services/history/recorder/time-range';
import { findCluster } from '@/lib/services/core/clusters/find';
import type { VisibleSubtrees } from '@/lib/services/core/clusters/require-readable';
import { requirePath } from '@/lib/services/core/clusters/views';
import { clusterSession } from '@/lib/services/core/clusters/sessions';
import { withApiErrors } from '@/lib/services/core/clusters/failures';
import { asPurpose } from '@/lib/services/core/meter/meter';
import { TimeSlice } from '@/lib/data/subtree/time-slice';
import { countZnodes } from '@/lib/services/tree/edit/count';
import { SideMasks } from './masks';
import { newSideState, type SideWriter, type Side, type SideState } from './side';
import { recordedOnly, rewindSides, type PastTree } from './tree-past';

interface TreeRoot {
  readonly cluster: ClusterSettings;
  readonly path: string;
  readonly seen: VisibleSubtrees;
  readonly masks: SideMasks;
}

/** Members report containers and znodes with a TTL as plain ones. */
function kindOf({ stat }: WalkedZnode): SideNode['kind'] {
  return stat === null || stat.ephemeralOwner === 0n ? null : nodeKindOf(stat.ephemeralOwner).kind;
}

const unmasked = { isMasked: false, isWithheld: false };

function sideNode(
  node: WalkedZnode,
  root: string,
  isSystem: boolean,
  { isMasked, isWithheld }: typeof unmasked,
): SideNode {
  const { path, stat, acl, readable } = node;
  const data = isWithheld ? null : node.data;
  return {
    path: relativePath(root, path),
    data,
    acl,
    kind: kindOf(node),
    // Null data is a known value, unless the znode could not be read.
    isUnknown: isWithheld || (!readable && data === null) ? true : undefined,
    // A masked value does not hide the children, but an ACL that cannot even be read does.
    isClosed: !readable && (!isWithheld || acl === null) && (stat?.numChildren ?? 1) > 0,
    isMasked,
    isSystem,
    versions:
      stat === null
        ? undefined
        : { czxid: formatZxid(stat.czxid), version: stat.version, aversion: stat.aversion },
  };
}

/** The root only has to be visible, not to exist. */
function rootsAt(cluster: ClusterSettings, path: string): VisibleSubtrees {
  requirePath(path);
  const visibility = requireVisible(cluster, path);
  return { paths: [path], roots: visibleRoots(visibility, path), visibility };
}

/** Yields the znodes of a side, and how many of them changed since the walk began. */
async function* walkSide(
  { cluster, path, seen, masks }: TreeRoot,
  into: SideWriter,
  wants: Pick<TreeWalkOptions, 'acl' | 'data' | 'depth'>,
  roots = seen.roots,
): AsyncGenerator<{ readonly nodes: readonly SideNode[]; readonly changed: number }> {
  const tree = into.tree!;
  const client = clusterSession(cluster).use();
  const began = tree.origin.source === 'members' ? client.lastZxid : null;
  const slice = new TimeSlice();
  for await (const batch of tree.walk(roots, {
    ...wants,
    visibility: seen.visibility,
    isMasked: masks.gate.hides,
  })) {
    await slice.yieldIfDue();
    if (into.cancelled()) return;
    const nodes: SideNode[] = [];
    let changed = 0;
    for (const node of batch) {
      const { stat } = node;
      if (began !== null && stat !== null && stat.mzxid > began && stat.ephemeralOwner === 0n) changed += 1;
      // Without values, only znodes that have not changed are compared, which their Stats show to everyone.
      const mayHide = wants.data === true && masks.mayHide(node.path);
      const mask = mayHide ? await masks.of(node.path, node.readable || node.data !== null) : unmasked;
      nodes.push(sideNode(node, path, client.isSystem(node.path), mask));
    }
    yield { nodes, changed };
  }
}

function pastTree(root: TreeRoot, into: SideWriter): PastTree {
  const { cluster, path, seen, masks } = root;
  const { zxid } = into.tree!.origin;
  const copyZxid = zxid === null ? null : parseZxid(zxid);
  return {
    cluster,
    path,
    masks,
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
  const seen = rootsAt(cluster, path);
  if (at !== null) {
    await requirePast(cluster, path, at);
    // The tree is opened afterwards, so it has all changes before that time.
    await withApiErrors(clusterSession(cluster), path, () => syncFor(cluster, at));
  }
  const state = newSideState(side);
  const { visibility } = seen;
  if (at === null && visibility.sees(path)) {
    const session = clusterSession(cluster);
    state.isMissing = (await withApiErrors(session, path, () => session.use().exists(path))).value === null;
  }
  const masks = new SideMasks(cluster);
  const root = { cluster, path, seen, masks };
  return {
    state,
    cluster,
    masks,
    sees: (one) => visibility.sees(absolutePath(path, one)),
    seesBelow: (one) => visibility.seesBelow(absolutePath(path, one)),
    covers: () => true,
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
