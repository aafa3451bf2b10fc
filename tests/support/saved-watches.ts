import { expect, onTestFinished } from 'vitest';
import * as allChanges from '@/app/api/clusters/[cluster]/changes/route';
import * as stream from '@/app/api/clusters/[cluster]/changes/stream/route';
import * as events from '@/app/api/clusters/[cluster]/events/route';
import * as changes from '@/app/api/clusters/[cluster]/saved-watches/changes/route';
import * as differences from '@/app/api/clusters/[cluster]/saved-watches/differences/route';
import * as watches from '@/app/api/clusters/[cluster]/saved-watches/route';
import * as seen from '@/app/api/clusters/[cluster]/saved-watches/seen/route';
import type {
  SavedWatch,
  SavedWatchesRequest,
  SavedWatchesResponse,
  WatchedChange,
} from '@/lib/api/saved-watches';
import type { RouteHandler } from '@/lib/services/http';
import { callRoute, type CallOptions, type Handler, type QueryOf, type RouteReply } from './console-host';
import { until } from './wait';

/** A row in short: `set /a 1 → 2`, with `?` for an unknown value and `+3` for merged changes. */
export function lineOf({ kind, path, preview, recorded }: WatchedChange): string {
  const values = [preview?.unknown && '?', preview?.omitted, preview?.before, preview?.after].filter(Boolean);
  const marks = [recorded?.compared && 'compared', recorded?.thinned && `+${recorded.thinned}`];
  return [kind, path, kind === 'acl' ? '' : values.join(' → '), ...marks].filter(Boolean).join(' ');
}

export interface SentEvent {
  readonly name: string;
  readonly id: string | undefined;
  // oxlint-disable-next-line typescript/no-explicit-any -- each test knows the event it waits for
  readonly data: any;
}

async function openStream(
  route: RouteHandler,
  cluster: string,
  query: string,
  headers: Record<string, string>,
) {
  const closing = new AbortController();
  const close = (): void => closing.abort();
  onTestFinished(close);
  const request = new Request(`http://127.0.0.1:3000/api?${query}`, { headers, signal: closing.signal });
  const response = await route(request, { params: Promise.resolve({ cluster }) });
  expect(response.status, response.ok ? '' : await response.text()).toBe(200);
  let text = '';
  const ended = response
    .body!.pipeThrough(new TextDecoderStream())
    .pipeTo(new WritableStream({ write: (chunk) => void (text += chunk) }));
  const all = (name?: string): SentEvent[] =>
    [...text.matchAll(/^event: (.+)\n(?:id: (.+)\n)?data: (.*)\n\n/gm)]
      .map(([, event, id, data]) => ({ name: event!, id, data: JSON.parse(data!) }))
      .filter((event) => name === undefined || event.name === name);
  const untilCount = (name: string, count: number) =>
    until(`${count} events ${name}`, () => (all(name).length >= count ? all(name) : undefined));
  return { all, untilCount, ended, close, text: () => text };
}

/** The routes of one user's watches, on the services in this process. */
export function watchesOf(cluster: string, headers: Record<string, string> = {}) {
  const call = <Route extends Handler>(handler: Route, method: string, options: CallOptions<Route> = {}) =>
    callRoute(handler, method, cluster, { ...options, headers });
  const ok = async <Route extends Handler>(reply: Promise<RouteReply<Route>>) => {
    const { status, body } = await reply;
    expect(status, JSON.stringify(body)).toBe(200);
    return body;
  };
  const list = (): Promise<SavedWatchesResponse> => ok(call(watches.GET, 'GET'));
  const put = (...wanted: SavedWatchesRequest['watches']) =>
    call(watches.PUT, 'PUT', { body: { watches: wanted } });
  const page = (query: QueryOf<typeof changes.GET> = {}) => ok(call(changes.GET, 'GET', { query }));
  const untilState = (path: string, state: SavedWatch['state']): Promise<SavedWatch> =>
    until(`${path} is ${state}`, async () =>
      (await list()).watches.find((one) => one.path === path && one.state === state),
    );
  /** Oldest first. */
  const rows = async (watch?: string): Promise<WatchedChange[]> => {
    const all: WatchedChange[] = [];
    for (let next: number | null | undefined; next !== null;) {
      const body = await page({ limit: 200, ...(watch && { watch }), ...(next && { before: next }) });
      all.push(...body.changes);
      next = body.next;
    }
    return all.reverse();
  };
  const lines = async (watch?: string): Promise<string[]> => (await rows(watch)).map(lineOf);
  return {
    list,
    put,
    page,
    rows,
    lines,
    untilState,
    async add(wanted: SavedWatchesRequest['watches'][number]): Promise<SavedWatch> {
      await ok(put(wanted));
      return untilState(wanted.path, 'active');
    },
    remove: (path: string): Promise<SavedWatchesResponse> =>
      ok(call(watches.DELETE, 'DELETE', { query: { path } })),
    markSeen: (upTo: number, watch?: string): Promise<SavedWatchesResponse> =>
      ok(call(seen.PUT, 'PUT', { body: { upTo, watch } })),
    differences: (query: QueryOf<typeof differences.GET>) =>
      until('the comparison is complete', async () => {
        const body = await ok(call(differences.GET, 'GET', { query }));
        return body.isComplete ? body : undefined;
      }),
    /** The list of Changes. */
    listed: (query: QueryOf<typeof allChanges.GET>) => ok(call(allChanges.GET, 'GET', { query })),
    untilLine: (line: string, watch?: string) => expect.poll(() => lines(watch)).toContain(line),
    openChanges: (query: string, more: Record<string, string> = {}) =>
      openStream(stream.GET, cluster, query, { ...headers, ...more }),
    openEvents: () => openStream(events.GET, cluster, '', headers),
  };
}
