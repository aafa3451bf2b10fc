import 'server-only';
import { LRUCache } from 'lru-cache';
import pMap from 'p-map';
import { fullAccess } from '@/lib/access/roles';
import type { Visibility } from '@/lib/access/visibility';
import { certaintyOf, type Certainty, type Past } from '@/lib/api/certainty';
import { journalAclEntriesMax, type NodeImage } from '@/lib/api/changes';
import type { Provenance, StatView } from '@/lib/api/common';
import {
  valueBytesEager,
  type ChildrenResponse,
  type ChildSummary,
  type NodeResponse,
  type StatsResponse,
  type AncestorOnlyResponse,
} from '@/lib/api/znodes';
import { clock } from '@/lib/config/clock';
import type { ClusterSettings } from '@/lib/config/settings';
import { singleton } from '@/lib/config/singleton';
import type { Stat } from '@/lib/protocol/data';
import { KeeperError } from '@/lib/protocol/errors';
import { joinPath } from '@/lib/protocol/path';
import { formatZxid } from '@/lib/protocol/zxid';
import type { ZnodeImage } from '@/lib/data/history/changes';
import type { ReadChange } from '@/lib/data/history/reader';
import { partStat } from '@/lib/data/subtree/part-stat';
import { requirePermission } from '@/lib/services/core/access/decide';
import { fromChroot } from '@/lib/services/core/clusters/chroot';
import { ValueGate } from '@/lib/services/core/redaction/gate';
import { requireVisible } from '@/lib/services/core/access/visibility';
import { sortChildren } from '@/lib/services/tree/browse/child-order';
import { matchingNames, visibleChildNames, type ChildrenOptions } from '@/lib/services/tree/browse/children';
import { readNode, type NodeOptions } from '@/lib/services/tree/browse/node';
import { readAccessError } from '@/lib/services/tree/browse/stats';
import { withApiErrors } from '@/lib/services/core/clusters/failures';
import { lineageOf } from '@/lib/services/core/clusters/lineage';
import { selectedChildren } from '@/lib/services/tree/browse/visible-children';
import { clusterSession, type ClusterSession } from '@/lib/services/core/clusters/sessions';
import { requirePath, statView } from '@/lib/services/core/clusters/views';
import { imageOf } from '@/lib/services/core/journal/image';
import { protobufAt } from '@/lib/services/tree/protobuf/schemas';
import { historyAt, syncFor, unknownPastError } from '../recorder/time-range';
import { PointInTimeView, type PastZnode } from './point-in-time';
import { clusterCacheKey } from '@/lib/services/core/clusters/cache-key';
import { encodingAt } from '@/lib/services/core/clusters/encodings';

/** Browses the tree at a point in time, with the same responses as lib/services/tree/browse. */

const provenanceAt = (atMs: number, stat: Stat | null): Provenance => ({
  member: '',
  at: atMs,
  zxid: formatZxid(stat === null ? 0n : stat.mzxid),
});

/** Returns what can be shown of a znode. Absence is only reported if it is certain, because an error has no certainty. */
function shownPast(past: Past<PastZnode>, path: string, atMs: number) {
  if (past.level === 'unknown' || (past.level !== 'exact' && past.state.stat === null))
    throw unknownPastError(path, atMs, past.reasons);
  const { stat } = past.state;
  if (stat === 'hidden') throw new KeeperError('NOAUTH', { path });
  return { ...past.state, stat, certainty: certaintyOf(past.reasons) };
}

/** For a user who sees only part of the tree, children are counted by name. */
const namesFor =
  (visibility: Visibility) =>
  (path: string): boolean =>
    !visibility.isWhole && visibility.showsName(path);

async function visibleStat(
  session: ClusterSession,
  visibility: Visibility,
  view: PointInTimeView,
  path: string,
  stat: Stat,
): Promise<StatView> {
  if (visibility.seesBelow(path)) return statView(stat);
  const now = await selectedChildren(session, visibility, path);
  return statView(partStat(stat, now === null ? stat.numChildren : view.names(path, now).length));
}

/** Sets `pzxid` to the last change of children before the point in time, or to `czxid` if the history has none. */
function lastChildren(cluster: ClusterSettings, path: string, stat: Stat, atMs: number): Stat {
  const query = { path: fromChroot(cluster, path), scope: 'children', untilMs: atMs } as const;
  for (const [last] of historyAt(cluster, atMs).find(query))
    if (last !== undefined) return { ...stat, pzxid: last.zxid > stat.czxid ? last.zxid : stat.czxid };
  return { ...stat, pzxid: stat.czxid };
}

const isSame = (seen: StatView, was: Stat): boolean =>
  seen.czxid === formatZxid(was.czxid) &&
  seen.mzxid === formatZxid(was.mzxid) &&
  seen.aversion === was.aversion;

function aclOfPast({ acl }: NodeImage, { acl: whole }: ZnodeImage): Pick<NodeResponse, 'acl' | 'aclFault'> {
  if (acl !== null) return { acl, aclFault: null };
  const isLong = whole.length > journalAclEntriesMax;
  const message = isLong
    ? `The ACL has ${whole.length} entries, which is too many for the history to show.`
    : 'Reading the ACL needs READ or ADMIN on the node.';
  return { acl: null, aclFault: { code: isLong ? 'TOO_LARGE' : 'NO_AUTH', message } };
}

export function nodeAt(
  cluster: ClusterSettings,
  options: NodeOptions,
  atMs: number,
): Promise<NodeResponse | AncestorOnlyResponse> {
  const { path, reveal } = options;
  requirePath(path);
  const visibility = requireVisible(cluster, path);
  if (!visibility.sees(path)) return Promise.resolve({ path, isWay: true });
  if (reveal) requirePermission(cluster, 'reveal', { at: [path] });
  const session = clusterSession(cluster);
  return withApiErrors(session, path, async () => {
    for (;;) {
      const view = await PointInTimeView.of(cluster, atMs, { paths: [path], isNamed: namesFor(visibility) });
      const { stat: was, change, hasChangedChildren, certainty } = shownPast(view.at(path), path, atMs);
      if (was === null) throw new KeeperError('NONODE', { path });
      const stat = hasChangedChildren ? lastChildren(cluster, path, was, atMs) : was;
      const facts = {
        stat: await visibleStat(session, visibility, view, path, stat),
        provenance: provenanceAt(atMs, was),
        certainty,
      };
      if (change !== null) return { path, ...(await pastValue(cluster, options, change)), ...facts };
      const now = await readNode(cluster, options);
      // If it changed after the history was read, retry: the history now has its earlier state.
      if ('isWay' in now || isSame(now.stat, was)) return { ...now, ...facts };
    }
  });
}

async function pastValue(
  cluster: ClusterSettings,
  options: NodeOptions,
  change: ReadChange,
): Promise<Omit<NodeResponse, 'path' | 'stat' | 'provenance'>> {
  const { path, full, reveal, bytesMax = valueBytesEager } = options;
  const client = clusterSession(cluster).use();
  const whole = change.images().before;
  // The change was dropped in the meantime, with the oldest part of the history.
  if (!whole) throw unknownPastError(path, change.atMs, ['beforeHistory']);
  const gate = new ValueGate(cluster, { reveals: reveal ? 'all' : undefined });
  const image = (await gate.image(path, imageOf(whole), { isRecorded: true }))!;
  const isTooLarge = !full && image.dataOmitted === null && image.dataLength > bytesMax;
  if (!isTooLarge && image.dataOmitted === null && image.dataLength > 0) await gate.noteRevealed(path);
  return {
    data: isTooLarge ? null : image.data,
    dataOmitted: isTooLarge ? 'tooLarge' : image.dataOmitted,
    masked: await gate.isMasked(path),
    ...aclOfPast(image, whole),
    protobuf: await protobufAt(cluster, path),
    encoding: encodingAt(cluster, path),
    system: client.isSystem(path),
  };
}

interface PastList {
  readonly names: readonly string[];
  /** Null if the znode did not exist. */
  readonly stat: Stat | null;
  readonly change: ReadChange | null;
  readonly certainty: Certainty;
}

/** The cache size, in names across all lists. The past does not change, so further pages come from the cache. */
const keptNamesMax = 500_000;
/** A more recent point in time may still get changes or doubts, and is not cached. */
const settledMs = 60_000;

const lists = singleton(
  'pastChildren',
  () =>
    new LRUCache<string, PastList>({
      maxSize: keptNamesMax,
      sizeCalculation: ({ names }) => names.length + 1,
    }),
);

async function listAt(
  cluster: ClusterSettings,
  visibility: Visibility,
  path: string,
  atMs: number,
): Promise<PastList> {
  const isWhole = visibility.seesBelow(path);
  const key = `${clusterCacheKey(cluster.id)} ${lineageOf(cluster.id).setBack?.at ?? 0} ${atMs} ${path}`;
  const cached = isWhole ? lists().get(key) : undefined;
  if (cached !== undefined) return cached;
  await syncFor(cluster, atMs);
  const settledZxid = clusterSession(cluster).use().lastZxid;
  // Read this first, so that the history has every change that the list is missing.
  const now = await visibleChildNames(clusterSession(cluster), visibility, path);
  const isNamed = (child: string): boolean => visibility.showsName(child);
  const view = await PointInTimeView.of(cluster, atMs, { paths: [path], isNamed, settledZxid });
  const names = await sortChildren(view.names(path, now));
  if (view.isWay(path)) return { names, stat: null, change: null, certainty: certaintyOf(['notWatched']) };
  const { stat: was, change, hasChangedChildren, certainty } = shownPast(view.at(path), path, atMs);
  const stat = was === null || !hasChangedChildren ? was : lastChildren(cluster, path, was, atMs);
  const list = { names: was === null ? [] : names, stat, change, certainty };
  if (isWhole && atMs < clock.now() - settledMs) lists().set(key, list);
  return list;
}

/** Listing children needs READ, as it does in the present. */
async function requireReadable(cluster: ClusterSettings, path: string, change: ReadChange): Promise<void> {
  const whole = change.images().before;
  // The caller's roles may name only znodes below this one, and the list is filtered by them.
  const gate = new ValueGate(cluster, { reach: fullAccess });
  const image = whole ? await gate.image(path, imageOf(whole), { isRecorded: true }) : null;
  if (image?.dataOmitted === 'noAuth') throw new KeeperError('NOAUTH', { path });
}

export function childrenAt(
  cluster: ClusterSettings,
  { path, offset, limit, filter }: ChildrenOptions,
  atMs: number,
): Promise<ChildrenResponse> {
  requirePath(path);
  const visibility = requireVisible(cluster, path);
  return withApiErrors(clusterSession(cluster), path, async () => {
    const { names, stat, change, certainty } = await listAt(cluster, visibility, path, atMs);
    const isWay = !visibility.sees(path) || certainty.reasons.includes('notWatched');
    if (stat === null && !isWay) throw new KeeperError('NONODE', { path });
    if (change !== null && stat !== null) await requireReadable(cluster, path, change);
    const matching = matchingNames(names, filter);
    const seen = isWay || stat === null || visibility.seesBelow(path) ? stat : partStat(stat, names.length);
    return {
      path,
      stat: isWay || seen === null ? null : statView(seen),
      isWay,
      total: names.length,
      matching: matching.length,
      offset,
      names: matching.slice(offset, offset + limit),
      provenance: provenanceAt(atMs, isWay ? null : stat),
      certainty,
    };
  });
}

const concurrency = 16;

export function statsAt(
  cluster: ClusterSettings,
  path: string,
  names: readonly string[],
  atMs: number,
): Promise<StatsResponse> {
  requirePath(path);
  const visibility = requireVisible(cluster, path);
  const session = clusterSession(cluster);
  return withApiErrors(session, path, async () => {
    const paths = names.map((name) => joinPath(path, name));
    paths.forEach(requirePath);
    const seen = paths.filter((one) => visibility.sees(one));
    const view = await PointInTimeView.of(cluster, atMs, { paths: seen, isNamed: namesFor(visibility) });
    const gate = new ValueGate(cluster);
    const children = await pMap(
      names,
      async (name): Promise<ChildSummary> => {
        const child = joinPath(path, name);
        const system = session.use().isSystem(child);
        const noNode = { code: 'NO_NODE', message: `There was no node ${child}.` };
        if (!visibility.sees(child))
          return { name, stat: null, fault: visibility.showsName(child) ? null : noNode, system };
        const past = view.at(child);
        if (past.level === 'unknown' || (past.level !== 'exact' && past.state.stat === null)) {
          const { code, message } = unknownPastError(child, atMs, past.reasons);
          const certainty = { ...certaintyOf(past.reasons), level: 'unknown' } as const;
          return {
            name,
            stat: null,
            fault: view.isWay(child) ? null : { code, message },
            system,
            certainty,
          };
        }
        const { stat: was, change } = past.state;
        const row = { name, system, certainty: certaintyOf(past.reasons) };
        if (was === null) return { ...row, stat: null, fault: noNode };
        const noAuth = { code: 'NO_AUTH', message: `READ is missing on ${child}.` };
        if (was === 'hidden') return { ...row, stat: null, fault: noAuth };
        const stat = await visibleStat(session, visibility, view, child, was);
        if (change === null) return { ...row, stat, fault: await readAccessError(session.use(), child) };
        const image = change.images().before;
        const shown = image && (await gate.image(child, imageOf(image), { isRecorded: true, acls: [] }));
        const isHidden = !shown || shown.dataOmitted === 'noAuth';
        return { ...row, stat, fault: isHidden ? noAuth : null };
      },
      { concurrency },
    );
    return { path, children };
  });
}
