import { describe, expect, test } from 'vitest';
import { memberName, type Member } from '@/lib/base/connection-string';
import {
  isQuorum,
  tolerableFailures,
  parseEnsembleConfig,
  serverOfMember,
} from '@/lib/services/core/probes/membership/ensemble-config';
import { advanceMemberRow, firstRow } from '@/lib/services/core/probes/readings/member-row';
import type { MemberSources } from '@/lib/services/core/probes/quorum/observations';
import { listFromConf, mayHaveRejoined } from '@/lib/services/core/probes/membership/own-list';
import { availabilityOf, quorumView } from '@/lib/services/core/probes/quorum/quorum';
import { withoutUnsteady } from '@/lib/services/core/probes/quorum/quorum-now';
import { nothingMeasured, type ProbeReading } from '@/lib/services/core/probes/readings/reading';

/** Derives the voters, the members that are up and the failure tolerance from the probes and /zookeeper/config. */

function reading(role: ProbeReading['role'], more: Partial<ProbeReading> = {}): ProbeReading {
  return {
    ...nothingMeasured,
    at: 1_000,
    up: role !== 'down',
    role,
    source: 'mntr',
    probeMs: 3,
    fault: null,
    blindSpots: [],
    ...more,
  };
}

/** Creates members zk1, zk2 … from these readings. A list gives one member's readings in order. */
function members(...readings: (ProbeReading | ProbeReading[] | null)[]): MemberSources[] {
  return readings.map((read, index) => {
    const member: Member = { host: `zk${index + 1}`, port: 2181 };
    let row = firstRow(memberName(member), 0);
    const all = read === null ? [] : [read].flat();
    for (const one of all) ({ row } = advanceMemberRow(row, one));
    return { member, row, readings: all };
  });
}

const server = (id: number, role = 'participant') => `server.${id}=zk${id}:2888:3888:${role};0.0.0.0:2181`;
const config = (...lines: string[]) => parseEnsembleConfig([...lines, 'version=100000000'].join('\n'))!;
const three = config(server(1), server(2), server(3));
const withObserver = config(server(1), server(2), server(3), server(4, 'observer'));

const leader = reading('leader', { quorumSize: 3, syncedFollowers: 2 });
const follower = reading('follower', { quorumSize: 3 });
const observer = reading('observer', { quorumSize: 3 });
const down = reading('down', { silence: 'refused' });
const timedOut = reading('down', { silence: 'hangs' });
const later = (one: ProbeReading) => ({ ...one, at: 61_000 });
/** The leader's readings over one minute. */
const leadsOn = [leader, { ...leader, at: 31_000 }, later(leader)];
const looking = reading('looking');

describe('without the configuration', () => {
  test.each([
    ['three of three', [leader, follower, follower], { voters: 3, votersUp: 3, canLose: 1, holds: true }],
    [
      'two of three',
      [reading('leader', { quorumSize: 3, syncedFollowers: 1 }), follower, down],
      { voters: 3, votersUp: 2, canLose: 0, holds: true },
    ],
    [
      'one of three hangs, and the leader still counts it',
      [leader, follower, timedOut],
      { voters: 3, votersUp: 2, votersUnknown: 1, canLose: null, holds: true },
    ],
    [
      'two of three are unreachable from the console, but the leader counts them for over a minute',
      [leadsOn, [follower, timedOut, later(timedOut)], [follower, timedOut, later(timedOut)]],
      { voters: 3, votersUp: 3, canLose: 1, holds: true },
    ],
    [
      'one responds but is not serving while the others have a leader',
      [reading('leader', { quorumSize: 3, syncedFollowers: 1 }), follower, looking],
      { voters: 3, votersUp: 2, canLose: 0, holds: true },
    ],
    [
      'an observer does not count as a voter',
      [leader, follower, follower, observer],
      { voters: 3, votersUp: 3, canLose: 1, observers: 1, observersUp: 1 },
    ],
    [
      'an observer that is down still counts as an observer',
      [leader, follower, follower, [observer, down]],
      { voters: 3, canLose: 1, observers: 1, observersUp: 0 },
    ],
    [
      'only the leader is configured: it counts its followers',
      [leader],
      {
        voters: 3,
        votersUp: 3,
        canLose: 1,
        assumes: ['equalVotes', 'distinctIds', 'dataLoaded', 'sameLists'],
      },
    ],
    [
      'only a follower is configured: it proves a quorum, but not a spare voter',
      [follower],
      { voters: 3, votersUp: 2, votersUnknown: 1, canLose: null, holds: true },
    ],
    [
      'all are electing',
      [looking, looking, looking],
      { mode: 'ensemble', voters: 3, votersUp: 3, holds: true },
    ],
    [
      'only one of three is up',
      [
        [follower, looking],
        [follower, down],
        [leader, down],
      ],
      { mode: 'ensemble', voters: 3, votersUp: 1, holds: false },
    ],
    [
      'alone',
      [reading('standalone')],
      { mode: 'standalone', voters: 1, votersUp: 1, canLose: 0, holds: true },
    ],
    ['no member responds', [down, down], { mode: 'unknown', voters: null, votersUp: null, canLose: null }],
    [
      'no member has been probed yet',
      [null],
      { mode: 'unknown', voters: null, votersUp: null, canLose: null },
    ],
  ] as const)('%s', (_, readings, quorum) => {
    expect(quorumView(members(...(readings as readonly (ProbeReading | null)[])), null)).toMatchObject({
      mode: 'ensemble',
      ...quorum,
    });
  });
});

describe('with the configuration', () => {
  test('unreachable voters count as up if the leader has counted them for over a minute', () => {
    const unreached = [timedOut, later(timedOut)];
    const view = quorumView(members(leadsOn, unreached, unreached), three);
    expect(view).toMatchObject({ voters: 3, votersUp: 3, canLose: 1, holds: true });
    const hung = quorumView(members(leader, timedOut, timedOut), three);
    expect(hung).toMatchObject({ voters: 3, votersUp: 1, canLose: null, writes: 'unknown' });
  });

  test('an unreachable follower is unknown unless the leader counts it consistently', () => {
    const counts = (...all: number[]) =>
      all.map((syncedFollowers, index) => ({
        ...leader,
        syncedFollowers,
        at: 61_000 - 5_000 * (all.length - 1 - index),
      }));
    const viewWith = (leads: ProbeReading[]) =>
      quorumView(members(leads, [follower, later(follower)], [timedOut, later(timedOut)]), three);
    expect(viewWith(counts(2, 2))).toMatchObject({ votersUp: 2, votersUnknown: 1, canLose: null });
    expect(viewWith(counts(1, 2, 2, 2))).toMatchObject({ votersUp: 2, votersUnknown: 1, canLose: null });
    expect(viewWith(counts(1, 2, 2, 2, 2, 2, 2, 2))).toMatchObject({ votersUp: 3, canLose: 1 });
    // A single reading without the follower is enough to mark it as missing.
    expect(viewWith(counts(2, 2, 1))).toMatchObject({ votersUp: 2, canLose: 0 });
  });

  test('takes the voters from the configuration and does not count observers', () => {
    const view = quorumView(members(leader, follower, down, observer), withObserver);
    // The leader keeps counting a hung follower for a while.
    expect(view).toMatchObject({
      voters: 3,
      votersUp: 2,
      canLose: null,
      observers: 1,
      observersUp: 1,
      unlisted: [],
    });
    expect(
      quorumView(members(reading('leader', { syncedFollowers: 1 }), follower, down, down), withObserver),
    ).toEqual({
      mode: 'ensemble',
      voters: 3,
      votersUp: 2,
      canLose: 0,
      holds: true,
      observers: 1,
      observersUp: 0,
      grouped: false,
      unlisted: [],
      configVersion: '100000000',
      writes: 'yes',
    });
  });

  test('an observer that is missing from the connection string is unknown, not down', () => {
    const lines = [...[1, 2, 3].map((id) => server(id)), server(4, 'observer')];
    const view = quorumView(members(leader, follower, follower), config(...lines));
    expect(view).toMatchObject({ observers: 1, observersUp: 0, observersUnlisted: 1 });
  });

  test('the quorum is unknown if the members that time out could form one', () => {
    const view = quorumView(members(looking, timedOut, timedOut), three);
    expect(view).toMatchObject({
      votersUp: 1,
      votersUnknown: 2,
      holds: null,
      writes: 'unknown',
      canLose: null,
    });
  });

  test('detects a lost quorum even when no member reports the number of voters', () => {
    expect(quorumView(members(looking, down, down), three)).toMatchObject({
      votersUp: 1,
      holds: false,
      canLose: 0,
    });
  });

  test('lists servers missing from the connection string and counts them through the leader', () => {
    const five = config(server(1), server(2), server(3), server(4), server(5));
    const view = quorumView(members(reading('leader', { syncedFollowers: 3 }), follower), five);
    expect(view).toMatchObject({ voters: 5, votersUp: 4, canLose: 1, holds: true });
    expect(view.unlisted).toEqual(['server.3 zk3:2181', 'server.4 zk4:2181', 'server.5 zk5:2181']);
    expect(quorumView(members(follower, follower), five)).toMatchObject({ canLose: null, holds: true });
  });

  test('applies weights and groups if they are configured', () => {
    const lines = [1, 2, 3, 4, 5].map((id) => server(id));
    const weighted = config(...lines, 'group.1=1:2:3:4:5', 'weight.1=5', 'weight.4=0', 'weight.5=0');
    const all = [reading('leader', { syncedFollowers: 4 }), follower, follower, follower, follower] as const;
    expect(quorumView(members(...all), weighted)).toMatchObject({
      grouped: true,
      votersUp: 5,
      canLose: 0,
      holds: true,
    });
    const without = members(down, looking, looking, looking, looking);
    expect(quorumView(without, weighted)).toMatchObject({ votersUp: 4, holds: false });
  });

  test('a standalone server has no ensemble configuration', () => {
    expect(parseEnsembleConfig('')).toBeNull();
    expect(parseEnsembleConfig('version=0')).toBeNull();
  });
});

describe('a part of an ensemble that does not report its servers', () => {
  const leads = reading('leader');
  const follows = reading('follower');
  const observes = reading('observer');
  const counts = (syncedFollowers: number) => ({ ...leads, syncedFollowers });
  test.each([
    ['a follower', [follows], 2],
    ['an observer', [observes], 1],
    ['the leader', [leads], 1],
    ['the leader, with its count', [counts(2)], 3],
    ['the leader and a follower', [leads, follows], 2],
    ['two followers', [follows, follows], 3],
    ['three followers', [follows, follows, follows], 4],
    ['three of five, after the other two have failed', [[counts(4), counts(2)], follows, follows], 3],
  ])('%s gives no number of voters, and no figure', (_, readings, votersUp) => {
    const view = quorumView(members(...readings), null);
    expect(view).toMatchObject({ mode: 'ensemble', writes: 'yes', voters: null, votersUp, canLose: null });
    expect(view.canLoseAtLeast).toBeUndefined();
  });

  test('a member that only holds the console’s session may be the leader', () => {
    const session = { member: 'zk1:2181', at: 61_000, timeoutMs: 30_000 };
    const sources = members([follows, { ...timedOut, up: true, role: 'unknown' }], follows);
    expect(availabilityOf(sources, null, { session }).quorum).toMatchObject({ voters: null, votersUp: 2 });
  });

  test('three members with a leader are assumed to be all', () => {
    expect(quorumView(members(leads, follows, follows), null)).toMatchObject({
      voters: 3,
      canLose: 1,
      assumes: ['allListed', 'equalVotes', 'distinctIds', 'sameLists'],
    });
  });
});

describe('members behind proxies', () => {
  const closes = reading('unknown', { blindSpots: [{ what: 'closes', message: '', enableWith: null }] });
  const leadsOne = reading('leader', { syncedFollowers: 1, learners: 1 });
  const presences = (all: MemberSources[], known: typeof three | null) =>
    availabilityOf(all, known).members.map(({ presence }) => presence);

  test('are down if the leader has no learner left for them, whatever their role', () => {
    const follows = reading('follower');
    expect(presences(members(leadsOne, follows, closes), null)[2]).toBe('down');
    expect(presences(members({ ...leadsOne, learners: 2 }, follows, closes), null)[2]).toBe('unknown');
    const noObserver = { ...leader, syncedObservers: 0 };
    expect(presences(members(noObserver, follower, follower, closes), withObserver)[3]).toBe('down');
  });

  test('stay down when the leader loses its last follower too', () => {
    const all = members([leadsOne, later(looking)], [follower, later(closes)], [closes, later(closes)]);
    expect(presences(all, three)).toEqual(['notServing', 'down', 'down']);
    expect(quorumView(all, three).writes).toBe('no');
    const unproven = members([leader, later(looking)], [follower, later(closes)], [follower, later(closes)]);
    expect(presences(unproven, three)).toEqual(['notServing', 'unknown', 'unknown']);
  });
});

describe('own server lists', () => {
  const listOf = (id: number, ids: number[], version = '0') =>
    listFromConf(
      [`serverId=${id}`, ...ids.map((one) => server(one)), `version=${version}`].join('\n'),
      1_000,
    );
  const withLists = (all: MemberSources[], ids: number[], version?: string) =>
    all.map((one, index) => (one.row.reading!.up ? { ...one, list: listOf(index + 1, ids, version) } : one));

  test('nothing is promised while a list is being read, or if only the sizes show a difference', () => {
    const [first, ...rest] = withLists(members(leader, follower, follower), [1, 2, 3]);
    expect(quorumView([first!, ...rest], null)).toMatchObject({ canLose: 1, assumes: ['distinctIds'] });
    const pending = { ...first!, list: { ...first!.list!, isPending: true } };
    const ofFive = { ...follower, quorumSize: 5 };
    for (const all of [[pending, ...rest], members(leader, ofFive, ofFive)]) {
      const { canLose, canLoseAtLeast, needed } = quorumView(all, null);
      expect([canLose, canLoseAtLeast, needed?.length]).toEqual([null, undefined, 3]);
    }
  });

  test('a list is read again after a restart that only the counters show', () => {
    const counted = (packetsReceived: number) => ({ ...follower, packetsReceived });
    expect(mayHaveRejoined(counted(90), counted(3))).toBe(true);
    expect(mayHaveRejoined(counted(90), counted(95))).toBe(false);
  });

  test('a follower without a vote does not vouch for a voter that is down', () => {
    const counts = leadsOn.map((one) => ({ ...one, nonVotingFollowers: 1 }));
    const all = members(counts, [follower, later(follower)], [down, later(down)]);
    expect(quorumView(all, three)).toMatchObject({ votersUp: 2, canLose: 0 });
  });

  test('an address is removed only if reconfig has run, and no server can be at it', () => {
    const judged = (ids: number[], version: string, count = 2) =>
      availabilityOf(
        withLists(
          members(
            reading('leader', { syncedFollowers: count }),
            reading('follower'),
            reading('follower'),
            down,
          ),
          ids,
          version,
        ),
        null,
      );
    expect(judged([1, 2, 3], '100000007').quorum).toMatchObject({ removed: ['zk4:2181'], canLose: 1 });
    expect(judged([1, 2, 3, 5], '100000007', 3).corrected).toEqual([1, 2, 3, 5].map((id) => `zk${id}:2181`));
    expect(judged([1, 2, 3, 4], '100000007').quorum.removed).toBeUndefined();
    for (const version of ['0', '100000000'])
      expect(judged([1, 2, 3], version).quorum.removed).toBeUndefined();
  });
});

describe('parsing the configuration', () => {
  test('parses both forms of a server line, with several addresses and IPv6', () => {
    const read = config(
      'server.1=zk1:2888:3888',
      'server.2=[fd00::2]:2888:3888:participant;[::]:2182',
      'server.10=zk10a:2888:3888|zk10b:2889:3889:observer;2183',
    );
    const one = { id: '1', role: 'participant', quorumHosts: ['zk1'], client: null };
    const two = {
      id: '2',
      role: 'participant',
      quorumHosts: ['fd00::2'],
      client: { host: 'fd00::2', port: 2182 },
    };
    const ten = {
      id: '10',
      role: 'observer',
      quorumHosts: ['zk10a', 'zk10b'],
      client: { host: 'zk10a', port: 2183 },
    };
    const alone = { host: 'zk10a', port: 2888 };
    const second = { host: 'zk10b', port: 2889 };
    expect(read.servers).toEqual([
      { ...one, quorumAddresses: [{ host: 'zk1', port: 2888 }] },
      { ...two, quorumAddresses: [{ host: 'fd00::2', port: 2888 }] },
      { ...ten, quorumAddresses: [alone, second] },
    ]);
    expect(read.version).toBe('100000000');
  });

  test('matches a member by its client address, or by its host if only one server is there', () => {
    const local = config(
      'server.1=127.0.0.1:1:2:participant;127.0.0.1:2181',
      'server.2=127.0.0.1:3:4:participant;127.0.0.1:2182',
      'server.3=zk3:5:6',
    );
    const idOf = (host: string, port: number) => serverOfMember(local, { host, port })?.id ?? null;
    expect(idOf('localhost', 2182)).toBe('2');
    expect(idOf('zk3', 9999)).toBe('3');
    expect(idOf('127.0.0.1', 2199)).toBeNull();
    const nameless = config('server.1=127.0.0.1:1:2', 'server.2=127.0.0.1:3:4');
    expect(serverOfMember(nameless, { host: '127.0.0.1', port: 2181 })).toBeNull();
  });

  test('a quorum needs a majority of groups, each with a majority of its weight', () => {
    const grouped = config(
      ...Array.from({ length: 9 }, (_, index) => server(index + 1)),
      'group.1=1:2:3',
      'group.2=4:5:6',
      'group.3=7:8:9',
    );
    expect(isQuorum(grouped, new Set(['1', '2', '4', '5']))).toBe(true);
    expect(isQuorum(grouped, new Set(['1', '2', '3', '4', '7']))).toBe(false);
    // The quorum survives losing two members of one group, or one of each group, but not two in each of two groups.
    expect(tolerableFailures(grouped, ['1', '2', '3', '4', '5', '6', '7', '8', '9'])).toBe(3);
    expect(tolerableFailures(grouped, ['1', '2', '4', '5'])).toBe(0);
    expect(tolerableFailures(three, ['1', '2', '3'])).toBe(1);
  });
});

test('a restart loop costs a voter’s fault tolerance, and an observer’s costs none', () => {
  const canLose = (looping: string) => {
    const all = members(
      ...(['leader', 'follower', 'follower', 'observer'] as const).map((role) => reading(role)),
    );
    const starts = [100, 400, 700];
    const sources = all.map((one) =>
      one.member.host === looping ? { ...one, row: { ...one.row, starts } } : one,
    );
    return withoutUnsteady(availabilityOf(sources, withObserver), 1_000).quorum.canLose;
  };
  expect(['none', 'zk2', 'zk4'].map(canLose)).toEqual([1, 0, 1]);
});
