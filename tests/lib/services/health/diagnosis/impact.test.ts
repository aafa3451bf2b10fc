import { describe, expect, test } from 'vitest';
import type { Problem } from '@/lib/api/problems';
import { minuteMs } from '@/lib/base/duration';
import { ImpactRecord, storedImpact } from '@/lib/services/core/probes/impact/record';
import type { Measurement } from '@/lib/services/core/latency/measurements';
import type { ProbeReading } from '@/lib/services/core/probes/readings/reading';
import { ongoingOutage } from '@/lib/services/health/alerts/ongoing-outage';
import { nextStepOf, sentenceOf } from '@/lib/services/health/alerts/sentences';
import { diagnose } from '@/lib/services/health/diagnosis/diagnose';
import type { Facts } from '@/lib/services/health/diagnosis/facts/facts';
import { factsWith } from '../../../../support/facts';
import { forSeeds, problemsAt, probeTimes, trailsAt } from './readings-model';

interface Scene {
  readonly read: (at: number, member: number) => Partial<ProbeReading>;
  /** The syncs of a member that had to wait. */
  readonly waits?: (member: string) => readonly (readonly [from: number, ms: number])[];
  readonly restartAt?: number;
  readonly facts?: Partial<Facts>;
}

/** Samples three members every 10 s. Returns the problems at a time, and the last record. */
function watch(minutes: number, { read, waits = () => [], restartAt, facts }: Scene) {
  const times = Array.from({ length: minutes * 6 + 1 }, (_, index) => index * 10_000);
  const all = trailsAt(times, (at, member) => ({
    zxid: '0x100000001',
    outstanding: 0,
    connections: 1,
    ...read(at, member),
  }));
  const syncs = new Map(
    all.map(({ name }) => [
      name,
      waits(name).map(([from, ms]): Measurement => ({
        sample: from,
        from,
        to: from + ms,
        ms,
        atLeast: false,
      })),
    ]),
  );
  let now = 0;
  const resultsOf = (member: string) => (kind: string) =>
    kind === 'sync' ? syncs.get(member)!.filter(({ to }) => to <= now) : [];
  let record = new ImpactRecord(resultsOf);
  const found = times.map((at, index): Problem[] => {
    now = at;
    if (at === restartAt)
      record = new ImpactRecord(resultsOf, storedImpact.parse(JSON.parse(JSON.stringify(record))), at);
    for (const { name, readings } of all) record.addReading(name, readings[index]!);
    const trails = all.map(({ name, readings }) => ({
      name,
      readings: readings.slice(Math.max(0, index - 12), index + 1),
    }));
    const known = factsWith({ now, trails, ...facts });
    record.conclude(at, known.availability, 30_000, true);
    return diagnose({ ...known, impact: record });
  });
  return { at: (seconds: number) => found[seconds / 10]!, ever: found.flat(), record };
}

describe('clients that vanish', () => {
  const goneAt = 15 * minuteMs;
  const lockout = (at: number) => ({
    connections: at < goneAt ? 12 : 0,
    connects: 12 + Math.max(0, at - goneAt + 10_000) / 2_000,
  });

  test('are a note, then a warning, and unknown time, also after a restart of the console', () => {
    const { at, record } = watch(20, { read: lockout, restartAt: 18 * minuteMs });
    expect(at(890)).toEqual([]);
    expect(at(930)).toMatchObject([{ kind: 'clientsGone', tone: 'note', value: 0, against: 36 }]);
    for (const seconds of [1_020, 1_200])
      expect(at(seconds)).toMatchObject([{ kind: 'clientsGone', tone: 'warn' }]);
    expect(record.figure(0)).toMatchObject({ downMs: 0, observedMs: goneAt - 10_000 });
  });

  test('are refused only if the members’ counters show requests without a reply', () => {
    const read = (replies: number) => (at: number) => {
      const attempts = Math.max(0, at - goneAt + 10_000) / 1_000;
      return {
        connections: at < goneAt ? 12 : 0,
        packetsReceived: attempts,
        packetsSent: attempts * replies,
      };
    };
    expect(watch(16, { read: read(0) }).at(930)).toMatchObject([{ kind: 'clientsAhead', tone: 'warn' }]);
    expect(watch(16, { read: read(1) }).at(930)).toMatchObject([{ kind: 'clientsGone', tone: 'note' }]);
  });

  test('are not locked out if a batch job has ended, and the others reconnect during a restart', () => {
    const connections = (at: number) => (at === 60_000 ? 0 : at >= 120_000 && at < 300_000 ? 52 : 2);
    const reconnects = (at: number) => Math.max(0, at - 320_000) / 2_000;
    const read = (at: number) => ({
      connections: connections(at),
      connects: reconnects(at),
      reconnects: reconnects(at),
    });
    expect(watch(10, { read }).record.episodes.filter(({ kind }) => kind !== 'reconnects')).toEqual([]);
  });

  test('are a warning at once if their sessions expire, and a note for 15 minutes if some have stayed', () => {
    const cutOff = watch(40, {
      read: (at) => ({ connections: at < goneAt ? 12 : 0, expiredSessions: at < goneAt ? 0 : 12 }),
    });
    for (const seconds of [920, 2_400])
      expect(cutOff.at(seconds)).toMatchObject([
        { kind: 'clientsGone', tone: 'warn', words: { why: 'expired' } },
      ]);
    const left = watch(32, { read: (at) => ({ connections: at < goneAt ? 12 : 1, expiredSessions: 0 }) });
    expect(left.at(1_700)).toMatchObject([{ kind: 'clientsGone', tone: 'note' }]);
    expect(left.at(1_900)).toEqual([]);
    expect([cutOff, left].map(({ record }) => record.figure(0).downMs)).toEqual([0, 0]);
  });

  test('raise no alert if they are batch jobs, even if these are killed, or if they are few', () => {
    forSeeds(12, (random, seed) => {
      const usual = random.pick([0, 0, 1, 3]);
      const size = random.int(2, 100);
      const period = random.int(6, 40) * 10_000;
      const phase = random.int(0, 400_000);
      const turnAt = (at: number) => Math.floor((2 * (at + phase)) / period);
      const { ever, at } = watch(20, {
        read: (time) => ({
          connections: usual + (turnAt(time) % 2) * size,
          connects: Math.ceil(turnAt(time) / 2) * size,
          expiredSessions: Math.floor(turnAt(time) / 2) * size,
        }),
      });
      expect(
        ever.filter(({ tone }) => tone !== 'note'),
        seed,
      ).toEqual([]);
      const kinds = at(1_200).map(({ kind }) => kind);
      expect(usual > 0 && kinds.includes('clientsGone'), seed).toBe(false);
    });
    const laptop = watch(20, {
      read: (at, member) => ({ ...lockout(at), connections: at < goneAt && member > 0 ? 1 : 0 }),
    });
    expect(laptop.ever).toEqual([]);
  });
});

describe('a silence', () => {
  const from = 2 * minuteMs;
  const to = 12 * minuteMs;
  const silent = { up: false, role: 'down', silence: 'unreachable', zxid: null } as const;
  const zxid = (epoch: number, counter: number) =>
    `0x${((BigInt(epoch) << 32n) + BigInt(counter)).toString(16)}`;
  const running = (at: number, epoch = 1) => ({ zxid: zxid(epoch, at / 100), packetsReceived: at / 100 });
  const recordAfter = (read: (at: number) => Partial<ProbeReading>) =>
    watch(14, { read: (at) => (at < from ? running(at) : at < to ? silent : read(at)) }).record;
  const allMs = 14 * minuteMs;
  const knownMs = 4 * minuteMs - 10_000;

  test.each([
    ['has worked if writes went on', running, allMs, 0],
    ['has failed if all members have just restarted', (at: number) => running(at - to, 2), allMs, to - from],
    ['is unknown after an election near its end', (at: number) => running(at - to + 20_000, 2), knownMs, 0],
    [
      'is unknown if they restarted long before its end',
      (at: number) => running(at - 2 * from, 2),
      knownMs,
      0,
    ],
    [
      'is unknown if few writes were committed in it',
      (at: number) => running(at - to + from + 5_000),
      knownMs,
      0,
    ],
  ])('%s', (_, read, observedMs, downMs) => {
    expect(recordAfter(read).figure(0)).toMatchObject({ observedMs, downMs });
  });

  test('in which the cluster worked leaves no trouble, not even the console’s own reconnects', () => {
    const { episodes } = recordAfter((at) => ({ ...running(at), reconnects: at > to ? 1 : 0 }));
    expect(episodes).toMatchObject([{ kind: 'unanswered', member: null }]);
  });

  test('leaves no late answers behind', () => {
    const { at } = watch(4, {
      read: (time) => (time >= 60_000 && time < 120_000 ? { ...silent, probeMs: 4_000 } : running(time)),
    });
    expect([at(120), at(130)]).toEqual([[], []]);
  });

  test('is unknown while it lasts', () => {
    const { at, record } = watch(5, { read: (time) => (time < from ? running(time) : silent) });
    expect(at(200)[0]).toMatchObject({ kind: 'noneAnswers', tone: 'danger' });
    expect(record.figure(0)).toMatchObject({ observedMs: from - 10_000, downMs: 0 });
  });
});

describe('a host at maxClientCnxns', () => {
  const leak = (at: number) => ({ connections: at < minuteMs || at > 25 * minuteMs ? 1 : 61 });

  test('is not guessed from the number of connections', () => {
    expect(watch(5, { read: leak }).ever).toEqual([]);
  });

  test('is named or refuted by a list of the connections', () => {
    const listing = (count: number) => ({
      busiestHosts: [{ member: 'zk1', host: '10.0.0.7', count, at: 110_000 }],
    });
    expect(sentenceOf(watch(2, { read: leak, facts: listing(60) }).at(120)[0]!)).toMatch(
      /^10\.0\.0\.7 has 60 connections to zk1,/,
    );
    expect(watch(2, { read: leak, facts: listing(2) }).at(120)).toEqual([]);
  });
});

describe('stalls', () => {
  const stalls = [0, 1, 2, 3].map((turn) => [61_000 + turn * 40_000, 6_000] as const);
  const everywhere = (member: string) => (member === 'zk0' ? [] : stalls);
  const waitedMs = (at: number) => 6_000 * stalls.filter(([from, ms]) => from + ms <= at).length;
  const disk = (at: number, member: number) => ({
    updateCount: 1 + waitedMs(at) / 6_000,
    updateSumMs: member === 0 ? 0 : waitedMs(at),
    fsyncCount: 1 + at / 100,
    fsyncSumMs: at / 100 + (member === 0 ? 0 : waitedMs(at)),
  });

  test('are one problem from the second on, name their disks, survive a restart, and end after three periods', () => {
    const { at, ever, record } = watch(6, { read: disk, waits: everywhere, restartAt: 200_000 });
    expect(at(100)).toEqual([]);
    expect(sentenceOf(at(110)[0]!)).toBe(
      'Writes keep stalling on the storage of zk1, zk2 (2 times in 46 s, up to 6 s each)',
    );
    expect(at(110)[0]!.candidates!.map(({ cause }) => cause)).toContain('slowStorage');
    expect(at(300)).toMatchObject([{ kind: 'recurringStalls', tone: 'warn', since: 61_000, value: 4 }]);
    expect(at(310)).toMatchObject([
      { kind: 'recentOutage', tone: 'note', value: 24_000, words: { outages: '4' } },
    ]);
    expect(ever.filter(({ kind, tone }) => tone !== 'note' && kind !== 'recurringStalls')).toEqual([]);
    expect(record.figure(0).downMs).toBe(24_000);
  });

  test('of the console’s own requests are no downtime, unless a member states that requests waited', () => {
    expect(watch(3, { read: () => ({}), waits: everywhere }).record.figure(0).downMs).toBe(0);
  });

  test('of one follower name it, and are no downtime', () => {
    const { at, record } = watch(3, {
      read: () => ({}),
      waits: (member) => (member === 'zk2' ? stalls : []),
    });
    expect(sentenceOf(at(180)[0]!)).toMatch(/^Requests on zk2 keep stalling \(3 times/);
    expect(record.figure(0).downMs).toBe(0);
  });

  test('show in the highest latency if no probe meets them', () => {
    const { at } = watch(2, {
      read: (time) => ({ latencyMax: time < 40_000 ? 20 : time < 80_000 ? 5_900 : 6_100 }),
    });
    expect(at(80)).toMatchObject([{ kind: 'recurringStalls', words: { where: 'all', seconds: '6' } }]);
  });

  test('that cost a leader are repeated elections from the second on', () => {
    const elections = [{ from: 60_000, at: 70_000, epoch: 2, count: 1, cause: 'unexplained' }] as const;
    const { at, ever } = watch(3, { read: () => ({}), waits: everywhere, facts: { elections } });
    expect(sentenceOf(at(110)[0]!)).toMatch(/^Writes keep stalling until a new leader is elected \(2 stalls/);
    expect([...new Set(ever.map(({ kind }) => kind))]).toEqual(['repeatedElections']);
  });

  test('that end in a lost leader date that outage, and are part of its evidence', () => {
    const read = (time: number) =>
      time >= 80_000 ? ({ role: 'looking', zxid: null } as const) : { outstanding: time >= 60_000 ? 1 : 0 };
    const [problem] = watch(2, { read, waits: (member) => (member === 'zk0' ? [] : [[55_000, 19_000]]) }).at(
      80,
    );
    expect(problem).toMatchObject({ kind: 'noLeader', tone: 'danger', since: 55_000 });
    expect(problem!.evidence!.at(-1)!.kind).toBe('stalled');
  });

  test('do not hide a member that has stopped', () => {
    const stopped = { up: false, role: 'down', silence: 'refused', zxid: null } as const;
    const { at } = watch(3, {
      read: (time, member) => (member === 2 && time >= 150_000 ? stopped : {}),
      waits: everywhere,
    });
    expect(
      at(160)
        .map(({ kind }) => kind)
        .sort(),
    ).toEqual(['memberDown', 'recurringStalls']);
  });

  test('keep the alerts of their effects open, but no others', () => {
    const alert = (kind: string) =>
      ({ cluster: 'main', kind, tone: 'warn', member: null, since: 0, text: '' }) as const;
    const isHeld = ongoingOutage(
      [{ name: 'zk0', presence: 'serving', contact: { kind: 'serves' } }],
      [alert('recurringStalls')],
    );
    expect(['outOfReach', 'hangs', 'check'].map((kind) => isHeld(alert(kind)))).toEqual([true, true, false]);
  });

  test('make the console look closely, and a busy ensemble at rest does not', () => {
    const { record } = watch(2, {
      read: () => ({}),
      waits: (member) => (member === 'zk1' ? [[50_000, 1_200]] : []),
    });
    expect([record.isSuspicious(120_000), record.isSuspicious(210_000), record.episodes]).toEqual([
      true,
      false,
      [],
    ]);
    const busy = watch(5, {
      read: (at) => ({
        zxid: `0x1${(0x10000000 + at).toString(16)}`,
        outstanding: at % 7,
        packetsReceived: at,
      }),
    });
    expect([
      busy.record.isSuspicious(300_000),
      busy.record.needsReadings(true),
      busy.record.needsReadings(false),
    ]).toEqual([false, false, false]);
  });
});

describe('slowness', () => {
  const slow = (at: number, ms: number) => ({
    updateCount: at / 100,
    updateSumMs: (at / 100) * ms,
    readCount: at / 100,
    readSumMs: (at / 100) * ms,
  });

  test('of one flooded member is one problem of that member', () => {
    const trails = trailsAt(probeTimes(60_000), (at, member) => slow(at, member === 1 ? 900 : 2));
    expect(problemsAt(trails, 60_000)).toMatchObject([{ kind: 'slowReads', member: 'zk1' }]);
  });

  test('of all members is one problem, and points to the CPU if four-letter words are slow too', () => {
    const trails = trailsAt(probeTimes(60_000), (at, member) => ({
      ...slow(at, 400),
      probeMs: (at / 100 + member) % 3 === 0 ? 5 : 190,
    }));
    const problems = problemsAt(trails, 60_000);
    expect(problems).toMatchObject([{ kind: 'slowWrites', member: null }]);
    expect(nextStepOf(problems[0]!)).toMatch(/^Four-letter words are slow too, so check the members’ CPU/);
  });
});
