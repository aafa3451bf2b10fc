import { expect, test } from 'vitest';
import { diagnose } from '@/lib/services/health/diagnosis/diagnose';
import type { MemberTrail } from '@/lib/services/core/probes/readings/not-serving';
import { nothingMeasured, type ProbeReading } from '@/lib/services/core/probes/readings/reading';
import { factsWith } from '../../../../support/facts';

/** Members that stop and start, planned or not. */

const serves = { role: 'follower', up: true } as const;
const down = { role: 'down', up: false, silence: 'refused' } as const;
const closes = { role: 'unknown', up: true } as const;
const looks = { role: 'looking', up: true } as const;
const reset = { role: 'down', up: false, silence: 'unreachable' } as const;
const leads = { role: 'leader', up: true, syncedFollowers: 1 } as const;
type Part = Partial<ProbeReading>;

/** A reading every 5 s from second 0. `at` builds each one from its second. */
function trail(name: string, seconds: number, at: (second: number) => Part): MemberTrail {
  const readings = Array.from({ length: seconds / 5 + 1 }, (_, index): ProbeReading => ({
    ...nothingMeasured,
    at: index * 5_000,
    up: true,
    role: 'follower',
    source: 'mntr',
    probeMs: 2,
    fault: null,
    blindSpots: [],
    ...at(index * 5),
  }));
  return { name, readings };
}

/** Returns the problems after `seconds` seconds, with `zk1` as given while the other members serve. */
function reported(
  seconds: number,
  zk1: (second: number) => Part,
  others: (second: number) => Part = () => serves,
) {
  const trails = [
    trail('zk1', seconds, zk1),
    trail('zk2', seconds, others),
    trail('zk3', seconds, () => leads),
  ];
  return diagnose(factsWith({ now: seconds * 1_000, trails }));
}
const kinds = (...args: Parameters<typeof reported>) => reported(...args).map(({ kind }) => kind);

/** Down for the first 10 s of every 30 s, from second 30 to second `until`. */
const crashes = (until: number) => (second: number) =>
  second >= 30 && second < until && second % 30 < 10 ? down : serves;

test('reports repeated restarts as one crash loop, whether or not the member is up now', () => {
  const running = reported(140, crashes(Infinity));
  expect(running).toMatchObject([
    { kind: 'crashLoop', member: 'zk1', since: 40_000, value: 4, against: 100_000, tone: 'warn' },
  ]);
  expect(kinds(155, crashes(Infinity))).toEqual(['crashLoop']);
  // Two starts may have been planned.
  expect(kinds(80, crashes(Infinity))).toEqual([]);
  expect(kinds(65, crashes(Infinity))).toEqual(['memberDown']);
});

test('a crash loop ends once the member stays up longer than before, or stays down', () => {
  expect(kinds(170, crashes(130))).toEqual(['crashLoop']);
  expect(kinds(175, crashes(130))).toEqual([]);
  expect(kinds(190, (second) => (second >= 130 ? down : crashes(130)(second)))).toEqual(['memberDown']);
});

test('members that keep restarting in turn are one crash loop, and two rolling restarts are none', () => {
  const inTurn = (offset: number) => (second: number) => ((second + offset) % 60 < 10 ? down : serves);
  const rolling = (seconds: number) => {
    const trails = [0, 20, 40].map((offset, index) => trail(`zk${index}`, seconds, inTurn(offset)));
    return diagnose(factsWith({ now: seconds * 1_000, trails }));
  };
  expect(rolling(115)).toEqual([]);
  // One member is away, which is a part of the same problem.
  expect(rolling(180).map(({ kind }) => kind)).toEqual(['crashLoop']);
  expect(rolling(175)).toMatchObject([{ kind: 'crashLoop', member: null, tone: 'warn', value: 9 }]);
  const together = [0, 0, 0].map((offset, index) => trail(`zk${index}`, 275, inTurn(offset)));
  const found = diagnose(factsWith({ now: 275_000, trails: together }));
  expect(found.map(({ kind }) => kind)).toEqual(['crashLoop', 'crashLoop', 'crashLoop']);
});

test('reports a restarted member as not joined, even if it sometimes appears down', () => {
  const answers = [closes, looks, closes, reset];
  const restarted = (second: number) =>
    second < 20 ? serves : second < 30 ? down : answers[(second / 5) % answers.length]!;
  for (const seconds of [65, 70, 75, 80])
    expect(reported(seconds, restarted)).toMatchObject([
      { kind: 'notJoined', member: 'zk1', since: 30_000, words: { after: 'start' } },
    ]);
  // Joining may take a while.
  expect(kinds(50, restarted)).toEqual([]);
  // A member that has never reported its role may just be rejecting the commands.
  expect(kinds(80, (second) => (second >= 20 && second < 30 ? down : closes))).toEqual([]);
  // It then stops responding altogether.
  expect(kinds(120, (second) => (second > 80 ? reset : restarted(second)))).toEqual(['memberDown']);
});

test('reports notServing only for a member that stopped serving without a restart', () => {
  expect(kinds(80, (second) => (second < 20 ? serves : looks))).toEqual(['notServing']);
  // The other members stop serving soon after this one.
  const stops = (from: number) => (second: number) => (second < from ? serves : looks);
  const trails = [trail('zk1', 60, stops(20)), trail('zk2', 60, stops(40)), trail('zk3', 60, stops(40))];
  expect(diagnose(factsWith({ now: 60_000, trails })).map(({ kind }) => kind)).toEqual([
    'noLeader',
    'notServing',
  ]);
  expect(reported(80, () => looks)).toMatchObject([{ kind: 'notJoined', words: { after: 'unknown' } }]);
});

test('a port-forward that keeps ending is no restart, because the member goes on counting', () => {
  const counting = (packets: (second: number) => number) => (second: number) =>
    crashes(Infinity)(second) === down ? down : { zxid: '0x100000001', packetsReceived: packets(second) };
  expect(
    kinds(
      140,
      counting((second) => 100 + second),
    ),
  ).toEqual([]);
  expect(
    kinds(
      140,
      counting((second) => second % 30),
    ),
  ).toEqual(['crashLoop']);
});

test('a standalone server stays standalone while it is off and while it starts', () => {
  const phases = (second: number) =>
    second < 20 ? { role: 'standalone' as const } : second < 40 ? down : looks;
  for (const [seconds, kind, writes] of [
    [30, 'memberDown', 'unknown'],
    [40, 'notServing', 'no'],
    [120, 'notServing', 'no'],
  ] as const) {
    const facts = factsWith({ now: seconds * 1_000, trails: [trail('zk1', seconds, phases)] });
    expect(facts.availability.quorum).toMatchObject({ mode: 'standalone', votersUp: 0, writes });
    expect(diagnose(facts)).toMatchObject([{ kind, member: 'zk1', tone: 'danger' }]);
  }
});

test('a standalone server’s counters show its restarts behind a proxy, and a firewall is no restart', () => {
  const loop = (away: Part, packets: (second: number) => number) => {
    const zk1 = (second: number): Part =>
      crashes(Infinity)(second) === down
        ? away
        : { role: 'standalone', zxid: '0x7', packetsReceived: packets(second) };
    return diagnose(factsWith({ now: 140_000, trails: [trail('zk1', 140, zk1)] }));
  };
  expect(loop(closes, (second) => second % 30)).toMatchObject([{ kind: 'crashLoop', value: 4 }]);
  expect(loop(closes, (second) => second)).toEqual([]);
  // The console's session outlives a firewall that rejects new connections.
  expect(loop({ role: 'unknown', source: 'client', silence: 'refused' }, (second) => second)).toEqual([]);
});
