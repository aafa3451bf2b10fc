import type { Problem } from '@/lib/api/problems';
import type { MemberTrail } from '@/lib/services/core/probes/readings/not-serving';
import { nothingMeasured, type ProbeReading } from '@/lib/services/core/probes/readings/reading';
import { diagnose } from '@/lib/services/health/diagnosis/diagnose';
import type { Facts } from '@/lib/services/health/diagnosis/facts/facts';
import { Random } from '../../../../sim/random';
import { factsWith } from '../../../../support/facts';

/** Generates the readings of three members, of which zk0 leads, and diagnoses them as time passes. */

export function forSeeds(count: number, check: (random: Random, seed: string) => void): void {
  for (let seed = 1; seed <= count; seed += 1) check(new Random(seed), `seed ${seed}`);
}

/** The times of the probes while a page is open. */
export function probeTimes(untilMs: number): number[] {
  const times = [0];
  while (times.at(-1)! < untilMs) times.push(times.at(-1)! + [5_000, 5_600, 4_700, 4_700][times.length % 4]!);
  return times.slice(0, -1);
}

export function trailsAt(
  times: readonly number[],
  read: (at: number, member: number) => Partial<ProbeReading>,
): MemberTrail[] {
  return [0, 1, 2].map((member) => ({
    name: `zk${member}`,
    readings: times.map((at) => ({
      ...nothingMeasured,
      at,
      up: true,
      role: member === 0 ? 'leader' : 'follower',
      source: 'mntr',
      probeMs: 2,
      fault: null,
      blindSpots: [],
      latencyAvg: 0.5,
      version: '3.8.4',
      product: 'apache',
      ...read(at, member),
    })),
  }));
}

export function problemsAt(
  trails: readonly MemberTrail[],
  now: number,
  more: Partial<Facts> = {},
): Problem[] {
  const known = trails.map(({ name, readings }) => ({
    name,
    readings: readings.filter(({ at }) => at <= now),
  }));
  return diagnose(factsWith({ now, trails: known, ...more }));
}

/** Returns the problems that are diagnosed at the time of each reading. */
export const problemsEver = (trails: readonly MemberTrail[], more: Partial<Facts> = {}): Problem[] =>
  trails[0]!.readings.flatMap(({ at }) => problemsAt(trails, at, more));

export const hostOf = (random: Random): Facts['host'] =>
  random.chance(0.5) ? { load: 8, cores: 2, loopMs: 60 } : { load: 0.3, cores: 2, loopMs: 1 };
