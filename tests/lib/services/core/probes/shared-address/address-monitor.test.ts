import { afterEach, expect, test, vi } from 'vitest';
import type { ClusterEvent } from '@/lib/api/overview';
import { clock } from '@/lib/config/clock';
import { AddressMonitor } from '@/lib/services/core/probes/shared-address/address-monitor';
import { advanceMemberRow, firstRow } from '@/lib/services/core/probes/readings/member-row';
import { OwnShare } from '@/lib/services/core/probes/readings/own-share';
import { probeMember } from '@/lib/services/core/probes/sources/probe-member';
import { SharedProbe } from '@/lib/services/core/probes/shared-address/shared-probe';
import { Trail } from '@/lib/services/core/probes/readings/trail';
import { sampleOf, type SampleRow } from '@/lib/services/ensemble/metrics/fields';
import { gridOf, seriesOf } from '@/lib/services/ensemble/metrics/series';
import { storedSample, storedText } from '@/lib/services/ensemble/metrics/stored-sample';
import { Random } from '../../../../../sim/random';
import { AddressWorld } from './address-world';

/**
 * The real probe, row and charts watch a model of one address. `ADDRESS_SEEDS=3000` runs more seeds.
 *
 * Nothing may be derived from two members' answers, and one member must never look like several.
 */

const seeds = Array.from({ length: Number(process.env.ADDRESS_SEEDS ?? 24) }, (_, index) => index);
const everyMs = 10_000;

afterEach(() => void vi.restoreAllMocks());

function observe(seed: number) {
  const random = new Random(seed);
  const words = (['all', 'srvr', 'old'] as const)[seed % 3]!;
  const world = new AddressWorld(random, words, random.pick([2, 3, 3, 5]));
  vi.spyOn(clock, 'now').mockImplementation(() => world.now);
  // A stall of the test's process must not cut a series of words short.
  vi.spyOn(performance, 'now').mockReturnValue(0);
  const share = new OwnShare();
  const totals = { slowSyncs: { count: 0, sumMs: 0 }, lapsedSessions: 0 };
  const address = new AddressMonitor(true);
  const shared = new SharedProbe(async () => true);
  const trail = new Trail();
  const seen = {
    row: firstRow('zk:2181', world.now),
    events: [] as ClusterEvent[],
    samples: [] as SampleRow[],
  };
  const read = async (afterMs = everyMs) => {
    world.now += afterMs;
    await world.keepSession();
    const reading = await probeMember({
      member: { host: 'zk', port: 2181 },
      dialer: world.dialer,
      holdsSession: true,
      address,
      shared,
      adminServer: null,
      metricsProvider: null,
      own: { traffic: world.traffic, correct: (one, counted) => share.without(one, counted, totals) },
    });
    const { row, events } = advanceMemberRow(seen.row, reading);
    trail.add(reading);
    const sample = storedSample(storedText(sampleOf(reading, trail.list(), reading.at - 1) ?? {}));
    seen.row = row;
    seen.events.push(...events);
    seen.samples.push({ at: reading.at, member: row.name, sample });
    return row;
  };
  /** The clients' requests per second at each reading, as charted. */
  const rates = () => {
    const grid = gridOf(seen.samples[0]!.at, world.now, everyMs);
    return seriesOf(seen.samples, grid, 2.5 * everyMs).receivedPerSecond ?? [];
  };
  return { random, world, seen, trail, read, rates };
}

test('a member is never taken for a load balancer, whatever happens to it, and keeps its rates', async () => {
  for (const seed of seeds) {
    const { random, world, read, rates } = observe(seed);
    const member = world.members[0]!;
    await read();
    for (let round = 0; round < 8; round += 1) {
      const event = random.pick(['srst', 'restart', 'election', 'load', 'load', 'write'] as const);
      const requests = random.pick([0, 50, 40_000]);
      if (event === 'srst') member.received = 0;
      if (event === 'restart') world.restart(member);
      if (event === 'election') world.elect();
      if (event === 'write') world.write();
      member.received += requests;
      expect((await read()).sharedAt, `seed ${seed}, ${event}`).toBeNull();
      if (event === 'load') expect(Math.abs(rates().at(-1)! - requests / 10), `seed ${seed}`).toBeLessThan(2);
    }
  }
});

test('a member at rest gets no words besides those of the probe', async () => {
  const { world, read } = observe(0);
  await read();
  const { asked } = world;
  for (let round = 0; round < 20; round += 1) await read();
  expect(world.asked - asked).toBe(40);
});

test.each(['in turn', 'at random'])(
  'only the ensemble’s facts are kept from members that answer %s',
  async (order) => {
    for (const seed of seeds) {
      const { random, world, seen, trail, read, rates } = observe(seed);
      const { members } = world;
      let turn = 0;
      world.route = () => (order === 'in turn' ? members[turn++ % members.length]! : random.pick(members));
      for (let round = 0; round < 6; round += 1) {
        const { sharedAt, reading } = await read();
        if (order === 'in turn' || round === 5) expect(sharedAt, `seed ${seed}`).not.toBeNull();
        if (sharedAt === null) continue;
        expect(reading).toMatchObject({ zxid: expect.any(String), ownConnections: null });
        expect(reading!.connections).toBeGreaterThan(0);
        for (const kept of trail.list())
          expect(kept).toMatchObject({
            connections: null,
            packetsReceived: null,
            uptimeMs: null,
            latencyMax: null,
          });
      }
      expect([seen.events, seen.row.starts], `seed ${seed}`).toEqual([[], []]);
      // The members have no clients.
      expect(Math.max(0, ...rates().map(Number)), `seed ${seed}`).toBeLessThan(2);
    }
  },
);

test('a load balancer serves while one of its members is in an election', async () => {
  for (const seed of seeds) {
    const { world, seen, read } = observe(seed);
    const { members } = world;
    let turn = 0;
    world.route = () => members[turn++ % members.length]!;
    await read();
    world.looking = members.find(({ isLeader }) => !isLeader)!;
    for (let round = 0; round < 6; round += 1)
      expect((await read()).reading!.role, `seed ${seed}`).toMatch(/leader|follower/);
    expect(seen.events, `seed ${seed}`).toEqual([]);
    world.route = () => world.looking!;
    expect((await read()).reading!.role).toBe('looking');
  }
});

test('a port-forward that moves to another member causes no load on the chart, and no new leader', async () => {
  for (const seed of seeds) {
    const { random, world, seen, read, rates } = observe(seed);
    const [from, to] = random.shuffled(world.members);
    world.route = () => from!;
    for (let round = 0; round < 3; round += 1) await read();
    world.route = () => to!;
    const isCut = random.chance(0.5);
    if (isCut) world.closeSessions(from!);
    for (let round = 0; round < 3; round += 1) await read();
    expect(Math.max(0, ...rates().map(Number)), `seed ${seed}`).toBeLessThan(5);
    // A leader that closes its connections and then follows looks like one that has lost an election.
    const events = seen.events.filter((event) => !(isCut && event.from === 'leader'));
    expect(events, `seed ${seed}`).toEqual([]);
  }
});

test('an address remains shared while it is, and counts as one member ten minutes later', async () => {
  const { world, read } = observe(1);
  let turn = 0;
  world.route = () => world.members[turn++ % world.members.length]!;
  for (let minute = 0; minute < 15; minute += 1) expect((await read(60_000)).sharedAt).not.toBeNull();
  world.route = () => world.members[0]!;
  for (let minute = 0; minute < 12; minute += 1) await read(60_000);
  expect(await read()).toMatchObject({ sharedAt: null, reading: { zxid: '0x100000005', connections: 0 } });
});
