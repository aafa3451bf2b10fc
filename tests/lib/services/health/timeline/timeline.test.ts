import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import type { ClusterEvent, LeaderTerm } from '@/lib/api/overview';
import type { Problem } from '@/lib/api/problems';
import { timelineResponse, type TimelineEntry } from '@/lib/api/timeline';
import {
  PUT as correct,
  DELETE as remove,
  POST as restore,
} from '@/app/api/clusters/[cluster]/notes/[id]/route';
import { POST as add } from '@/app/api/clusters/[cluster]/notes/route';
import { GET as read } from '@/app/api/clusters/[cluster]/timeline/route';
import type { RouteHandler } from '@/lib/services/http';
import { JournalStore } from '@/lib/services/core/journal/journal-store';
import { openDatabase } from '@/lib/services/core/databases/database';
import { EventStore } from '@/lib/services/core/databases/events';
import { journalMigrations } from '@/lib/store/schemas/journal-schema';
import { TermStore } from '@/lib/services/core/databases/terms';
import { PeriodStore } from '@/lib/services/health/periods/period-store';
import { trackPeriods } from '@/lib/services/health/periods/periods';
import { outageEntriesOf } from '@/lib/services/health/timeline/outage-entries';
import { readTimeline } from '@/lib/services/health/timeline/timeline';
import { cluster, startServices, type ServicesHost } from '../../../../support/console-host';

/** The events of a cluster, from all the data that the console stores, on one time axis. */

const now = Date.UTC(2026, 10, 22, 12, 0, 0);
const minute = 60_000;
const event = (
  minutes: number,
  kind: ClusterEvent['kind'],
  more: Partial<ClusterEvent> = {},
): ClusterEvent => ({
  at: now + minutes * minute,
  kind,
  member: 'zk1:2181',
  from: null,
  to: null,
  ...more,
});

describe('members', () => {
  const reported = (events: readonly ClusterEvent[]) =>
    outageEntriesOf(events).map((entry) => {
      const what = entry.kind === 'member' ? entry.what : entry.kind;
      const until = entry.lasts
        ? '…'
        : entry.until === null
          ? entry.isEndUnknown
            ? '?'
            : ''
          : `–${(entry.until - now) / minute}`;
      return `${what} ${(entry.at - now) / minute}${until}`;
    });

  test('merges down and up events into one entry, and shows a member that is still down as ongoing', () => {
    const events = [
      event(1, 'memberDown', { from: 'leader' }),
      event(2, 'memberDown', { member: 'zk2:2181' }),
      event(5, 'memberUp', { to: 'follower' }),
      event(6, 'memberRestarted'),
    ];
    expect(reported(events)).toEqual(['away 1–5', 'restarted 6', 'away 2…']);
  });

  test('an outage that is followed by another one, without an end, is kept', () => {
    const lost = (minutes: number) => event(minutes, 'sessionLost', { member: null });
    const events = [event(1, 'memberDown'), lost(2), event(7, 'memberDown'), lost(8), event(9, 'memberUp')];
    expect(reported(events)).toEqual(['away 1?', 'console 2?', 'away 7–9', 'console 8…']);
  });

  test('omits role changes during an election and reports the others', () => {
    const role = (from: string, to: string) => event(1, 'roleChanged', { from, to });
    expect(reported([role('follower', 'looking'), role('looking', 'leader')])).toEqual([]);
    expect(reported([role('observer', 'follower')])).toEqual(['role 1']);
  });

  test('the entry for a lost session lasts until a new session is established', () => {
    expect(
      reported([event(1, 'sessionLost', { member: null }), event(3, 'sessionBack', { member: null })]),
    ).toEqual(['console 1–3']);
  });
});

describe('combined timeline', () => {
  const problem: Problem = {
    kind: 'slowDisk',
    tone: 'danger',
    member: 'zk1:2181',
    since: now,
    value: 1_500,
    against: 4,
    isCertain: true,
  };
  const term = (minutes: number, leader: string): LeaderTerm => ({
    leader,
    epoch: 1,
    from: now + minutes * minute,
    fromExact: true,
    to: null,
    withoutLeaderMs: null,
    withoutExact: false,
    departure: null,
  });

  function databases() {
    const metrics = openDatabase(':memory:');
    const journal = openDatabase(':memory:', journalMigrations);
    return { metrics, journal };
  }

  test('lists elections, outages, problems, changes and failed backups that overlap the range, in order', () => {
    const both = databases();
    const events = new EventStore(both.metrics);
    for (const one of [event(-40, 'memberDown'), event(-8, 'memberUp'), event(-200, 'memberRestarted')])
      events.add('main', one);
    const terms = new TermStore(both.metrics);
    terms.put('main', { term: term(-90, 'zk2:2181'), seenAt: now });
    terms.put('main', { term: term(-7, 'zk1:2181'), seenAt: now });
    const period = { problem, began: now - 30 * minute, seen: now - 5_000, ended: null };
    new PeriodStore(both.metrics).put('main', [period]);
    new JournalStore(both.journal).add({
      cluster: 'main',
      at: now - 3 * minute,
      path: '/a',
      kind: 'set',
      before: null,
      after: null,
      actor: { name: 'kim', address: null, reason: 'repair' },
      outcome: 'done',
    });
    both.journal.exec(
      `INSERT INTO backupRuns (cluster, name, at, ended, nodes, unread, bytes, fault)
       VALUES ('main', 'nightly', 1, ${now - 2 * minute}, 0, 0, 0, 'The disk is full.'),
              ('main', 'nightly', 1, ${now - minute}, 5, 0, 9, NULL)`,
    );
    const reply = readTimeline(both, 'main', { range: '15m' }, now);
    timelineResponse.parse(reply);
    const short = ({ kind, at, lasts }: TimelineEntry) => `${kind} ${(at - now) / minute}${lasts ? '…' : ''}`;
    expect(reply.entries.map(short)).toEqual([
      'backup -2',
      'change -3',
      'leader -7',
      'problem -30…',
      'member -40',
    ]);
    expect(reply.entries[2]).toMatchObject({ before: 'zk2:2181', term: { leader: 'zk1:2181' } });
    expect(reply.cut).toEqual([]);
    // A problem that is no longer monitored gets an end time.
    const later = readTimeline(both, 'main', { range: '1h', to: now }, now + 10 * minute);
    expect(later.entries.find(({ kind }) => kind === 'problem')).toMatchObject({
      until: now - 5_000,
      lasts: false,
    });
  });

  test('a problem that the next console does not find has no known end, unless it finds it again', () => {
    const both = databases();
    const store = new PeriodStore(both.metrics);
    const startedAt = now - minute;
    let periods = trackPeriods([], [{ ...problem, since: now - 5 * minute }], now - 3 * minute);
    const shownAfter = (found: readonly Problem[], at: number) => {
      periods = trackPeriods(periods, found, at, startedAt);
      store.put('main', periods);
      const { until, lasts, isEndUnknown } = readTimeline(both, 'main', { range: '15m' }, at).entries[0]!;
      return { until, lasts, isEndUnknown };
    };
    expect(shownAfter([], now)).toEqual({ until: now - 3 * minute, lasts: false, isEndUnknown: true });
    expect(shownAfter([problem], now + 1_000)).toEqual({ until: null, lasts: true });
    expect(shownAfter([], now + 2_000)).toEqual({ until: now + 1_000, lasts: false });
  });

  test('an outage that ended days after the range is not ongoing', () => {
    const both = databases();
    const events = new EventStore(both.metrics);
    for (const one of [event(-5, 'memberDown'), event(4_000, 'memberUp'), event(4_100, 'memberDown')])
      events.add('main', one);
    const { entries } = readTimeline(both, 'main', { range: '15m', to: now }, now + 5_000 * minute);
    expect(entries).toMatchObject([{ what: 'away', until: now + 4_000 * minute, lasts: false }]);
  });

  test('returns only the newest of very many changes, and reports that there are more', () => {
    const both = databases();
    const store = new JournalStore(both.journal);
    store.addAll(
      Array.from({ length: 300 }, (_, index) => ({
        cluster: 'main',
        at: now - index * 1_000,
        path: `/${index}`,
        kind: 'set' as const,
        before: null,
        after: null,
        actor: { name: null, address: null, reason: null },
      })),
    );
    const { entries, cut } = readTimeline(both, 'main', { range: '15m' }, now);
    expect([entries.length, entries[0]?.at, cut]).toEqual([200, now, ['change']]);
    const plan = both.journal
      .prepare(
        `EXPLAIN QUERY PLAN SELECT id FROM changes WHERE cluster = 'a' AND head = 1 AND at >= 1 AND at <= 2`,
      )
      .all() as { detail: string }[];
    expect(plan[0]?.detail).toContain('changesByTime');
  });

  test('prunes problems by age and by a limit per cluster', async () => {
    const { metrics } = databases();
    const store = new PeriodStore(metrics);
    const at = (began: number) => ({ problem, began, seen: began, ended: began });
    store.put('old', [at(now - 91 * 86_400_000)]);
    store.put(
      'busy',
      Array.from({ length: 2_100 }, (_, index) => at(now - index)),
    );
    await store.prune(now);
    expect(store.list('old', { from: 0, to: now, limit: 9 })).toEqual([]);
    expect(store.list('busy', { from: 0, to: now, limit: 9_999 })).toHaveLength(2_000);
  });
});

describe('notes', () => {
  let host: ServicesHost;
  beforeEach(() => {
    host = startServices([cluster('main', [1]), cluster('ro', [2], { readOnly: true })]);
  });
  afterEach(() => host.stop());

  async function call(
    handler: RouteHandler,
    of: string,
    { id = '', body }: { id?: string; body?: unknown } = {},
  ) {
    const request = new Request('http://console/api/x?range=1h', {
      method: body === undefined ? 'GET' : 'POST',
      headers: { host: 'console', 'content-type': 'application/json', 'x-forwarded-user': 'kim' },
      ...(body !== undefined && { body: JSON.stringify(body) }),
    });
    const response = await handler(request, { params: Promise.resolve({ cluster: of, id }) });
    return { status: response.status, reply: (await response.json()) as never };
  }
  const notesOf = async (of: string) => {
    const { reply } = await call(read, of);
    return (reply as { entries: TimelineEntry[] }).entries.flatMap((entry) =>
      entry.kind === 'note' ? [entry.note] : [],
    );
  };

  test('record their author and can be edited, deleted and restored, also on a read-only cluster', async () => {
    const at = Date.now() - 5_000;
    for (const of of ['main', 'ro']) {
      expect((await call(add, of, { body: { at, text: ' Rack 4 lost power ' } })).status).toBe(200);
      const [made] = await notesOf(of);
      expect(made).toMatchObject({ at, text: 'Rack 4 lost power', name: 'kim', changedAt: null });
      const id = String(made!.id);
      await call(correct, of, { id, body: { at: at - 1_000, text: 'Rack 5\nlost power' } });
      expect(await notesOf(of)).toMatchObject([{ at: at - 1_000, text: 'Rack 5\nlost power' }]);
      await call(remove, of, { id });
      expect(await notesOf(of)).toEqual([]);
      await call(restore, of, { id });
      expect(await notesOf(of)).toHaveLength(1);
    }
  });

  test('cannot be edited through another cluster, and reject control characters and blank text', async () => {
    await call(add, 'main', { body: { at: Date.now() - 5_000, text: 'Rack 4 lost power' } });
    const { id } = (await notesOf('main'))[0]!;
    const elsewhere = await call(correct, 'ro', { id: String(id + 100), body: { at: 1, text: 'x' } });
    expect(elsewhere).toMatchObject({ status: 404, reply: { error: { code: 'UNKNOWN_NOTE' } } });
    expect((await call(correct, 'ro', { id: String(id), body: { at: 1, text: 'x' } })).status).toBe(404);
    expect((await call(add, 'main', { body: { at: 1, text: 'a\u202eb' } })).status).toBe(400);
    expect((await call(add, 'main', { body: { at: 1, text: '  ' } })).status).toBe(400);
  });
});
