import { describe, expect, test } from 'vitest';
import { sentenceOf } from '@/lib/services/health/alerts/sentences';
import { expectsExpiries } from '@/lib/services/health/diagnosis/analysis/expiring-sessions';
import type { ClientFacts } from '@/lib/services/health/diagnosis/facts/client-facts';
import { largestSessionOf, needsEphemerals } from '@/lib/services/health/diagnosis/analysis/large-sessions';
import { SessionEndings } from '@/lib/services/health/diagnosis/analysis/session-endings';
import { closeSessionTxn } from '@/lib/protocol/txn';
import type { Random } from '../../../../sim/random';
import { factsWith } from '../../../../support/facts';
import { forSeeds, problemsAt, problemsEver, probeTimes, trailsAt } from './readings-model';

const clientsWith = (known: Partial<ClientFacts>) => ({
  clients: { ...factsWith({ now: 0, trails: [] }).clients, ...known },
});

describe('expiring sessions', () => {
  interface Session {
    readonly host: string;
    readonly from: number;
    readonly timeoutMs: number;
    /** When its client closes it, pauses or crashes. */
    readonly until: number;
    readonly end: 'closes' | 'pauses' | 'crashes';
  }
  const goneAt = ({ until, end, timeoutMs }: Session) => until + (end === 'closes' ? 0 : timeoutMs + 1_000);

  /**
   * Returns the problems after each reading. Like the console, it reads the sessions only when expiries are expected,
   * and uses `dump` every second time.
   */
  function follow(sessions: readonly Session[], untilMs: number) {
    const times = probeTimes(untilMs);
    const trails = trailsAt(times, (at, member) => ({
      expiredSessions:
        member > 0 ? 0 : sessions.filter((one) => one.end !== 'closes' && goneAt(one) <= at).length,
    }));
    const endings = new SessionEndings();
    return times.map((at, index) => {
      const problems = problemsAt(trails, at, clientsWith({ endings: endings.list() }));
      const known = trails.map(({ name, readings }) => ({ name, readings: readings.slice(0, index + 1) }));
      if (!expectsExpiries(known, at)) return problems;
      const living = [...sessions.entries()].filter(([, one]) => one.from <= at && at < goneAt(one));
      const connected = living.filter(([, one]) => one.end !== 'crashes' || at < one.until);
      endings.add({
        at,
        isWhole: true,
        connections: new Map(
          connected.map(([id, { host, from, until, timeoutMs }]) => {
            const received = Math.floor((Math.min(at, until) - from) / (timeoutMs / 3));
            return [BigInt(id), { address: `${host}:${id}`, received, timeoutMs }];
          }),
        ),
        living: index % 2 > 0 ? null : new Map(living.map(([id, { host }]) => [BigInt(id), `/of-${host}`])),
      });
      return problems;
    });
  }

  const series = (
    host: string,
    everyMs: number,
    activeMs: number,
    rest: Pick<Session, 'timeoutMs' | 'end'>,
  ) =>
    Array.from({ length: 400_000 / everyMs }, (_, turn): Session => {
      return { host, from: turn * everyMs, until: turn * everyMs + activeMs, ...rest };
    });
  const bystanders = (random: Random): Session[] => [
    ...series('steady', 400_000, 900_000, { timeoutMs: 30_000, end: 'closes' }),
    ...series('script', random.int(8_000, 40_000), random.int(500, 7_000), {
      timeoutMs: 30_000,
      end: 'closes',
    }),
  ];

  test('are attributed to their host, and never with certainty to one that closes its sessions', () => {
    forSeeds(20, (random, seed) => {
      const timeoutMs = random.pick([6_000, 10_000, 30_000]);
      const activeMs = random.int(6_000, 15_000);
      const end = random.pick(['pauses', 'crashes'] as const);
      const failing = series('billing', activeMs + timeoutMs + random.int(1_500, 5_000), activeMs, {
        timeoutMs,
        end,
      });
      const rounds = follow([...failing, ...bystanders(random)], 300_000);
      const certain = rounds.flat().filter(({ origin }) => origin?.client?.isCertain === true);
      expect(
        certain.filter(({ origin }) => origin?.client?.address !== 'billing'),
        seed,
      ).toEqual([]);
      expect(rounds.at(-1), seed).toMatchObject([
        { kind: 'expiringSessions', tone: 'warn', origin: { client: { address: 'billing' } } },
      ]);
    });
  });

  test('with a short timeout are reported within 75 seconds', () => {
    const failing = series('billing', 12_000, 4_000, { timeoutMs: 4_000, end: 'pauses' });
    expect(sentenceOf(follow(failing, 75_000).at(-1)![0]!)).toMatch(
      /^Sessions keep expiring, \w+ those of billing with ephemeral znodes below \/of-billing: 6 expired in /,
    );
  });

  test('are not reported after one outage of a host with many clients', () => {
    forSeeds(40, (random, seed) => {
      const until = random.int(10_000, 30_000);
      const lost = Array.from({ length: random.int(1, 30) }, (): Session => {
        return { host: 'rack', from: 0, until, timeoutMs: random.int(4_000, 40_000), end: 'crashes' };
      });
      expect(follow([...lost, ...bystanders(random)], 150_000).flat(), seed).toEqual([]);
    });
  });
});

describe('watches', () => {
  test('that only grow are found within 75 seconds, and are a warning after minutes', () => {
    forSeeds(60, (random, seed) => {
      const usual = random.int(0, 20_000);
      const from = random.int(0, 60_000);
      const perSecond = random.int(50, 2_000);
      const trails = trailsAt(probeTimes(from + 240_000), (at, member) => ({
        watches:
          usual +
          random.int(0, usual / 200) +
          (member === 1 ? (Math.max(0, at - from) * perSecond) / 1_000 : 0),
        connections: 40 + random.int(0, 3),
      }));
      const found = { kind: 'growingWatches', member: 'zk1' };
      expect(problemsAt(trails, from + 75_000), seed).toMatchObject([{ ...found, tone: 'note' }]);
      expect(problemsAt(trails, from + 240_000), seed).toMatchObject([{ ...found, tone: 'warn' }]);
    });
  });

  test('that fluctuate, or grow with a new client, more clients, more znodes or the console’s own, are not reported', () => {
    forSeeds(80, (random, seed) => {
      const usual = random.int(0, 20_000);
      const from = random.int(0, 60_000);
      const rampMs = random.int(1_000, 25_000);
      const grow = random.pick([
        () => ({ watches: random.int(0, usual) }),
        (at: number) => ({ watches: Math.min(1, Math.max(0, at - from) / rampMs) * 50_000 }),
        (at: number) => ({ watches: at / 10, connections: Math.round(at / 2_000) }),
        (at: number) => ({ watches: at / 20, znodes: at / 40 }),
        (at: number) => ({ watches: at / 20, ownWatches: at / 20 }),
      ]);
      const trails = trailsAt(probeTimes(150_000), (at) => {
        const { watches, ...rest } = grow(at);
        return { ...rest, watches: usual + watches };
      });
      expect(problemsEver(trails), seed).toEqual([]);
    });
  });
});

test('50,000 new znodes in a minute are reported in a tree of any size, and ordinary churn is not', () => {
  forSeeds(40, (random, seed) => {
    const size = random.pick([10, 30_000, 2_000_000]);
    const tree = (added: number) =>
      trailsAt(probeTimes(125_000), (at) => ({
        znodes: size + random.int(0, 3_000) + Math.round(Math.min(1, Math.max(0, at / 60_000 - 1)) * added),
      }));
    expect(problemsAt(tree(50_000), 125_000), seed).toMatchObject([{ kind: 'newZnodes' }]);
    expect(problemsEver(tree(0)), seed).toEqual([]);
  });
});

describe('a session with many ephemerals', () => {
  const limit = 1_048_576;
  const members = (ephemerals: number, more = {}) =>
    trailsAt([0], () => ({ ephemerals, dataBytes: ephemerals * 300, ...more }));

  test('is sized by its closeSession transaction, and is reported from 70% of the limit', () => {
    forSeeds(12, (random, seed) => {
      const name = random.pick(['x', '队']).repeat(random.int(20, 200));
      const paths = Array.from(
        { length: random.int(500, 6_000) },
        (_, index) => `/app/parts/${name}${index}`,
      );
      const others = Array.from({ length: 50 }, (_, id) => [BigInt(id + 10), paths.slice(0, 400)] as const);
      const largest = largestSessionOf(new Map([...others, [7n, paths]]), (path) => path)!;
      expect(largest, seed).toMatchObject({ id: 7n, path: '/app/parts' });
      // The record begins with the number of paths.
      expect(largest.bytes + 4, seed).toBe(closeSessionTxn.encode({ paths2Delete: paths }).length);
      const facts = clientsWith({ largest: { ...largest, at: 0, address: null } });
      const tones = (trails: ReturnType<typeof members>) =>
        problemsAt(trails, 0, facts).map(({ tone }) => tone);
      const expected = largest.bytes >= limit ? ['danger'] : largest.bytes >= limit * 0.7 ? ['warn'] : [];
      expect(tones(members(30_000)), seed).toEqual(expected);
      expect(tones(members(30_000, { version: '3.5.10' })), seed).toEqual(expected.map(() => 'note'));
      expect(tones(members(5)), seed).toEqual([]);
    });
  });

  test('is searched for only if the counters allow one, and again only after they grow', () => {
    const last = { at: 0, ephemerals: 9_000, replyBytes: 2_400_000, isLarge: false };
    expect(needsEphemerals(members(9_000), limit, null, 0)).toBe(true);
    expect(needsEphemerals(members(500), limit, null, 0)).toBe(false);
    expect(needsEphemerals(members(900_000), limit, null, 0)).toBe(false);
    expect(needsEphemerals(members(9_100), limit, last, 1_200_000)).toBe(false);
    expect(needsEphemerals(members(12_000), limit, last, 60_000)).toBe(false);
    expect(needsEphemerals(members(12_000), limit, last, 120_000)).toBe(true);
  });
});

describe('a client that keeps getting disconnected', () => {
  /** It tries the members in turn. `isSeen` says whether it stays connected between its requests. */
  function scene(everyMs: number, isSeen: boolean, more: (at: number) => object = () => ({})) {
    const turnAt = (at: number) => Math.floor(at / everyMs);
    const trails = trailsAt(probeTimes(150_000), (at, member) => ({
      reconnects: Math.floor((turnAt(at) + member) / 3),
      ...more(at),
    }));
    const snapshots = Array.from({ length: 8 }, (_, index) => {
      const at = 70_000 + index * 10_000;
      const connection = isSeen ? ({ address: `10.0.0.7:${turnAt(at)}` } as never) : null;
      return {
        at,
        sessions: new Map([[7n, { connection, member: `zk${turnAt(at) % 3}`, expiresAt: at + 30_000 }]]),
      };
    });
    return problemsAt(trails, 145_000, clientsWith({ snapshots }));
  }

  test('is named even if it reconnects rarely, with oversized requests as the first candidate', () => {
    forSeeds(30, (random, seed) => {
      const [problem] = scene(random.int(1_000, 20_000), true);
      expect(problem && sentenceOf(problem), seed).toMatch(/^10\.0\.0\.7 keeps losing its connection/);
      expect(problem!.candidates![0]!.cause).toBe('largeRequest');
    });
  });

  test('is named by its session if no reading finds its connection', () => {
    expect(sentenceOf(scene(2_000, false)[0]!)).toMatch(/^0x0*7 probably keeps losing its connection/);
  });

  test('is not reported if elections explain the reconnects', () => {
    expect(scene(20_000, true, (at) => ({ elections: Math.floor(at / 20_000) }))).toEqual([]);
  });
});
