import { expect, test } from 'vitest';
import { formatZxid } from '@/lib/protocol/zxid';
import { advanceMemberRow, firstRow } from '@/lib/services/core/probes/readings/member-row';
import { nothingMeasured, type ProbeReading } from '@/lib/services/core/probes/readings/reading';
import {
  advanceElections,
  electionRecord,
  noElections,
  withChanges,
} from '@/lib/services/ensemble/elections/election-record';
import {
  repeatedElections,
  stabilityCriterion,
} from '@/lib/services/health/diagnosis/detectors/members/stability';
import { Random } from '../../../../sim/random';
import { factsWith } from '../../../../support/facts';
import { forSeeds } from './readings-model';

const closed: Partial<ProbeReading> = {
  role: 'unknown',
  source: 'client',
  zxid: null,
  blindSpots: [{ what: 'closes', message: '', enableWith: null }],
};

/** Three members and a console that probes them. A restart takes less time than lies between two probes. */
class Scene {
  private now = 1_000_000;
  private epoch = 4;
  private leader = 2;
  private configVersion = '100000000';
  private readonly members = [0, 1, 2].map(() => ({ elections: 1, servesSince: 0 }));
  private rows = [0, 1, 2].map((index) => firstRow(`zk${index}`, this.now));
  private record = noElections;
  private isAway = false;

  constructor(
    private readonly random: Random,
    private readonly hasCounters: boolean,
  ) {
    this.wait(10_000);
  }

  elect(leader = this.random.int(0, 2)): void {
    this.epoch = this.epoch + 1;
    this.leader = leader;
    for (const member of this.members)
      Object.assign(member, { elections: member.elections + 1, servesSince: this.now });
  }

  restart(index: number): void {
    if (index === this.leader) {
      if (!this.isAway && !this.hasCounters) this.record = withChanges(this.record, [this.now]);
      this.elect((index + this.random.int(1, 2)) % 3);
    }
    this.members[index] = { elections: 1, servesSince: this.now };
  }

  reconfigure(): void {
    this.configVersion = ((BigInt(this.epoch) << 32n) + 5n).toString(16);
    this.elect();
  }

  /** The console stops, and starts again with only what it has stored. */
  whileAway(happen: () => void): void {
    this.isAway = true;
    happen();
    this.record = electionRecord.parse(JSON.parse(JSON.stringify(this.record)));
    this.rows = this.rows.map(({ name }) => firstRow(name, this.now));
    this.probe();
    this.isAway = false;
  }

  wait(ms: number): void {
    for (const end = this.now + ms; this.now < end;) {
      this.now += 10_000;
      if (!this.isAway) this.probe();
    }
  }

  /** The member closes the connections of the next probes without an answer. */
  closeProbes(index: number, count: number): void {
    for (let left = count; left > 0; left -= 1) {
      this.now += 1_000;
      this.probe(index);
    }
  }

  private probe(closing?: number): void {
    const { now, configVersion } = this;
    this.rows = this.rows.map((row, index) => {
      const { elections, servesSince } = this.members[index]!;
      const reading: ProbeReading = {
        ...nothingMeasured,
        at: now,
        up: true,
        source: 'srvr',
        probeMs: 2,
        fault: null,
        blindSpots: [],
        role: index === this.leader ? 'leader' : 'follower',
        zxid: formatZxid((BigInt(this.epoch) << 32n) + 9n),
        ...(this.hasCounters && { elections, answerBytes: 0, uptimeMs: now - servesSince }),
        ...(index === closing && closed),
      };
      return advanceMemberRow(row, reading).row;
    });
    this.record = advanceElections(this.record, {
      now,
      rows: this.rows,
      configVersion,
      isWatching: !this.isAway,
    });
  }

  get verdict() {
    const trails = this.rows.map(({ name, reading }) => ({ name, readings: [reading!] }));
    const facts = factsWith({ now: this.now, trails, elections: this.record.recent });
    return { problems: repeatedElections(facts), because: stabilityCriterion(facts) };
  }
}

const sceneOf = (random: Random): Scene => new Scene(random, random.chance(0.5));

test('three unexplained elections are a problem, also with the same winner, and it ends by itself', () => {
  forSeeds(10, (random, seed) => {
    const scene = sceneOf(random);
    const winner = random.chance(0.5) ? 2 : undefined;
    for (let count = 0; count < 3; count += 1) {
      expect(scene.verdict, seed).toEqual({ problems: [], because: 'steadyLeader' });
      scene.elect(winner);
      // Without a pause, several elections fall between two probes.
      if (count === 2 || random.chance(0.4)) continue;
      scene.wait(random.int(1, 24) * 10_000);
      if (random.chance(0.4)) scene.whileAway(() => scene.wait(10_000));
    }
    scene.wait(30_000);
    expect(scene.verdict.problems, seed).toMatchObject([{ value: 3, isCertain: true }]);
    scene.wait(900_000);
    expect(scene.verdict, seed).toEqual({ problems: [], because: 'steadyLeader' });
  });
});

test('rolling restarts in any order and reconfigs are no problem, also while the console is stopped', () => {
  forSeeds(16, (random, seed) => {
    const scene = sceneOf(random);
    const roll = (): void => {
      for (const index of random.shuffled([0, 1, 2])) {
        scene.restart(index);
        scene.wait(random.pick([10_000, 60_000]));
        expect(scene.verdict.problems, seed).toEqual([]);
      }
    };
    const isWatched = random.chance(0.5);
    if (isWatched) for (let count = 0; count < 4; count += 1) roll();
    else scene.whileAway(() => [roll(), roll()]);
    for (let count = 0; count < 4; count += 1) {
      scene.reconfigure();
      scene.wait(40_000);
      expect(scene.verdict.problems, seed).toEqual([]);
    }
  });
});

test('one closed probe does not explain an election, but a proxy that keeps closing them does', () => {
  const problemsAfter = (closedProbes: number) => {
    const scene = new Scene(new Random(1), false);
    for (const index of [0, 1, 0]) {
      scene.closeProbes(index, closedProbes);
      scene.elect(2);
      scene.wait(30_000);
    }
    return scene.verdict.problems;
  };
  expect(problemsAfter(1)).toMatchObject([{ value: 3, isCertain: true }]);
  expect(problemsAfter(2)).toEqual([]);
});

test('elections while the console is stopped are a problem if counters rule out restarts, and otherwise unchecked', () => {
  const verdictAfter = (hasCounters: boolean, count: number) => {
    const scene = new Scene(new Random(1), hasCounters);
    scene.whileAway(() => Array.from({ length: count }, () => [scene.elect(), scene.wait(20_000)]));
    scene.wait(30_000);
    return scene.verdict;
  };
  expect(verdictAfter(true, 4).problems).toMatchObject([{ value: 4, isCertain: true }]);
  expect(verdictAfter(false, 4)).toEqual({ problems: [], because: 'electionsUnclear' });
  expect(verdictAfter(false, 7).problems).toMatchObject([{ value: 7, isCertain: false }]);
});
