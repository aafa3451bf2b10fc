import { expect, test } from 'vitest';
import type { RecoveryOutcome } from '@/lib/api/recovery';
import { formatZxid, makeZxid } from '@/lib/protocol/zxid';
import { DataLossMonitor } from '@/lib/services/core/probes/leaders/data-loss';
import { nextStepOf, sentenceOf } from '@/lib/services/health/alerts/sentences';
import { latestLoss, lossAfterRebuild } from '@/lib/services/health/diagnosis/facts/loss-facts';
import { lostData } from '@/lib/services/health/diagnosis/detectors/members/lost-data';
import {
  advanceRecord,
  hasLostData,
  isLoss,
  noRecord,
  outageRecord,
  type MemberReading,
} from '@/lib/services/health/recovery/record';
import { Random } from '../../../../sim/random';
import { factsWith } from '../../../../support/facts';

const names = ['a', 'b', 'c'];

/** An ensemble whose readings arrive in any order. The console restarts after each, so all state must be stored. */
class World {
  record = noRecord;
  data = { epoch: 3, counter: 100, znodes: 200 };
  leader = 'c';
  private now = 0;
  private readonly rows = new Map<string, MemberReading>();

  constructor(readonly random: Random) {}

  read(states: Readonly<Record<string, 'stopped' | 'looking'>> = {}): void {
    this.now += 5_000;
    const { epoch, counter, znodes } = this.data;
    const first = this.random.int(0, 2);
    for (const name of [...names.slice(first), ...names.slice(0, first)]) {
      const ephemerals = this.random.int(0, 300);
      const zxid = formatZxid(makeZxid(BigInt(epoch), BigInt(counter)));
      const role = name === this.leader ? 'leader' : 'follower';
      const away = { at: this.now, zxid: null, znodes: null, ephemerals: null };
      const readings = {
        serving: { at: this.now, up: true, role, zxid, znodes: znodes + ephemerals, ephemerals },
        looking: { ...away, up: true, role: 'looking' },
        stopped: { ...away, up: false, role: 'down', silence: 'refused' },
      } as const;
      this.rows.set(name, { name, reading: readings[states[name] ?? 'serving'] });
      if (this.rows.size < names.length) continue;
      const next = advanceRecord(this.record, [...this.rows.values()]);
      this.record = outageRecord.parse(JSON.parse(JSON.stringify(next)));
    }
  }

  stopAll(): void {
    this.read({ a: 'stopped', b: 'stopped', c: 'stopped' });
  }

  elect(): void {
    this.data = { ...this.data, epoch: this.data.epoch + 1, counter: 0 };
    this.leader = this.random.pick(names);
    this.read();
  }

  /** Writes, elections and restarts, none of which loses data. */
  live(): void {
    for (let step = 0; step < 12; step += 1) {
      const { counter, znodes } = this.data;
      this.data = {
        ...this.data,
        counter: counter + this.random.int(1, 50),
        znodes: znodes + this.random.int(0, 5),
      };
      this.read();
      const event = this.random.int(0, 4);
      if (event === 0) this.stopAll();
      if (event === 1) this.read({ a: 'looking', b: 'looking', c: 'stopped' });
      if (event <= 2) this.elect();
      expect(isLoss(this.record.last?.end.outcome ?? 'intact')).toBe(false);
    }
  }
}

const seeds = Array.from({ length: 25 }, (_, index) => index + 1);

test('detects an ensemble that restarts empty or with older data, and raises no false alarm', () => {
  for (const seed of seeds) {
    const world = new World(new Random(seed));
    world.live();
    expect(world.record.rebuilt).toBeNull();
    const good = world.data;
    const returns: [RecoveryOutcome, typeof good][] = [
      ['empty', { epoch: 1, counter: 0, znodes: 5 }],
      ['empty', { epoch: good.epoch + 10_000, counter: 0, znodes: 5 }],
      ['zxidBack', { ...good, epoch: good.epoch - 1 }],
      ['fewerZnodes', { epoch: good.epoch + 1, counter: 0, znodes: 100 }],
    ];
    const [outcome, bad] = returns[seed % returns.length]!;
    // The console does not need to see the outage if the zxid reveals the loss.
    if (outcome === 'fewerZnodes' || world.random.int(0, 1) === 0) world.stopAll();
    world.data = bad;
    world.read();
    world.read();
    expect(world.record.last?.end.outcome, `seed ${seed}`).toBe(outcome);

    // Applications fill the tree again, and an election follows. The loss is still the result.
    world.data = { ...bad, znodes: 1_000 };
    world.read({ a: 'looking', b: 'looking', c: 'looking' });
    world.elect();
    expect(world.record.last?.end.outcome, `seed ${seed}`).toBe(outcome);
    expect(world.record.rebuilt).toBeNull();

    const { since, end } = world.record.last!;
    world.stopAll();
    expect(hasLostData(world.record)).toBe(true);
    expect(world.record.open?.incidentSince).toBe(end.isRebuilt ? end.at : since);
    expect(world.record.open?.before['a']?.zxid).toBe(
      formatZxid(makeZxid(BigInt(good.epoch), BigInt(good.counter))),
    );
    world.data = { ...good, epoch: good.epoch + 20_000, counter: 0 };
    world.read();
    expect(world.record.last?.end).toMatchObject({ outcome: 'intact', isRebuilt: true, znodes: good.znodes });
    expect(world.record.rebuilt?.wasStopped).toBe(true);
  }
});

test('does not report data loss for a stop after a point-in-time restore', () => {
  const world = new World(new Random(1));
  world.read();
  world.stopAll();
  world.data = { epoch: 10_003, counter: 0, znodes: 50 };
  world.read();
  world.stopAll();
  expect([world.record.last?.end.outcome, hasLostData(world.record)]).toEqual(['fewerZnodes', false]);
});

test('reports possibly older data if the new leader had stopped before the last writes', () => {
  const world = new World(new Random(1));
  world.read();
  world.data = { ...world.data, counter: 150 };
  world.read({ a: 'stopped' });
  world.stopAll();
  world.leader = 'a';
  world.data = { ...world.data, epoch: 4, counter: 0 };
  world.read({ c: 'stopped' });
  expect(world.record.last?.end.outcome).toBe('mayBeOlder');
});

test('a rebuild clears an earlier data loss, but hides neither a later loss nor a different ensemble', () => {
  const problems = (at: number, to: string, wasStopped: boolean) => {
    const loss = latestLoss(new DataLossMonitor(), { at, from: '0x200000009', to });
    const dataLoss = lossAfterRebuild(loss, { at: 5_000, wasStopped });
    return lostData(factsWith({ now: 9_000, trails: [], dataLoss }));
  };
  expect(problems(1_000, '0x100000000', true)).toEqual([]);
  expect(problems(6_000, '0x100000000', true)).toMatchObject([{ tone: 'danger' }]);
  expect(problems(6_000, '0x271200000000', false)).toMatchObject([
    { tone: 'danger', words: { how: 'other' } },
  ]);
  const [note] = problems(6_000, '0x271200000000', true);
  expect(note?.tone).toBe('note');
  expect(sentenceOf(note!)).toMatch(/^The ensemble was rebuilt/);
  expect(nextStepOf(note!)).not.toContain('24 hours');
});
