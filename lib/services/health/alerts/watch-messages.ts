import 'server-only';
import { ApiError, shortened } from '@/lib/api/errors';
import { watchPage } from '@/lib/api/problem-page';
import { minuteMs } from '@/lib/base/duration';
import { hideSecrets, hideSecretsInData } from '@/lib/base/secrets/hide';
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
import { compared } from '@/lib/services/history/watches/net/comparison';
import { summedLists } from '@/lib/services/history/watches/net/differences';
import type { WatchTargets } from '@/lib/services/history/watches/saved-watches';
import { noteSent, sentWriteOf, type SentWrite } from '@/lib/services/history/watches/sent-writes';
import { scanWatched, type IdRange } from '@/lib/services/history/watches/watch-scan';
import { watchKey as keyOf, type StoredWatch } from '@/lib/services/history/watches/watch-store';
import { linkTo } from './links';
import { activeTargets, type ActiveTarget } from './targets';
import { watchText } from './watch-text';

/** Sends the differences of watches to alert targets, as their users may see them at that time. A burst is one message. */

const roundMs = 5_000;
/** Changes that do not stop are sent after this time, and a watch sends no sooner than this after its last message. */
const burstMs = minuteMs;
const retryMsMax = 10 * minuteMs;
/** Of each list that a webhook gets. */
const linesMax = 100;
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

/** Returns when the first change happened, or null if there are only gaps. It notes the writes that count as sent. */
async function noteChanges(
  cluster: ClusterSettings,
  watch: StoredWatch,
  upTo: number,
): Promise<{ readonly since: number; readonly hasGap: boolean } | null> {
  const lastWrites = new Map<string, SentWrite>();
  let since = clock.now();
  let hasGap = false;
  let hasChange = false;
  for await (const { changes } of scanWatched(cluster, [watch], { after: watch.sent, upTo }))
    for (const change of changes) {
      hasChange ||= change.kind !== 'gap';
      for (const write of sentWriteOf(change))
        if (!lastWrites.has(write.path) && lastWrites.size < lastWritesMax) lastWrites.set(write.path, write);
      // A short gap of one watch follows every fast recursive delete on old members.
      hasGap ||=
        change.kind === 'gap' && (change.before !== null || change.path === '/' || change.thinned > 0);
      since = Math.min(since, change.atMs);
    }
  noteSent(cluster, [...lastWrites.values()]);
  return hasChange ? { since, hasGap } : null;
}

/** Returns the differences since the last message, and the id up to which they are compared. */
async function unsent(cluster: ClusterSettings, watch: StoredWatch) {
  const query = { after: Math.max(watch.sent, watch.added), endMs: Infinity };
  return compared(cluster, watch, query, async (comparison) => {
    const { position, comparedFrom } = comparison;
    const lists = await summedLists(cluster, comparison, { limit: linesMax, hidesSecrets: true });
    // These have compared their secrets before they hid them.
    const hidden = ['preview', 'before', 'after'];
    return { lists: hideSecretsInData(lists!, hidden), position, isCut: comparedFrom !== null };
  });
}

/** Returns the id up to which the target has the changes, or null if it failed. */
async function send(
  cluster: ClusterSettings,
  watch: StoredWatch,
  { delivery }: ActiveTarget,
): Promise<number | null> {
  const { lists, position, isCut } = await unsent(cluster, watch);
  const noted = await noteChanges(cluster, watch, position);
  // A restart of the console is not news, unless something changed meanwhile.
  if (noted === null) return position;
  const { count, applications, znodes, groups, more } = lists;
  const path = hideSecrets(watch.path);
  const text = watchText(path, lists, { hasGap: noted.hasGap || isCut });
  const facts = {
    cluster: cluster.id,
    kind: 'watch',
    member: null,
    tone: 'warn',
    since: noted.since,
    text,
  } as const;
  const differences = { watch: path, count, applications, znodes, groups, more };
  const isSent = await delivery.notify(
    { ...facts, differences, ...linkTo(watchPage(cluster.id, watch.path)) },
    clock.now(),
  );
  return isSent ? position : null;
}

async function follow(
  cluster: ClusterSettings,
  watch: StoredWatch,
  target: ActiveTarget,
  own: Progress,
): Promise<void> {
  const upTo = recordedHistoryOf(cluster).newestId;
  const now = clock.now();
  const isBusy = await hasChanges(cluster, watch, { after: Math.max(own.checked, watch.sent), upTo });
  own.checked = upTo;
  if (isBusy) own.foundAt ??= now;
  if (own.foundAt === null || (isBusy && Math.abs(now - own.foundAt) < burstMs)) return;
  if (Math.abs(now - own.triedAt) < Math.min(retryMsMax, burstMs * 2 ** Math.max(0, own.failures - 1)))
    return;
  own.triedAt = now;
  const sent = await send(cluster, watch, target);
  own.failures = sent === null ? own.failures + 1 : 0;
  if (sent === null || hasEnded(cluster)) return;
  own.foundAt = null;
  // This is stored only after sending, so a console that is killed in between sends the message again.
  markSent(cluster, watch, sent);
}

async function sendDue(cluster: ClusterSettings): Promise<void> {
  const watches = clusterWatches(cluster);
  const all = progressOf(cluster);
  const sending = watches.running.filter(({ target }) => target !== null);
  const keys = new Set(sending.map(keyOf));
  for (const key of all.keys()) if (!keys.has(key)) all.delete(key);
  const rounds = sending.map(async (watch) => {
    const target = findTarget(cluster, watch.target);
    const actor = senderOf(cluster, watch);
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
