import { QueryClient, QueryObserver } from '@tanstack/react-query';
import * as fc from 'fast-check';
import { expect, onTestFinished, test } from 'vitest';
import { liveStatusOf, type LiveFacts } from '@/components/layout/live/live-state';
import { sessionState } from '@/lib/api/clusters';
import { refetchPolled, staleSince } from '@/lib/queries/polled';

const now = 1_000_000;
const live: LiveFacts = {
  isOffline: false,
  isLoginWanted: false,
  isStreamLost: false,
  isPaused: false,
  isSnapshot: false,
  session: 'connected',
  staleAt: null,
  readings: [],
};

test.each<[Partial<LiveFacts>, string]>([
  [{}, 'live good'],
  [{ session: 'idle', readings: [{ busy: true }] }, 'live good'],
  [{ isPaused: true }, 'paused warn'],
  [{ isStreamLost: true }, 'streamLost warn'],
  [{ readings: [{ isPast: true }] }, 'past quiet'],
  [{ readings: [{ at: now - 60_000 }] }, 'asOf quiet'],
  [{ readings: [{ at: now }, { at: now - 301_000 }] }, 'asOf warn'],
  [{ staleAt: now, isPaused: true }, 'stale danger'],
  [{ staleAt: now, session: 'disconnected' }, 'disconnected danger'],
  [{ isOffline: true, isLoginWanted: true }, 'loginExpired warn'],
  [{ isLoginWanted: true }, 'live good'],
  [{ isOffline: true, session: 'disconnected' }, 'offline danger'],
])('%j is shown as %s', (facts, expected) => {
  const { kind, tone } = liveStatusOf({ ...live, ...facts }, now);
  expect(`${kind} ${tone}`).toBe(expected);
});

test('no combination of reasons is shown as live, and stale data is always loud', async () => {
  const yes = fc.constant(true);
  const reasons = fc.record(
    {
      isOffline: yes,
      isStreamLost: yes,
      isPaused: yes,
      isSnapshot: yes,
      session: fc.constantFrom(...sessionState.exclude(['connected', 'idle']).options),
      staleAt: fc.nat(now),
      readings: fc.array(fc.oneof(fc.record({ at: fc.nat(now) }), fc.record({ isPast: yes })), {
        minLength: 1,
      }),
    },
    { requiredKeys: [] },
  );
  await fc.assert(
    fc.property(reasons, (facts) => {
      const { kind, tone, at } = liveStatusOf({ ...live, ...facts }, now);
      expect(kind === 'live').toBe(Object.keys(facts).length === 0);
      if (facts.staleAt === undefined) return;
      expect(tone).toBe('danger');
      expect(at).toBeLessThanOrEqual(facts.staleAt);
    }),
    { numRuns: 2_000 },
  );
});

/** A query on screen, whose data arrived at time 5. */
function shown(
  client: QueryClient,
  refetchInterval: number | false | undefined,
  queryFn: () => Promise<number>,
) {
  const data = { initialData: 0, initialDataUpdatedAt: 5, staleTime: Infinity };
  const queryKey = [String(refetchInterval)];
  const observer = new QueryObserver(client, { ...data, queryKey, queryFn, refetchInterval, retry: false });
  const leave = observer.subscribe(() => undefined);
  onTestFinished(leave);
  return { leave, value: () => client.getQueryData(queryKey) };
}

test('Refresh reads polled and paused queries, but not those that are read on request', async () => {
  const client = new QueryClient();
  const queries = ([1e6, false, undefined] as const).map((every) => shown(client, every, async () => 1));
  await refetchPolled(client);
  expect(queries.map(({ value }) => value())).toEqual([1, 1, 0]);
});

test('data is stale after a failed refresh, for as long as it is on screen', async () => {
  const client = new QueryClient();
  const { leave } = shown(client, 1e6, () => Promise.reject(new Error('refused')));
  expect(staleSince(client, now)).toBeNull();
  await refetchPolled(client);
  expect(staleSince(client, now)).toBe(5);
  leave();
  expect(staleSince(client, now)).toBeNull();
});

test('data is stale while its refresh takes more than 15 seconds', async () => {
  const client = new QueryClient();
  const replies: ((value: number) => void)[] = [];
  shown(client, 1e6, () => new Promise((resolve) => replies.push(resolve)));
  const refreshed = refetchPolled(client);
  expect([0, 15_000, 16_000].map((ms) => staleSince(client, now + ms))).toEqual([null, null, 5]);
  replies[0]!(1);
  await refreshed;
  expect(staleSince(client, now + 17_000)).toBeNull();
});
