import 'server-only';
import { ApiError } from '@/lib/api/errors';
import type {
  SavedWatch,
  SavedWatchesRequest,
  SavedWatchesResponse,
  SeenRequest,
} from '@/lib/api/saved-watches';
import { watchLimits } from '@/lib/api/watch-modes';
import { hourMs } from '@/lib/base/duration';
import { isConnectionFault } from '@/lib/client/faults';
import { clock } from '@/lib/config/clock';
import type { ClusterSettings } from '@/lib/config/settings';
import { currentActor } from '@/lib/services/core/access/actor';
import { userKey } from '@/lib/services/core/access/caller';
import { requireSettings } from '@/lib/services/core/access/decide';
import { currentVisibility, requireVisible } from '@/lib/services/core/access/visibility';
import { recordAuditEvent } from '@/lib/services/core/audit/note';
import { clusterSession } from '@/lib/services/core/clusters/sessions';
import { recordedHistoryOf } from '@/lib/services/core/journal/recorded-history';
import { clusterRecorder } from '../recorder/recorder';
import { waitForRecorder } from '../recorder/time-range';
import { clusterWatches } from './cluster-watches';
import { countDifferences } from './net/differences';
import { chosenWatches, ownWatches, visibleStatus } from './own-watches';
import { unreadIds } from './unread';
import { ignoredBelow, requireWatchPath } from './watch-path';
import { currentReader } from './watch-reader';
import { isPaused, newWatch, type StoredWatch } from './watch-store';

/** The routes of a user's watches. */

/** The alert targets, which belong to a group of services that this one cannot import. */
export interface WatchTargets {
  /** Throws unless the target exists and covers the cluster. */
  require(cluster: ClusterSettings, name: string): void;
  faultOf(cluster: ClusterSettings, watch: StoredWatch): SavedWatch['targetFault'];
}

/** A watch counts as opened while its user has a page of the cluster open. */
function noteOpened(cluster: ClusterSettings): void {
  const watches = clusterWatches(cluster);
  const now = clock.now();
  const { showsName } = currentVisibility(cluster.id);
  watches.pauseIdle(ownWatches(cluster).filter(({ target }) => target === null));
  const due = ownWatches(cluster).filter(
    ({ path, openedAt }) => showsName(path) && Math.abs(now - openedAt) >= hourMs,
  );
  watches.note(due.map((watch) => ({ ...watch, openedAt: now })));
}

/** Every page asks for the list after each change, so it waits only this long for the differences of all watches. */
const countingMs = 300;

/** Returns null if the count needs the members and they are unreachable. The page then asks again. */
async function differencesOf(
  cluster: ClusterSettings,
  watch: StoredWatch,
  endMs: number,
): Promise<number | null> {
  try {
    return await countDifferences(cluster, watch, endMs);
  } catch (error) {
    if (isConnectionFault(error)) return null;
    throw error;
  }
}

export async function listWatches(
  cluster: ClusterSettings,
  targets: WatchTargets,
): Promise<SavedWatchesResponse> {
  noteOpened(cluster);
  const own = ownWatches(cluster);
  const position = recordedHistoryOf(cluster).newestId;
  const unread = new Set<number>();
  const endMs = performance.now() + countingMs;
  const watches: SavedWatch[] = [];
  for (const watch of own) {
    const { path, mode, muted, target, since, pausedAt, resumedAt, seen, seenAt } = watch;
    const ids = muted === 1 ? [] : await unreadIds(cluster, watch, position);
    for (const id of ids) unread.add(id);
    const pause = pausedAt === null ? null : { from: pausedAt, to: resumedAt };
    const targetFault = targets.faultOf(cluster, watch);
    const facts = { path, mode, isMuted: muted === 1, target, targetFault, since, pause, seen, seenAt };
    const status = visibleStatus(cluster, watch);
    const differences = ids.length === 0 ? 0 : await differencesOf(cluster, watch, endMs);
    watches.push({ ...facts, ignored: [...watch.ignored], ...status, unread: ids.length, differences });
  }
  return {
    watches,
    unread: Math.min(unread.size, watchLimits.unread),
    position,
    source: clusterRecorder(cluster).followsLeader ? 'leader' : 'watch',
    values: cluster.history.recorder === false ? 'memory' : 'disk',
  };
}

type Wanted = SavedWatchesRequest['watches'][number];

function changedWatch(
  cluster: ClusterSettings,
  targets: WatchTargets,
  known: StoredWatch,
  wanted: Wanted,
): StoredWatch {
  const { mode = known.mode, isMuted = known.muted === 1, target = known.target } = wanted;
  const now = clock.now();
  const position = recordedHistoryOf(cluster).newestId;
  const isNewMode = mode !== known.mode;
  const watch: StoredWatch = {
    ...known,
    mode,
    ignored: wanted.ignored === undefined ? known.ignored : ignoredBelow(known.path, wanted.ignored),
    reader: currentReader(false),
    muted: isMuted ? 1 : 0,
    openedAt: now,
    target,
    ...(isNewMode && { since: now }),
    // Its changes were not counted while it was muted.
    ...(known.muted === 1 && !isMuted && { seen: position }),
    ...(isPaused(known) && { resumedAt: now }),
  };
  if (target === null) return { ...watch, actor: null };
  if (wanted.target === undefined && !isNewMode) return watch;
  requireSettings();
  targets.require(cluster, target);
  const actor = JSON.stringify({ ...currentActor(), reason: null });
  return { ...watch, actor, ...((target !== known.target || isNewMode) && { sent: position }) };
}

/** Audits a change of the alert target, because a target sends the watched values out of the console. */
function auditTarget(
  { id }: ClusterSettings,
  path: string,
  before: string | null,
  after: string | null,
): void {
  if (before === after) return;
  const act = after === null ? 'watchTargetRemoved' : 'watchTarget';
  recordAuditEvent({ act, cluster: id, paths: [path], details: { name: after ?? before } });
}

/** Waits until the recorder has caught up. Otherwise a new watch would report changes from before it was added. */
async function recordEarlierChanges(cluster: ClusterSettings): Promise<void> {
  const session = clusterSession(cluster);
  const { state } = clusterRecorder(cluster);
  if ((state !== 'level' && state !== 'lagging') || session.view().state !== 'connected') return;
  try {
    await session.use().sync('/');
    await waitForRecorder(cluster, { stats: [] });
  } catch (error) {
    if (!isConnectionFault(error)) throw error;
  }
}

export async function saveWatches(
  cluster: ClusterSettings,
  targets: WatchTargets,
  request: SavedWatchesRequest,
): Promise<SavedWatchesResponse> {
  const watches = clusterWatches(cluster);
  const owner = userKey();
  const own = new Set(ownWatches(cluster).map(({ path }) => path));
  if (request.watches.some(({ path }) => !own.has(path))) await recordEarlierChanges(cluster);
  const position = recordedHistoryOf(cluster).newestId;
  const saved = new Map<string, StoredWatch>();
  for (const wanted of request.watches) {
    const { path, mode = 'subtree' } = wanted;
    requireWatchPath(path);
    requireVisible(cluster, path);
    const known =
      saved.get(path) ?? watches.find(owner, path) ?? newWatch(owner, { path, mode }, position, clock.now());
    saved.set(path, changedWatch(cluster, targets, known, wanted));
  }
  const before = new Map(
    watches.all.filter((one) => one.owner === owner).map((one) => [one.path, one.target]),
  );
  const { size } = new Set([...before.keys(), ...saved.keys()]);
  if (size > watchLimits.watches)
    throw new ApiError(
      'TOO_MANY',
      `You can have at most ${watchLimits.watches} watches on ${cluster.id}; this would be ${size}. Remove one first.`,
    );
  watches.save([...saved.values()]);
  for (const { path, target } of saved.values()) auditTarget(cluster, path, before.get(path) ?? null, target);
  watches.notices.listChanged(owner);
  await watches.whenStarted([...saved.values()]);
  return listWatches(cluster, targets);
}

export function removeWatch(
  cluster: ClusterSettings,
  targets: WatchTargets,
  path: string,
): Promise<SavedWatchesResponse> {
  const watches = clusterWatches(cluster);
  const removed = ownWatches(cluster).filter((watch) => watch.path === path);
  watches.save([], removed);
  for (const { target } of removed) auditTarget(cluster, path, target, null);
  watches.notices.listChanged(userKey());
  return listWatches(cluster, targets);
}

export function markSeen(
  cluster: ClusterSettings,
  targets: WatchTargets,
  { upTo, watch: path }: SeenRequest,
): Promise<SavedWatchesResponse> {
  const watches = clusterWatches(cluster);
  const seen = Math.min(upTo, recordedHistoryOf(cluster).newestId);
  const unread = chosenWatches(cluster, path).filter((watch) => watch.seen < seen);
  watches.note(unread.map((watch) => ({ ...watch, seen, seenAt: clock.now() })));
  if (unread.length > 0) watches.notices.listChanged(userKey());
  return listWatches(cluster, targets);
}
