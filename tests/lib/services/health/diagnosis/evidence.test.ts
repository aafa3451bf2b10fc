import { expect, test } from 'vitest';
import type { ClusterPermissions } from '@/lib/access/roles';
import { DataLossMonitor } from '@/lib/services/core/probes/leaders/data-loss';
import { type ProbeReading, readingOf } from '@/lib/services/core/probes/readings/reading';
import { analyseLog } from '@/lib/services/ensemble/logs/analyse';
import { nextStepOf, sentenceOf } from '@/lib/services/health/alerts/sentences';
import type { LogFinding } from '@/lib/services/health/diagnosis/evidence/candidates';
import { diagnose } from '@/lib/services/health/diagnosis/diagnose';
import { reasoningWithin } from '@/lib/services/health/diagnosis/evidence/evidence';
import { latestLoss } from '@/lib/services/health/diagnosis/facts/loss-facts';
import { factsWith } from '../../../../support/facts';

const now = 1_000_000;
const reading = (at: number, more: Partial<ProbeReading>): ProbeReading =>
  readingOf(
    { at, probeMs: 2 },
    { up: true, role: 'follower', source: 'mntr', fault: null, blindSpots: [], ...more },
  );
const trail = (name: string, before: Partial<ProbeReading>, after = before) => ({
  name,
  readings: [120, 60, 30, 0].map((seconds) => reading(now - seconds * 1_000, seconds > 60 ? before : after)),
});
const holding = (...permissions: string[]) =>
  ({ hasAll: (permission: string) => permissions.includes(permission) }) as ClusterPermissions;

function idleMember(...logs: LogFinding[]) {
  const trails = [trail('zk1', { role: 'leader' }), trail('zk2', {}), trail('zk3', {}, { role: 'looking' })];
  return diagnose(factsWith({ now, trails, logs }))[0]!;
}
const full: LogFinding = {
  member: 'zk3',
  at: now - 62_000,
  cause: 'diskFull',
  proves: true,
  line: '/secret: No space left',
};

test('a restart is advised only when a log line confirms the cause', () => {
  for (const logs of [[], [{ ...full, proves: false }], [{ ...full, member: 'zk2' }], [{ ...full, at: 0 }]]) {
    expect(idleMember(...logs).candidates!.map(({ status }) => status)).not.toContain('confirmed');
    expect(nextStepOf(idleMember(...logs))).not.toMatch(/restart|move its data/i);
  }
  expect(nextStepOf(idleMember(full))).toContain(
    'A full disk. Free up space in dataDir and dataLogDir, then restart',
  );
});

test.each([
  [
    'peerDns',
    'WARN Cannot open channel to 2 at election address zk2:3888\njava.net.UnknownHostException: zk2',
  ],
  ['slowSync', 'INFO Getting a snapshot from leader 0x10000000a'],
])('a log clue is shown with %s, without confirming it, until the member joins', (cause, line) => {
  const logged = (text: string) =>
    idleMember(...analyseLog(text, now).clues.map((clue) => ({ ...clue, member: 'zk3' }))).candidates!.filter(
      ({ supporting }) => supporting.length > 0,
    );
  expect(logged(line)).toMatchObject([{ cause, status: 'possible' }]);
  expect(logged(`${line}\nINFO Peer state changed: following - broadcast`)).toEqual([]);
});

test('showing a log line requires the members permission', () => {
  expect(JSON.stringify(reasoningWithin(idleMember(full), holding('members')))).toContain('/secret');
  expect(JSON.stringify(reasoningWithin(idleMember(full), holding('read', 'clients')))).not.toContain(
    '/secret',
  );
});

function lossAfter(...leaders: [member: string, zxid: string, znodes: number, ephemerals?: number][]) {
  const monitor = new DataLossMonitor();
  for (const [index, [member, zxid, znodes, ephemerals = 0]] of leaders.entries()) {
    for (const other of ['zk1', 'zk2'])
      if (other !== member)
        monitor.add(other, reading(now + index * 5_000, index === 0 ? { zxid, znodes, ephemerals } : {}));
    monitor.add(member, reading(now + index * 5_000, { role: 'leader', zxid, znodes, ephemerals }));
  }
  return monitor.loss;
}
const kindsOf = (...leaders: Parameters<typeof lossAfter>) =>
  lossAfter(...leaders)?.evidence.map(({ kind }) => kind);

test('detects data loss from the leaders’ readings', () => {
  expect(kindsOf(['zk1', '0x1000007d1', 2_005], ['zk2', '0x100000000', 5])).toEqual(['zxidBack', 'emptied']);
  expect(kindsOf(['zk1', '0x1000007d1', 2_005], ['zk2', '0x200000000', 5])).toEqual(['emptied']);
  expect(kindsOf(['zk1', '0x500000001', 90], ['zk2', '0x300000000', 80], ['zk2', '0x300000000', 80])).toEqual(
    ['zxidBack'],
  );
});

test('deletes, expired sessions and a deposed leader do not count as data loss', () => {
  expect(lossAfter(['zk1', '0x1000007d1', 2_005], ['zk1', '0x100000fa1', 5])).toBeNull();
  expect(lossAfter(['zk1', '0x1000007d1', 2_005, 2_000], ['zk2', '0x200000001', 5])).toBeNull();
  expect(
    lossAfter(['zk1', '0x200000001', 90], ['zk2', '0x100000009', 90], ['zk1', '0x200000002', 90]),
  ).toBeNull();
});

test('does not report data loss when only the leader of another ensemble remains', () => {
  const monitor = new DataLossMonitor();
  for (const at of [now, now + 5_000, now + 10_000, now + 15_000]) {
    monitor.add(
      'a',
      reading(
        at,
        at === now ? { role: 'leader', zxid: '0x200000009', znodes: 90, ephemerals: 0 } : { role: 'looking' },
      ),
    );
    monitor.add('b', reading(at, { role: 'leader', zxid: '0x100000002', znodes: 5, ephemerals: 0 }));
  }
  expect(monitor.loss).toBeNull();
});

test('does not report data loss when the session reaches a standalone member instead of the leader', () => {
  const monitor = new DataLossMonitor();
  for (const at of [now, now + 5_000]) {
    monitor.add('zk1', reading(at, { role: 'leader', zxid: '0x200000009' }));
    monitor.add('zk2', reading(at, { role: 'standalone', zxid: '0x200000001' }));
  }
  expect(latestLoss(monitor, { at: now + 2_000, from: '0x200000009', to: '0x200000002' })).toBeNull();
});

test('lost data is critical for a day and a note for a week, and its zxids need the read permission', () => {
  const dataLoss = latestLoss(new DataLossMonitor(), { at: now, from: '0x1000007d1', to: '0x100000000' });
  const after = (days: number) =>
    diagnose(factsWith({ now: now + days * 86_400_000, trails: [trail('zk1', {})], dataLoss }));
  expect([0.9, 1.1, 7.1].map((days) => after(days)[0]?.tone)).toEqual(['danger', 'note', undefined]);
  const problem = after(0)[0]!;
  expect(sentenceOf(problem)).toBe('Data was lost: the zxid went back');
  expect(JSON.stringify(reasoningWithin(problem, holding('read')))).toContain('0x1000007d1');
  expect(JSON.stringify(reasoningWithin(problem, holding()))).not.toContain('0x1000007d1');
});
