import 'server-only';
import { certaintyOf, type Doubt } from '@/lib/api/certainty';
import { ApiError } from '@/lib/api/errors';
import type { ClusterSettings } from '@/lib/config/settings';
import { aclOf } from '@/lib/protocol/acl';
import { nodeKindOf } from '@/lib/protocol/owners';
import { absolutePath, relativePath } from '@/lib/protocol/path';
import { formatZxid } from '@/lib/protocol/zxid';
import type { SideNode } from '@/lib/data/compare/store/records';
import type { ZnodeImage } from '@/lib/data/history/changes';
import type { History } from '@/lib/data/history/joined-history';
import { belowChroot, fromChroot } from '@/lib/services/core/clusters/chroot';
import { recordedHistoryOf } from '@/lib/services/core/journal/recorded-history';
import type { KnownAcl } from '@/lib/services/core/redaction/hidden-images';
import { isValueKnown, Rewind, type ChangeTrail } from '@/lib/services/history/changes/rewind';
import { clusterSession } from '@/lib/services/core/clusters/sessions';
import { imageOf } from '@/lib/services/core/journal/image';
import { TimeSlice } from '@/lib/data/subtree/time-slice';
import { Coverage } from '@/lib/services/history/recorder/coverage';
import {
  historyAt,
  requireRecorderInSync,
  requirePointInTime,
} from '@/lib/services/history/recorder/time-range';
import type { SideMasks } from './masks';
import { type SideWriter, type SideState } from './side';

/** Builds a side at a point in time: the current tree, with changed znodes replaced from the history. */

/** The changed znodes are tracked in memory. */
const changedNodesMax = 4_000_000;

export interface PastSide {
  readonly into: SideWriter;
  readonly state: SideState;
  /** Null for the present. */
  readonly at: number | null;
}

export interface PastTree {
  readonly cluster: ClusterSettings;
  readonly path: string;
  readonly masks: SideMasks;
  readonly sees: (path: string) => boolean;
  /** The zxid of a transaction from before the tree was read. */
  readonly settledZxid: bigint;
  /** The tree is exactly as it was at `settledZxid`. */
  readonly isCopy: boolean;
  /** Reads one znode of that tree, with its value. */
  readonly read: (path: string) => Promise<SideNode | null>;
}

const unknownNode = (path: string): SideNode => ({
  path,
  data: null,
  acl: null,
  kind: null,
  isUnknown: true,
  isUncertain: true,
});

/** Returns a function that marks current znodes as unknown if the recorder did not cover them since `at`. */
export function recordedOnly({ cluster, path }: PastTree, at: number | null) {
  const coverage = Coverage.of(historyAt(cluster, at ?? Infinity));
  const covered = (place: string) => coverage.of(fromChroot(cluster, absolutePath(path, place)), at);
  const isAll = covered('/') === 'all';
  return (nodes: readonly SideNode[]): readonly SideNode[] =>
    isAll ? nodes : nodes.map((node) => (covered(node.path) === 'all' ? node : unknownNode(node.path)));
}

/** Returns a past znode as the console may see it. `later` is its latest ACL, which also protects older values. */
async function nodeOf(
  { cluster, masks }: PastTree,
  { path, place, later }: { readonly path: string; readonly place: string; readonly later: KnownAcl },
  image: ZnodeImage,
): Promise<SideNode> {
  const client = clusterSession(cluster).use();
  const shown = await masks.gate.image(path, imageOf(image), { isRecorded: true, acls: [later] });
  const { stat } = image;
  const isShown = shown !== null && shown.dataOmitted === null;
  const mask = masks.mayHide(path) ? await masks.of(path, isShown) : null;
  const isHidden = !isShown || mask?.isWithheld === true;
  return {
    path: place,
    data: isHidden ? null : image.data,
    acl: shown === null || shown.acl === null ? null : aclOf(shown.acl),
    kind: stat.ephemeralOwner === 0n ? null : nodeKindOf(stat.ephemeralOwner).kind,
    ...(isHidden && { isUnknown: true as const }),
    isMasked: mask?.isMasked,
    ...(client.isSystem(path) && { isSystem: true }),
    versions: { czxid: formatZxid(stat.czxid), version: stat.version, aversion: stat.aversion },
  };
}

async function nodeFromTrail(tree: PastTree, path: string, trail: ChangeTrail, end: 'before' | 'after') {
  const history = recordedHistoryOf(tree.cluster);
  const place = relativePath(tree.path, path);
  const last = history.get(trail.newest)?.images();
  const image = end === 'after' ? last?.after : history.get(trail.oldest)?.images().before;
  if (!image) return image === null ? null : unknownNode(place);
  return nodeOf(tree, { path, place, later: (last?.after ?? last?.before)?.acl ?? null }, image);
}

async function readRewinds(tree: PastTree, sides: readonly PastSide[], history: History, coverage: Coverage) {
  const { cluster, path, sees, settledZxid } = tree;
  const rewinds = sides.map(({ at }) =>
    at === null ? null : new Rewind({ coverage, fromMs: at, settledZxid }),
  );
  const past = rewinds.filter((one) => one !== null);
  const fromMs = Math.min(...past.map(({ readsFromMs }) => readsFromMs));
  const { into } = sides[0]!;
  const slice = new TimeSlice();
  for (const batch of history.find({
    path: fromChroot(cluster, path),
    scope: 'below',
    fromMs,
  })) {
    await slice.yieldIfDue();
    if (into.cancelled()) break;
    const seen = batch.filter((change) => sees(belowChroot(cluster, change.path) ?? '/'));
    for (const rewind of past) {
      rewind.isDamaged ||= batch.isDamaged;
      for (const change of seen) rewind.takeAway(change);
      if (rewind.size > changedNodesMax)
        throw new ApiError(
          'TOO_MANY',
          `More than ${changedNodesMax} znodes below ${path} changed since that time. Compare a smaller subtree, or a later time.`,
        );
    }
  }
  return rewinds;
}

/**
 * Rewinds the sides to their points in time. With two sides, no values were read, because unchanged znodes are equal.
 * If a znode changed only since one of the times, the other side gets its state after those changes.
 */
export async function rewindSides(tree: PastTree, sides: readonly PastSide[]): Promise<void> {
  const { cluster, path: root } = tree;
  const since = Math.min(...sides.map(({ at }) => at ?? Infinity));
  const history = await requireRecorderInSync(cluster, since, { below: root });
  const coverage = Coverage.of(history);
  const rewinds = await readRewinds(tree, sides, history, coverage);
  for (const { at } of sides) if (at !== null) await requirePointInTime(cluster, at, history);
  const changed = new Set(rewinds.flatMap((rewind) => [...(rewind?.paths() ?? [])]));
  const slice = new TimeSlice();
  for (const [index, { into, state, at }] of sides.entries()) {
    const doubts = new Set<Doubt>(rewinds[index]?.isDamaged === true ? ['damaged'] : []);
    if (coverage.of(fromChroot(cluster, root), at) !== 'all') doubts.add('notWatched');
    if (at !== null && coverage.lacksUnreadable(fromChroot(cluster, root), 'below', at))
      doubts.add('unreadable');
    for (const full of changed) {
      await slice.yieldIfDue();
      if (into.cancelled()) return;
      const path = belowChroot(cluster, full)!;
      const place = relativePath(root, path);
      const past = rewinds[index]?.at(full);
      const other = rewinds[1 - index]?.at(full);
      for (const reason of past?.reasons ?? []) doubts.add(reason);
      if (past?.level === 'unknown' || (past !== undefined && !isValueKnown(past)))
        await into.replace(place, unknownNode(place));
      else if (past?.state) await into.replace(place, await nodeFromTrail(tree, path, past.state, 'before'));
      else if (other?.level !== 'unknown' && other?.state) {
        // The present of a copy excludes the changes that were recorded after it.
        const isLater =
          at === null && tree.isCopy && (history.get(other.state.newest)?.zxid ?? 0n) > tree.settledZxid;
        await into.replace(
          place,
          await (isLater ? tree.read(path) : nodeFromTrail(tree, path, other.state, 'after')),
        );
      }
    }
    if (at !== null) state.certainty = certaintyOf(doubts);
  }
}
