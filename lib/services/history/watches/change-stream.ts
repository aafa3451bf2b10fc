import 'server-only';
import { ApiError, shortened } from '@/lib/api/errors';
import type { StreamedGap } from '@/lib/api/saved-watches';
import { watchLimits, watchScopes, type WatchFilter } from '@/lib/api/watch-modes';
import { minuteMs } from '@/lib/base/duration';
import { clock } from '@/lib/config/clock';
import type { ClusterSettings } from '@/lib/config/settings';
import { timeOfId } from '@/lib/data/history/change-ids';
import { asActor, currentActor } from '@/lib/services/core/access/actor';
import { callerValidator, userKey } from '@/lib/services/core/access/caller';
import { requireVisible } from '@/lib/services/core/access/visibility';
import { fromChroot } from '@/lib/services/core/clusters/chroot';
import { recordedHistoryOf } from '@/lib/services/core/journal/recorded-history';
import { asPurpose } from '@/lib/services/core/meter/meter';
import { eventStreamHeaders } from '@/lib/services/tree/live/sse';
import { heartbeatMs } from '@/lib/services/tree/live/stream';
import { Coverage } from '../recorder/coverage';
import { clusterWatches, type ClusterWatches } from './cluster-watches';
import { filterKey } from './matching';
import { visibleStatus } from './own-watches';
import { SentWrites } from './sent-writes';
import { streamEvents } from './streamed-changes';
import { restAfter } from './watch-notices';
import { requireWatchPath } from './watch-path';
import { currentReader } from './watch-reader';
import type { ScannedWatch } from './watch-scan';
import { isOfScript, newWatch, scriptOwner, watchKey } from './watch-store';

/**
 * The stream of GET /changes/stream. It reads the history at the script's own pace, so a slow script holds no queue, and
 * resuming is the same as continuing.
 */

/** A stream authenticated by a proxy ends after this time, because only a new request confirms that login. */
const proxyMs = 10 * minuteMs;

const message = (name: string, data: unknown, id: number | null): string =>
  `event: ${name}\n${id === null ? '' : `id: ${id}\n`}data: ${JSON.stringify(data)}\n\n`;

function filtersOf(cluster: ClusterSettings, query: URLSearchParams): WatchFilter[] {
  const paths = [...new Set(query.getAll('path'))];
  const text = query.get('mode') ?? 'subtree';
  const mode = watchScopes.find((one) => one === text);
  if (mode === undefined)
    throw new ApiError(
      'BAD_REQUEST',
      `The mode is one of ${watchScopes.join(', ')}; it is "${shortened(text, 100)}".`,
    );
  if (paths.length === 0 || paths.length > watchLimits.watches)
    throw new ApiError(
      'BAD_REQUEST',
      `Give 1 to ${watchLimits.watches} paths, as in ?path=/config; there are ${paths.length}.`,
    );
  for (const path of paths) {
    requireWatchPath(path);
    requireVisible(cluster, path);
  }
  return paths.map((path) => ({ path, mode }));
}

function lastIdOf(request: Request, query: URLSearchParams): number | null {
  const text = request.headers.get('last-event-id') ?? query.get('lastEventId') ?? '';
  if (text === '') return null;
  if (/^\d+$/.test(text) && Number.isSafeInteger(Number(text))) return Number(text);
  throw new ApiError(
    'BAD_REQUEST',
    `Last-Event-ID is the id of an event of this stream; it is "${shortened(text, 100)}".`,
  );
}

/** Each token of a user has its own watches, because its limits can differ. */
function currentCaller(): string {
  const { person } = currentActor();
  const token = person === null || person === 'console' ? undefined : person.facts['token'];
  return token === undefined ? userKey() : `${userKey()}\n${token}`;
}

/** Stores the filters that the caller's scripts do not have yet. */
function register(cluster: ClusterSettings, watches: ClusterWatches, filters: readonly WatchFilter[]): void {
  const { streams, scriptWatches } = watchLimits;
  if (watches.notices.scripts.size >= streams)
    throw new ApiError(
      'TOO_MANY',
      `${streams} streams of changes are open on ${cluster.id}, which is the limit.`,
    );
  const caller = currentCaller();
  const reader = currentReader(true);
  const stale = ({ path, mode }: WatchFilter): boolean =>
    watches.find(scriptOwner(mode, caller), path)?.reader !== reader;
  if (!filters.some(stale)) return;
  // First remove the watches of a deleted account with the same name, so that the caller does not inherit them.
  watches.cover();
  const known = new Set(watches.all.filter(isOfScript).map(filterKey));
  const { size } = new Set([...known, ...filters.map(filterKey)]);
  if (size > known.size && size > scriptWatches)
    throw new ApiError(
      'TOO_MANY',
      `Scripts can stream at most ${scriptWatches} paths of ${cluster.id} within an hour; this would be ${size}.`,
    );
  const position = recordedHistoryOf(cluster).newestId;
  const saved = filters.map((filter) => {
    const owner = scriptOwner(filter.mode, caller);
    // In 0.7.0, all scripts shared their watches.
    const earlier =
      watches.find(owner, filter.path) ?? watches.find(scriptOwner(filter.mode, ''), filter.path);
    return { ...(earlier ?? newWatch(owner, filter, position, clock.now())), owner, reader };
  });
  watches.save(saved);
}

class ChangeStream {
  private readonly watches: ClusterWatches;
  private readonly keys: readonly string[];
  private readonly caller = currentCaller();
  private readonly sent = new SentWrites();
  private isOpen = true;
  private isBehind = true;
  private wake: () => void = () => undefined;
  private readonly onChanges = (filters: ReadonlySet<string>): void => {
    if (!this.keys.some((key) => filters.has(key))) return;
    this.isBehind = true;
    this.wake();
  };

  constructor(
    private readonly cluster: ClusterSettings,
    private readonly filters: readonly WatchFilter[],
    private readonly mayRead: () => boolean,
  ) {
    const watches = (this.watches = clusterWatches(cluster));
    this.keys = filters.map(filterKey);
    register(cluster, watches, filters);
    watches.notices.scripts.add(this.onChanges);
    watches.streams.set(this.close, this.stored().map(watchKey));
  }

  readonly close = (): void => {
    if (!this.isOpen) return;
    const { watches } = this;
    this.isOpen = false;
    watches.notices.scripts.delete(this.onChanges);
    watches.streams.delete(this.close);
    watches.note(this.stored().map((watch) => ({ ...watch, openedAt: clock.now() })));
    this.wake();
  };

  private stored() {
    return this.filters.flatMap(
      ({ path, mode }) => this.watches.find(scriptOwner(mode, this.caller), path) ?? [],
    );
  }

  /** Returns the gaps after an event id: the history has expired since, or a path was not being recorded yet. */
  private gapsAfter(id: number): StreamedGap[] {
    const history = recordedHistoryOf(this.cluster);
    const from = id === 0 ? null : timeOfId(id);
    const to = clock.now();
    if (id > history.newestId) return [{ path: '/', from: null, to, compared: false }];
    if (history.hasExpiredAfter(id)) return [{ path: '/', from, to: history.sinceMs ?? to, compared: false }];
    const coverage = Coverage.of(history);
    const isRecorded = (path: string): boolean =>
      coverage.of(fromChroot(this.cluster, path), from ?? 0) === 'all';
    const late = this.stored().filter(({ path, started }) => (started ?? Infinity) > id && !isRecorded(path));
    return late.map(({ path }) => ({ path, from, to, compared: false }));
  }

  private states(): string {
    const watches = this.stored().map((watch) => ({
      path: watch.path,
      mode: watch.mode,
      ...visibleStatus(this.cluster, watch),
    }));
    // The cost figures change all the time, and must not trigger a `state` event.
    return JSON.stringify({
      watches: watches.map(({ znodes: _, bytes: _b, readsPerMinute: _r, ...watch }) => watch),
    });
  }

  private rest(ms: number, endsEarly: boolean): Promise<void> {
    return new Promise((resolve) => {
      const timer = setTimeout(resolve, ms).unref();
      this.wake = () => {
        if (!endsEarly && this.isOpen) return;
        clearTimeout(timer);
        resolve();
      };
    });
  }

  async *texts(lastId: number | null): AsyncGenerator<string, void> {
    const history = recordedHistoryOf(this.cluster);
    const openedAt = history.newestId;
    await this.watches.whenStarted(this.stored());
    if (!this.isOpen) return;
    const started = Math.max(...this.stored().map((watch) => watch.started ?? 0));
    let after = lastId === null ? Math.max(openedAt, started) : Math.min(lastId, history.newestId);
    let states = this.states();
    yield `retry: 1000\nevent: ready\nid: ${after}\ndata: ${states}\n\n`;
    if (lastId !== null) for (const gap of this.gapsAfter(lastId)) yield message('gap', gap, null);
    while (this.isOpen && this.mayRead()) {
      const upTo = history.newestId;
      const scanned = this.stored().map((watch): ScannedWatch => ({
        ...watch,
        added: 0,
        ...(lastId !== null && { started: 0 }),
      }));
      let count = 0;
      this.isBehind = false;
      // The script reads so slowly that changes left the history before they were sent.
      if (after < upTo && after !== lastId && history.hasExpiredAfter(after))
        yield message('gap', this.gapsAfter(after)[0], null);
      for await (const { name, id, data } of streamEvents(
        this.cluster,
        scanned,
        { after, upTo },
        this.sent,
      )) {
        if (!this.isOpen || !this.mayRead()) return;
        count += 1;
        yield message(name, data, id);
      }
      after = upTo;
      if (!this.isOpen) return;
      if (states !== (states = this.states())) yield `event: state\ndata: ${states}\n\n`;
      if (count > 0) await this.rest(restAfter(count), false);
      if (this.isBehind || !this.isOpen) continue;
      await this.rest(heartbeatMs, true);
      if (!this.isBehind) yield ': heartbeat\n\n';
    }
  }
}

export function changeStream(cluster: ClusterSettings, request: Request): Response {
  const query = new URL(request.url).searchParams;
  const filters = filtersOf(cluster, query);
  const lastId = lastIdOf(request, query);
  const actor = currentActor();
  const stream = new ChangeStream(cluster, filters, callerValidator(request, proxyMs));
  const texts = stream.texts(lastId);
  const encoder = new TextEncoder();
  let isCancelled = false;
  request.signal.addEventListener('abort', stream.close, { once: true });
  if (request.signal.aborted) stream.close();
  const body = new ReadableStream<Uint8Array>({
    async pull(controller) {
      try {
        const { done, value } = await asActor(actor, () => asPurpose(cluster.id, 'live', () => texts.next()));
        if (done === true) stream.close();
        if (isCancelled) return;
        if (done === true) controller.close();
        else controller.enqueue(encoder.encode(value));
      } catch (error) {
        stream.close();
        throw error;
      }
    },
    cancel() {
      isCancelled = true;
      stream.close();
    },
  });
  return new Response(body, { headers: eventStreamHeaders });
}
