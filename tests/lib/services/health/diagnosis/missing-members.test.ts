import { expect, test } from 'vitest';
import { membersUpOf } from '@/lib/api/members-up';
import type { Problem } from '@/lib/api/problems';
import { ensembleStatusOf, verdictOf } from '@/lib/api/verdict';
import { clusterEntry } from '@/lib/config/file-schema';
import { memberView } from '@/lib/services/core/probes/readings/member-row';
import type { MemberTrail } from '@/lib/services/core/probes/readings/not-serving';
import { nothingMeasured, type ProbeReading } from '@/lib/services/core/probes/readings/reading';
import { diagnose } from '@/lib/services/health/diagnosis/diagnose';
import type { Facts } from '@/lib/services/health/diagnosis/facts/facts';
import { absenceStarts } from '@/lib/services/health/periods/absences';
import { type Period, trackPeriods } from '@/lib/services/health/periods/periods';
import { factsWith } from '../../../../support/facts';

/** The severity, the causes and the counts when a member is missing. Unless a test says so, members allow only `srvr`. */

type Part = Partial<ProbeReading>;
type Life = (second: number) => Part;

const follows: Part = { role: 'follower', zxid: '0x100000001' };
const leads: Part = { ...follows, role: 'leader' };
const looks: Part = { role: 'looking' };
const closes: Part = { role: 'unknown', blindSpots: [{ what: 'closes', message: '', enableWith: null }] };
const refuses: Part = { role: 'down', up: false, silence: 'refused' };

/** A reading every 5 s from second 0. */
const trail = (name: string, seconds: number, life: Life): MemberTrail => ({
  name,
  readings: Array.from({ length: seconds / 5 + 1 }, (_, index): ProbeReading => ({
    ...nothingMeasured,
    at: index * 5_000,
    up: true,
    role: 'unknown',
    source: 'srvr',
    probeMs: 2,
    fault: null,
    blindSpots: [],
    ...life(index * 5),
  })),
});

const factsAt = (seconds: number, ...lives: Life[]): Facts =>
  factsWith({
    now: seconds * 1_000,
    trails: lives.map((life, index) => trail(`zk${index + 1}`, seconds, life)),
  });
const healthy: Life[] = [() => follows, () => leads];

/** It serves for a minute, is stopped for this long, and then does `then`. */
const restarted =
  (awaySeconds: number, then: Life): Life =>
  (second) =>
    second < 60 ? follows : second < 60 + awaySeconds ? refuses : then(second);
/** As measured on 3.6.4 with a full disk: it closes about half of the probes, sometimes several in a row. */
const flaps: Life = (second) => ('lclcccllcc'[(second / 5) % 10] === 'l' ? looks : closes);

const causesOf = ({ candidates = [] }: Problem): string[] =>
  candidates.map(({ cause, status }) => `${cause} ${status}`);
const problemAt = (seconds: number, zk1: Life): Problem => diagnose(factsAt(seconds, zk1, ...healthy))[0]!;

/** Diagnoses every 10 s as the console does, and returns each change with its second. */
function severities(seconds: number, ...lives: Life[]): string[] {
  let periods: Period[] = [];
  const changes = new Map<number, string>();
  for (let second = 0; second <= seconds; second += 10) {
    const facts = factsAt(second, ...lives);
    const starts = absenceStarts(periods, facts.now, -1);
    const found = diagnose({ ...facts, absences: { ...facts.absences, starts } });
    periods = trackPeriods(periods, found, facts.now, -1);
    const text = found.map(({ tone, kind }) => `${tone} ${kind}`).join(', ');
    if (text !== ([...changes.values()].at(-1) ?? '')) changes.set(second, text);
  }
  return [...changes].map(([second, text]) => `${second} ${text}`.trim());
}

test('a member that is down and then cannot join is critical five minutes after it left', () => {
  const zk1 = restarted(200, () => looks);
  expect(severities(400, zk1, ...healthy)).toEqual([
    '60 warn memberDown',
    '260',
    '290 warn notJoined',
    '360 danger notJoined',
  ]);
});

test('a voter that has just stopped leads, also while an observer’s absence is critical', () => {
  const observer: Life = (second) => (second < 60 ? { ...follows, role: 'observer' } : refuses);
  const voter: Life = (second) => (second < 360 ? follows : refuses);
  expect(diagnose(factsAt(400, observer, voter, ...healthy))).toMatchObject([
    { member: 'zk2', tone: 'warn' },
    { member: 'zk1', tone: 'danger', isOfObserver: true },
  ]);
});

test('the time in which a working member was out of reach does not count', () => {
  const counting: Life = (second) => ({ ...leads, quorumSize: 3, syncedFollowers: second < 400 ? 2 : 1 });
  const zk1 = restarted(Infinity, () => refuses);
  expect(severities(700, zk1, () => follows, counting).slice(-2)).toEqual([
    '400 warn memberDown',
    '690 danger memberDown',
  ]);
});

test('a standalone server is critical at once, when it is down and when it keeps restarting', () => {
  const alone: Life = (second) => (second >= 30 && second % 30 < 10 ? refuses : { role: 'standalone' });
  expect(diagnose(factsAt(30, alone))).toMatchObject([{ kind: 'memberDown', tone: 'danger' }]);
  expect(diagnose(factsAt(110, alone))).toMatchObject([{ kind: 'crashLoop', tone: 'danger' }]);
});

test('a lost quorum is critical at once, and an election after 20 seconds', () => {
  const from60 =
    (part: Part): Life =>
    (second) =>
      second < 60 ? follows : part;
  const toneAt = (seconds: number, ...parts: Part[]): string | undefined =>
    diagnose(factsAt(seconds, ...parts.map(from60))).find(({ kind }) => kind === 'noLeader')?.tone;
  expect(toneAt(60, looks, refuses, refuses)).toBe('danger');
  expect([60, 75, 80].map((seconds) => toneAt(seconds, looks, looks, refuses))).toEqual([
    'warn',
    'warn',
    'danger',
  ]);
});

test('the time until a missing member is critical is a whole number of seconds, up to a day', () => {
  const parsed = (memberCriticalAfterSeconds: unknown): number | undefined =>
    clusterEntry.safeParse({ id: 'a', connect: 'zk:2181', memberCriticalAfterSeconds }).data
      ?.memberCriticalAfterSeconds;
  expect([undefined, 0, 86_400].map(parsed)).toEqual([300, 0, 86_400]);
  expect([-1, 1.5, 86_401, '5m'].map(parsed)).toEqual([undefined, undefined, undefined, undefined]);
});

test('neither a member’s history nor a hint in its log changes the order of the possible causes', () => {
  const logs = [{ member: 'zk1', at: 70_000, cause: 'foreignData', proves: false, line: 'epoch' }] as const;
  const [first, ...others] = [
    problemAt(150, restarted(5, flaps)),
    problemAt(
      150,
      restarted(5, () => looks),
    ),
    problemAt(550, restarted(400, flaps)),
    diagnose({ ...factsAt(150, restarted(5, flaps), ...healthy), logs })[0]!,
  ].map(causesOf);
  expect(first).toEqual(expect.arrayContaining(['diskFull possible', 'foreignData possible']));
  for (const other of others) expect(other).toEqual(first);
});

/** Returns the first line, the state of zk1, and the two counts of the Overview. */
function pageAt(seconds: number, ...lives: Life[]): string {
  const facts = factsAt(seconds, ...lives);
  const { quorum } = facts.availability;
  const members = facts.availability.members.map(({ row, presence }) => ({
    ...memberView(row, facts.now, { serverId: null, lag: null }),
    presence,
  }));
  const health = { members, quorum, problems: diagnose(facts), restart: null };
  const { up, count, isLowerBound } = membersUpOf(members, quorum);
  const list = `${isLowerBound ? 'at least ' : ''}${up} of ${count}`;
  return `${verdictOf(health).title}, ${members[0]!.role}, ${ensembleStatusOf(health).votersUp} voters, ${list}`;
}

test('a member that alternates between closing connections and not serving does not change the page', () => {
  const seconds = Array.from({ length: 42 }, (_, index) => 100 + index * 5);
  const pages = seconds.map((second) => pageAt(second, restarted(5, flaps), ...healthy));
  expect(new Set(pages)).toEqual(new Set(['noSpare, looking, 2 voters, 2 of 3']));
});

test('one probe that times out does not start the alternation over', () => {
  const zk1 = restarted(5, (second) => (second === 110 ? { ...refuses, silence: 'hangs' } : flaps(second)));
  expect(pageAt(115, zk1, ...healthy)).toBe('noSpare, looking, 2 voters, 2 of 3');
});

test('a member that only closes connections for minutes is no longer known not to serve', () => {
  const zk1 = restarted(5, (second) => (second < 120 ? flaps(second) : closes));
  expect(pageAt(320, zk1, ...healthy)).toBe('partly, unknown, 2 voters, at least 2 of 3');
});

test('a member that keeps exiting before it joins does not change the first line or the counts', () => {
  const zk1 = restarted(0, (second) => [refuses, refuses, closes, looks][(second / 5) % 4]!);
  const pages = [120, 125, 130, 135, 140].map((second) => pageAt(second, zk1, ...healthy));
  expect(pages).toEqual(
    ['down', 'down', 'unknown', 'looking', 'down'].map((role) => `noSpare, ${role}, 2 voters, 2 of 3`),
  );
});

test('without a leader, both counts are of the members that run', () => {
  const stops = restarted(Infinity, () => refuses);
  const waits = restarted(0, () => looks);
  expect(pageAt(120, waits, stops, stops)).toBe('leaderless, looking, 1 voters, 1 of 3');
});
