import { expect, test } from 'vitest';
import type { MemberTrail } from '@/lib/services/core/probes/readings/not-serving';
import { nothingMeasured, type ProbeReading } from '@/lib/services/core/probes/readings/reading';
import type { Plan } from '@/lib/services/ensemble/restarts/plan';
import { nextStepOf, sentenceOf } from '@/lib/services/health/alerts/sentences';
import { diagnose } from '@/lib/services/health/diagnosis/diagnose';
import { factsWith } from '../../../../support/facts';
import { planWith, stepOf } from '../../../../support/restart-plans';

const now = 1_000_000;
type State = Partial<ProbeReading>;

/** A reading every 5 s for five minutes. Each change is a pair: how many seconds ago, and the state from then on. */
function trail(name: string, first: State, ...changes: [number, State][]): MemberTrail {
  const readings = Array.from({ length: 61 }, (_, index): ProbeReading => {
    const at = now - (60 - index) * 5_000;
    return {
      ...nothingMeasured,
      at,
      up: true,
      role: 'follower',
      source: 'mntr',
      probeMs: 2,
      fault: null,
      blindSpots: [],
      quorumSize: 3,
      ...(changes.findLast(([seconds]) => at >= now - seconds * 1_000)?.[1] ?? first),
    };
  });
  return { name, readings };
}

const leads = { role: 'leader', syncedFollowers: 1 } as const;
const down = { up: false, role: 'down', silence: 'refused', quorumSize: null } as const;
const looks = { role: 'looking' } as const;
const ago = (seconds: number): number => now - seconds * 1_000;
const restarting = (
  seconds: number,
  more: Partial<Plan> = {},
  role: 'follower' | 'leader' = 'follower',
): Plan => planWith([stepOf('zk3', role, ago(seconds))], more);
const found = (plan: Plan, ...trails: MemberTrail[]): string[] =>
  diagnose(factsWith({ now, trails, restart: plan, restarts: [plan] })).map(({ kind, member }) =>
    `${kind} ${member ?? ''}`.trim(),
  );
const others = [trail('zk1', leads), trail('zk2', {})];

test('a restarting member that is down or has not joined is a problem only after its time limit', () => {
  for (let seconds = 15; seconds <= 200; seconds += 5) {
    const isLate = seconds > 120;
    const plan = restarting(seconds);
    expect(found(plan, ...others, trail('zk3', {}, [seconds, down]))).toEqual(
      isLate ? ['memberDown zk3'] : [],
    );
    const joining = trail('zk3', {}, [seconds, down], [seconds - 10, looks]);
    expect(found(plan, ...others, joining)).toEqual(isLate ? ['notJoined zk3'] : []);
  }
});

test('in a manual restart, the time limit starts when the member goes down', () => {
  const plan = restarting(280, { way: 'person' });
  expect(found(plan, ...others, trail('zk3', {}, [60, down]))).toEqual([]);
  expect(found(plan, ...others, trail('zk3', {}, [130, down]))).toEqual(['memberDown zk3']);
});

test('reports an outage if the plan has stopped or the outage began before the step', () => {
  const stopped = restarting(50, { state: 'stopped', endedAt: ago(5) });
  expect(found(stopped, ...others, trail('zk3', {}, [50, down]))).toEqual([
    'memberDown zk3',
    'restartStopped',
  ]);
  expect(found(restarting(50), ...others, trail('zk3', {}, [100, down]))).toEqual(['memberDown zk3']);
});

test('another member that fails is reported, and so is the lost quorum', () => {
  const trails = [trail('zk1', leads, [5, looks]), trail('zk2', {}, [5, down]), trail('zk3', {}, [10, down])];
  for (const role of ['follower', 'leader'] as const)
    expect(found(restarting(10, {}, role), ...trails)).toEqual(['noLeader', 'memberDown zk2']);
});

test('only a short election after the leader’s step is expected', () => {
  const election = (seconds: number) => [
    trail('zk1', {}, [seconds, looks]),
    trail('zk2', {}, [seconds, looks]),
    trail('zk3', leads, [seconds, down]),
  ];
  expect(found(restarting(5, {}, 'leader'), ...election(5))).toEqual([]);
  expect(found(restarting(40, {}, 'leader'), ...election(40))).toEqual(['noLeader']);
  expect(found(restarting(5), ...election(5))).toEqual(['noLeader']);
});

test('tolerates slow responses from a member just after its step, but not for long', () => {
  const after = (seconds: number) => {
    const plan = planWith([stepOf('zk3', 'follower', ago(seconds + 10), ago(seconds))], { state: 'done' });
    return found(plan, ...others, trail('zk3', {}, [seconds, { probeMs: 900 }]));
  };
  expect(after(30)).toEqual([]);
  expect(after(90)).toEqual(['hangs zk3']);
});

test('a planned start does not count as a crash', () => {
  const starts = [200, 120, 40].flatMap((seconds): [number, State][] => [
    [seconds, down],
    [seconds - 5, {}],
  ]);
  const trails = [...others, trail('zk3', {}, ...starts)];
  expect(found(planWith([]), ...trails)).toEqual(['crashLoop zk3']);
  expect(
    found(planWith([stepOf('zk3', 'follower', ago(41), ago(30))], { state: 'done' }), ...trails),
  ).toEqual([]);
});

test('reports the console’s failed login with its reason, even if all members are healthy', () => {
  const failedLogin = { since: ago(60), reason: 'No KDC is configured.', method: 'kerberos' } as const;
  const [problem, ...rest] = diagnose(factsWith({ now, trails: [...others, trail('zk3', {})], failedLogin }));
  expect(rest).toEqual([]);
  expect(sentenceOf(problem!)).toBe('The console’s Kerberos login failed: No KDC is configured');
  expect(nextStepOf(problem!)).toContain('Test Kerberos');
});
