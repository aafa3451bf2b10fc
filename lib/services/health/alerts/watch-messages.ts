import 'server-only';
import { ApiError, shortened } from '@/lib/api/errors';
import { MergedWrites } from '@/lib/api/merged-writes';
import { watchPage } from '@/lib/api/problem-page';
import { minuteMs } from '@/lib/base/duration';
import { parseStored } from '@/lib/base/stored-json';
import { clock } from '@/lib/config/clock';
import { consoleHost, onStop } from '@/lib/config/host';
import { hasEnded, perCluster } from '@/lib/config/per-cluster';
import type { ClusterSettings } from '@/lib/config/settings';
import { isRehearsal } from '@/lib/config/standby';
import { asActor, type Actor } from '@/lib/services/core/access/actor';
import { mayChangeSettings } from '@/lib/services/core/access/person';
import { presentActor } from '@/lib/services/core/access/still-valid';
import { storedActor } from '@/lib/services/core/access/stored-actor';
import { currentVisibility } from '@/lib/services/core/access/visibility';
import { recordedHistoryOf } from '@/lib/services/core/journal/recorded-history';
import { every } from '@/lib/services/core/periodic/every';
import { clusterWatches } from '@/lib/services/history/watches/cluster-watches';
import { recordedWrites } from '@/lib/services/history/watches/matching';
import type { WatchTargets } from '@/lib/services/history/watches/saved-watches';
import { noteSent, sentWriteOf, type SentWrite } from '@/lib/services/history/watches/sent-writes';
import { scanWatched, type IdRange } from '@/lib/services/history/watches/watch-scan';
import { watchKey as keyOf, type StoredWatch } from '@/lib/services/history/watches/watch-store';
import { watchedRows } from '@/lib/services/history/watches/watched-changes';
import { linkTo } from './links';
import { activeTargets, type ActiveTarget } from './targets';
import { watchText } from './watch-text';

/** Sends the changes of watches to alert targets, as their users may see them at that time. A burst is one message. */

const roundMs = 5_000;
/** Changes that do not stop are sent after this time, and a watch sends no sooner than this after its last message. */
const burstMs = minuteMs;
const retryMsMax = 10 * minuteMs;
const linesMax = 10;
/** Only the znodes that were written last can be counted again by the next message. */
const lastWritesMax = 5_000;

interface Progress {
  readonly target: string;
  /** The changes up to this id have been looked at. */
  checked: number;
  /** When unsent changes were first found. */
  foundAt: number | null;
  triedAt: number;
  failures: number;
}

const progressOf = perCluster('watchMessages', (_: ClusterSettings) => new Map<string, Progress>(), 'forget');

const findTarget = ({ id }: ClusterSettings, name: string | null): ActiveTarget | undefined =>
  activeTargets().find((one) => one.name === name && one.delivery.covers(id));

/** Returns null if the user may no longer send this watch. */
function senderOf({ id }: ClusterSettings, { actor: text, path }: StoredWatch): Actor | null {
  const actor = text === null ? null : presentActor(parseStored(storedActor, text, 'user of a watch'));
  if (actor === null || !mayChangeSettings(actor.person)) return null;
  return currentVisibility(id, actor).showsName(path) ? actor : null;
}

export const watchTargets: WatchTargets = {
  require(cluster, name) {
    if (findTarget(cluster, name) === undefined)
      throw new ApiError(
        'UNKNOWN_TARGET',
        `No alert target of ${cluster.id} is named "${shortened(name, 100)}".`,
      );
  },
  faultOf(cluster, watch) {
    if (watch.target === null) return null;
    if (findTarget(cluster, watch.target) === undefined) return 'removed';
    if (senderOf(cluster, watch) === null) return 'forbidden';
    const progress = progressOf(cluster).get(keyOf(watch));
    return progress?.target === watch.target && progress.failures > 0 ? 'failing' : null;
  },
};

function markSent(cluster: ClusterSettings, { owner, path, target }: StoredWatch, sent: number): void {
  const watches = clusterWatches(cluster);
  const now = watches.find(owner, path);
  if (now?.target === target && now.sent < sent) watches.note([{ ...now, sent }]);
}

async function hasChanges(cluster: ClusterSettings, watch: StoredWatch, range: IdRange): Promise<boolean> {
  for await (const { changes } of scanWatched(cluster, [watch], range)) if (changes.length > 0) return true;
  return false;
}

/** Returns whether the target has the changes. */
async function send(
  cluster: ClusterSettings,
  watch: StoredWatch,
  { delivery }: ActiveTarget,
  upTo: number,
): Promise<boolean> {
  const merged = new MergedWrites(recordedWrites, 1);
  const totals = { changes: 0, unlisted: 0, hasGap: false };
  const lastWrites = new Map<string, SentWrite>();
  let since = clock.now();
  for await (const { changes } of scanWatched(cluster, [watch], { after: watch.sent, upTo }))
    for (const change of changes) {
      const count = change.kind === 'gap' ? 0 : 1 + change.thinned;
      totals.changes += count;
      for (const write of sentWriteOf(change))
        if (!lastWrites.has(write.path) && lastWrites.size < lastWritesMax) lastWrites.set(write.path, write);
      // A short gap of one watch follows every fast recursive delete on old members.
      totals.hasGap ||=
        change.kind === 'gap' && (change.before !== null || change.path === '/' || change.thinned > 0);
      since = Math.min(since, change.atMs);
      if (change.kind === 'gap' || merged.merge(change)) continue;
      if (merged.kept.length < linesMax) merged.keep(change);
      else totals.unlisted += count;
    }
  // A restart of the console is not news, unless something changed meanwhile.
  if (totals.changes === 0) return true;
  noteSent(cluster, [...lastWrites.values()]);
  const text = watchText(watch.path, await watchedRows(cluster, merged.kept), totals);
  const facts = { cluster: cluster.id, kind: 'watch', member: null, tone: 'warn', since, text } as const;
  return delivery.notify({ ...facts, ...linkTo(watchPage(cluster.id, watch.path)) }, clock.now());
}

async function follow(
  cluster: ClusterSettings,
  watch: StoredWatch,
  target: ActiveTarget,
  own: Progress,
): Promise<void> {
  const [upTo, now] = [recordedHistoryOf(cluster).newestId, clock.now()];
  const isBusy = await hasChanges(cluster, watch, { after: Math.max(own.checked, watch.sent), upTo });
  own.checked = upTo;
  if (isBusy) own.foundAt ??= now;
  if (own.foundAt === null || (isBusy && Math.abs(now - own.foundAt) < burstMs)) return;
  if (Math.abs(now - own.triedAt) < Math.min(retryMsMax, burstMs * 2 ** Math.max(0, own.failures - 1)))
    return;
  own.triedAt = now;
  own.failures = (await send(cluster, watch, target, upTo)) ? 0 : own.failures + 1;
  if (own.failures > 0 || hasEnded(cluster)) return;
  own.foundAt = null;
  markSent(cluster, watch, upTo);
}

async function sendDue(cluster: ClusterSettings): Promise<void> {
  const watches = clusterWatches(cluster);
  const all = progressOf(cluster);
  const sending = watches.running.filter(({ target }) => target !== null);
  const keys = new Set(sending.map(keyOf));
  for (const key of all.keys()) if (!keys.has(key)) all.delete(key);
  const rounds = sending.map(async (watch) => {
    const [target, actor] = [findTarget(cluster, watch.target), senderOf(cluster, watch)];
    if (target === undefined || actor === null) return watches.pauseIdle([watch]);
    const known = all.get(keyOf(watch));
    const own =
      known?.target === target.name
        ? known
        : { target: target.name, checked: 0, foundAt: null, triedAt: -Infinity, failures: 0 };
    all.set(keyOf(watch), own);
    await asActor(actor, () => follow(cluster, watch, target, own));
  });
  await settled(rounds);
}

/** One watch that fails must not keep the others from sending. */
async function settled(work: readonly Promise<void>[]): Promise<void> {
  for (const result of await Promise.allSettled(work)) if (result.status === 'rejected') throw result.reason;
}

export const sendWatchMessages = (): Promise<void> =>
  settled(isRehearsal() ? [] : consoleHost().settings.clusters.map(sendDue));

export function startWatchMessages(): void {
  onStop('work', every('watchMessages', roundMs, sendWatchMessages).stop);
}
