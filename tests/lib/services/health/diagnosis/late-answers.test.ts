import { describe, expect, test } from 'vitest';
import { diagnose } from '@/lib/services/health/diagnosis/diagnose';
import type { HostLoad } from '@/lib/services/health/diagnosis/facts/facts';
import type { MemberTrail } from '@/lib/services/core/probes/readings/not-serving';
import { nothingMeasured, type ProbeReading } from '@/lib/services/core/probes/readings/reading';
import { factsWith } from '../../../../support/facts';

/** Attributes slow probe responses to a member, the network or the console. */

const now = 300_000;
/** Two minutes of readings, one every 5 s, with response times that cycle through `times`. */
function trail(name: string, times: readonly number[], more: Partial<ProbeReading> = {}): MemberTrail {
  const readings = Array.from({ length: 25 }, (_, index): ProbeReading => ({
    ...nothingMeasured,
    at: now - (24 - index) * 5_000,
    up: true,
    role: 'follower',
    source: 'mntr',
    fault: null,
    blindSpots: [],
    probeMs: times[index % times.length]!,
    latencyAvg: 0.4,
    ...more,
  }));
  return { name, readings };
}

const reported = (trails: readonly MemberTrail[], host?: HostLoad) =>
  diagnose(factsWith({ now, trails, ...(host && { host }) }));
const near = [trail('zk1', [1, 2, 3]), trail('zk2', [2, 1])];
const busyHost = { load: 8, cores: 2, loopMs: 70 };

describe('slow probe responses', () => {
  test('are blamed on the network if the delay is constant and the member itself is fast', () => {
    expect(reported([...near, trail('zk3', [203, 215, 201, 230])])).toMatchObject([
      { kind: 'slowNetwork', tone: 'warn', member: 'zk3', value: 215, against: 2 },
    ]);
    expect(reported([...near, trail('zk3', [203], { role: 'observer' })])).toMatchObject([{ tone: 'note' }]);
  });

  test('are blamed on the member if its own latency is high or some responses are fast', () => {
    const slow = trail('zk3', [403, 415], { latencyAvg: 380 });
    expect(reported([...near, slow])).toMatchObject([
      { kind: 'hangs', member: 'zk3', words: { leads: 'no' } },
    ]);
    const pauses = trail('zk3', [3, 900, 2], { role: 'leader' });
    expect(reported([...near, pauses])).toMatchObject([{ kind: 'hangs', words: { leads: 'yes' } }]);
  });

  test('stop being reported soon after the last one', () => {
    const until = (seconds: number) => {
      const { name, readings } = trail('zk3', [900]);
      const quick = readings.map((reading) =>
        reading.at > now - seconds * 1_000 ? { ...reading, probeMs: 2 } : reading,
      );
      return reported([...near, { name, readings: quick }]).map(({ kind }) => kind);
    };
    expect(until(5)).toEqual(['hangs']);
    expect(until(15)).toEqual([]);
  });

  test('from all members at once are reported as one problem with the console’s load', () => {
    const all = [trail('zk1', [150, 400]), trail('zk2', [120, 260]), trail('zk3', [900, 130])];
    expect(reported(all, busyHost)).toMatchObject([
      { kind: 'slowConsole', tone: 'note', member: null, words: { busy: 'yes', load: '8', cores: '2' } },
    ]);
    expect(reported(all)).toMatchObject([{ kind: 'slowConsole', tone: 'warn', words: { busy: 'no' } }]);
  });

  test('are not blamed on a member if the console’s busy CPU can explain them', () => {
    const some = [
      trail('zk1', [40, 310, 90, 20, 180]),
      trail('zk2', [12, 140, 60]),
      trail('zk3', [80, 30, 220, 9]),
    ];
    expect(reported(some, busyHost)).toEqual([]);
    const far = [...some.slice(0, 2), trail('zk3', [1_210, 1_340, 1_290])];
    expect(reported(far, busyHost)).toMatchObject([{ kind: 'slowNetwork', member: 'zk3' }]);
    const hung = [...some.slice(0, 2), trail('zk3', [900, 20, 1_900])];
    expect(reported(hung, busyHost)).toMatchObject([{ kind: 'hangs', member: 'zk3' }]);
  });

  test('exclude the time during which the console itself was stalled', () => {
    expect(reported([...near, trail('zk3', [900], { lateMs: 870 })])).toEqual([]);
  });
});
