import { expect, test } from 'vitest';
import { diagnose } from '@/lib/services/health/diagnosis/diagnose';
import type { MemberTrail } from '@/lib/services/core/probes/readings/not-serving';
import { nothingMeasured, type ProbeReading } from '@/lib/services/core/probes/readings/reading';
import { availabilityOf } from '@/lib/services/core/probes/quorum/quorum';
import { factsFromConf } from '@/lib/services/ensemble/members/member-facts';
import { reportOf } from '@/lib/services/ensemble/members/reported-config';
import { factsWith, rowOf } from '../../../../support/facts';

/** Decides whether the ensemble works from what its members report, not from which members the console can reach. */

const now = 1_000_000;

/** A reading every 5 s for two minutes. The readings are `before`, except that those of the last `forMs` are `then`. */
function trail(
  name: string,
  before: Partial<ProbeReading>,
  then: Partial<ProbeReading> = before,
  forMs = 60_000,
): MemberTrail {
  const readings = Array.from({ length: 25 }, (_, index): ProbeReading => {
    const at = now - (24 - index) * 5_000;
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
      ...(at >= now - forMs ? then : before),
    };
  });
  return { name, readings };
}

const leads = { role: 'leader', syncedFollowers: 2 } as const;
const refused = { up: false, role: 'down', silence: 'refused', quorumSize: null } as const;
const looks = { role: 'looking' } as const;
const found = (...trails: MemberTrail[]) =>
  diagnose(factsWith({ now, trails })).map(({ kind, member, words }) => [
    kind,
    member,
    words?.how ?? words?.lost,
  ]);

test('a leader that only the console cannot reach is not an outage', () => {
  const others = [trail('zk1', {}), trail('zk2', {})];
  expect(found(...others, trail('zk3', leads, refused))).toEqual([['outOfReach', 'zk3', 'refused']]);
  // The others may not know yet that it is gone.
  expect(found(...others, trail('zk3', leads, refused, 5_000))).toEqual([['memberDown', 'zk3', 'refused']]);
});

test('a voter that the connection string omits is missed by the leader’s count', () => {
  const five = { quorumSize: 5 };
  const listed = (syncedFollowers: number, forMs?: number) => [
    trail('zk1', { ...leads, ...five, syncedFollowers: 4 }, { ...leads, ...five, syncedFollowers }, forMs),
    trail('zk2', five),
  ];
  const kinds = (...trails: MemberTrail[]) =>
    diagnose(factsWith({ now, trails })).map(({ kind, value }) => (kind === 'unlistedDown' ? value : kind));
  expect(kinds(...listed(4))).toEqual([]);
  expect(kinds(...listed(3, 10_000))).toEqual([]);
  expect(kinds(...listed(3))).toEqual([1]);
  const stopped = trail('zk3', five, refused);
  expect(kinds(...listed(3), stopped)).not.toContain(1);
  expect(kinds(...listed(2), stopped)).toContain(1);
});

test('an unreachable follower is down only if the leader does not count it', () => {
  const follower = trail('zk2', {}, refused);
  expect(found(trail('zk1', leads), follower, trail('zk3', {}))).toEqual([['outOfReach', 'zk2', 'refused']]);
  const missing = trail('zk1', leads, { ...leads, syncedFollowers: 1 });
  expect(found(missing, follower, trail('zk3', {}))).toEqual([['memberDown', 'zk2', 'refused']]);
});

test('without a leader, the first problem reports whether too few voters are up', () => {
  expect(found(trail('zk1', leads, looks), trail('zk2', {}, looks), trail('zk3', {}, refused))).toEqual([
    ['noLeader', null, 'no'],
    ['memberDown', 'zk3', 'refused'],
  ]);
  expect(found(trail('zk1', leads, looks), trail('zk2', {}, refused), trail('zk3', {}, refused))).toEqual([
    ['noLeader', null, 'yes'],
    ['memberDown', 'zk2', 'refused'],
    ['memberDown', 'zk3', 'refused'],
  ]);
});

test('if no member responds, reports whether all of them refuse connections', () => {
  const silent = { ...refused, silence: 'unreachable' } as const;
  expect(found(trail('zk1', leads, refused), trail('zk2', {}, refused))[0]).toEqual([
    'noneAnswers',
    null,
    'refused',
  ]);
  expect(found(trail('zk1', leads, silent), trail('zk2', {}, refused))[0]).toEqual([
    'noneAnswers',
    null,
    'other',
  ]);
});

test('reports members of different ensembles, but not two leaders during an election', () => {
  const alone = trail('zk2', { role: 'standalone', quorumSize: null });
  expect(found(trail('zk1', leads), alone)).toEqual([['strangers', null, undefined]]);
  expect(found(trail('zk1', leads), trail('zk2', leads))).toEqual([['strangers', null, undefined]]);
  expect(found(trail('zk1', leads), trail('zk2', {}, leads, 5_000))).toEqual([]);
});

function kindsWith(...members: [id: number, hosts: string, zxid: string][]) {
  const trails = members.map(([, , zxid], index) => trail(`zk${index}`, { zxid }));
  const sources = members.map(([id, hosts], index) => {
    const lines = hosts.split(' ').map((host, line) => `server.${line + 1}=${host}:2888:3888:participant`);
    const conf = [`serverId=${id}`, `dataDir=/${index}`, 'membership: ', ...lines, 'version=0'].join('\n');
    const own = trails[index]!;
    const member = { host: own.name, port: 2181 };
    return { member, row: rowOf(own), readings: own.readings, report: reportOf(factsFromConf(conf), now) };
  });
  const availability = availabilityOf(sources, null);
  return diagnose(factsWith({ now, trails, availability })).map(({ kind }) => kind);
}

test('members whose server lines have no address in common are not one ensemble', () => {
  expect(kindsWith([1, 'a b c', '0x5'], [1, 'x y z', '0x5'])).toEqual(['strangers']);
  expect(kindsWith([3, 'a b c', '0x9'], [2, 'x y z', '0x5'])).toEqual(['strangers']);
  expect(kindsWith([1, '0.0.0.0 b c', '0x9'], [2, 'x 0.0.0.0 z', '0x5'])).toEqual(['strangers']);
  expect(kindsWith([1, 'a b c', '0x5'], [1, 'a b c', '0x5'])).toEqual(['duplicateId']);
});

test('wildcard addresses and host aliases do not make members look like different ensembles', () => {
  // Within one ensemble, the lower zxid is a lag.
  expect(kindsWith([1, '0.0.0.0 b', '0x9'], [2, 'a 0.0.0.0', '0x5'])).toEqual(['memberBehind']);
  expect(kindsWith([1, 'a b c', '0x5'], [2, 'x y z', '0x5'])).toEqual([]);
});
