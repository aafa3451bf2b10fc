import { expect, test } from 'vitest';
import type { Problem } from '@/lib/api/problems';
import { firstRow } from '@/lib/services/core/probes/readings/member-row';
import { unread, type ProbeReading } from '@/lib/services/core/probes/readings/reading';
import { DiagnosisPace } from '@/lib/services/health/diagnosis/background';

const slowDisk: Problem = {
  kind: 'slowDisk',
  tone: 'warn',
  member: 'zk1',
  since: 0,
  value: 1,
  against: null,
  isCertain: true,
};

/** Polls every 10 s and returns the seconds at which the cluster was diagnosed. */
function diagnosedAt(
  seconds: number,
  readingAt: (second: number) => Partial<ProbeReading>,
  problems: Problem[] = [],
): number[] {
  const pace = new DiagnosisPace(0);
  const found: number[] = [];
  for (let second = 0; second <= seconds; second += 10) {
    const reading: ProbeReading = {
      ...unread,
      up: true,
      role: 'follower',
      fault: null,
      ...readingAt(second),
    };
    const diagnose = () => (found.push(second), problems);
    expect(pace.read([{ ...firstRow('zk1', 0), reading }], second * 1_000, diagnose)).toEqual(problems);
  }
  return found;
}

test('a quiet cluster is diagnosed once a minute', () => {
  expect(diagnosedAt(130, () => ({}))).toEqual([0, 60, 120]);
});

test('a member that is down, slow or in a new role is diagnosed at once', () => {
  for (const trouble of [{ up: false }, { probeMs: 900 }])
    expect(diagnosedAt(70, (second) => (second === 20 || second === 30 ? trouble : {}))).toEqual([
      0, 20, 30, 40, 60,
    ]);
  expect(diagnosedAt(70, (second) => (second >= 20 ? { role: 'leader' } : {}))).toEqual([0, 20, 60]);
});

test('a new problem is rechecked every round, so that a brief one sends no alert', () => {
  expect(diagnosedAt(190, () => ({}), [slowDisk]).slice(-4)).toEqual([100, 110, 120, 180]);
});
