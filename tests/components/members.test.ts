import { describe, expect, test } from 'vitest';
import {
  epochIn,
  epochTextOf,
  lagOf,
  lagOfMember,
  newestZxid,
  referenceZxid,
} from '@/components/members/lag';
import { downsample } from '@/components/members/latency';
import { memberStateOf } from '@/components/members/member-state';
import { layoutOf, picturedMax } from '@/components/members/picture/layout';
import { blindGroups, ensembleBlindGroups, lastingBlindGroups } from '@/lib/api/blind-spots';
import type { Presence, MemberRole } from '@/lib/api/overview';
import type { Problem } from '@/lib/api/problems';
import { ensemble, member, restartOf, unknown, type Quorum } from './member-views';

describe('lag', () => {
  test('compares counters within one epoch only', () => {
    expect(lagOf('0x500000001', '0x50000000b')).toEqual({ kind: 'behind', by: 10n });
    expect(lagOf('0x50000000b', '0x50000000b')).toEqual({ kind: 'inStep' });
    expect(lagOf('0x4ffffffff', '0x500000001')).toEqual({ kind: 'otherEpoch' });
    // Right after an election the new epoch has no writes, so no member is behind.
    expect(lagOf('0x4ffffffff', '0x500000000')).toEqual({ kind: 'inStep' });
    expect(lagOf(null, '0x1')).toBeNull();
  });
  test('finds the newest zxid when the epoch gains a digit', () => {
    expect(newestZxid(['0xf00000009', '0x1000000001', '0xf00000007'])).toBe('0x1000000001');
  });
  test('finds the newest zxid beyond double precision', () => {
    expect(newestZxid(['0x20000000000001', '0x20000000000002', null])).toBe('0x20000000000002');
    expect(newestZxid([null])).toBeNull();
  });
});

test('groups members that have the same blind spot', () => {
  const spot = { what: 'mntr', message: '', enableWith: '4lw.commands.whitelist=srvr, mntr' } as const;
  const members = ['a', 'b'].map((name) => member(name, 'follower', { blindSpots: [spot] }));
  expect(blindGroups(members)).toEqual([
    { what: 'mntr', enableWith: spot.enableWith, members: ['a', 'b'], details: [] },
  ]);
  const down = { what: 'unreachable', message: 'a speaks HTTP.', enableWith: null } as const;
  expect(blindGroups([member('a', 'down', { blindSpots: [down] })])[0]!.details).toEqual([
    { message: 'a speaks HTTP.' },
  ]);
});

test('reports ensemble-wide blind spots: unlisted servers, missing ids, missing config', () => {
  const members = [member('a', 'leader', { serverId: '1' }), member('b', 'follower')];
  const kinds = (more: Partial<Quorum>) =>
    ensembleBlindGroups(members, ensemble(3, 2, more)).map(({ what, members: names }) => [what, names]);
  expect(kinds({ unlisted: ['server.3 c:2181'], configVersion: '0' })).toEqual([
    ['unlisted', ['server.3 c:2181']],
    ['noIds', ['b']],
  ]);
  expect(kinds({})).toEqual([['noConfig', ['/zookeeper/config']]]);
  expect(ensembleBlindGroups(members, unknown)).toEqual([]);
});

test('the epoch is read from the upper half of a zxid', () => {
  expect(epochTextOf('0x200000007')).toBe('2');
  expect(epochTextOf('0xffffffff00000001')).toBe(String(0xffffffffn));
  expect(epochTextOf(null)).toBeNull();
});

test('a member in sync with a new leader is in its epoch; a lagging one is in its last zxid’s epoch', () => {
  expect(epochIn('0x100000007', '0x200000000')).toBe('2');
  expect(epochIn('0x100000007', '0x200000001')).toBe('1');
  expect(epochIn('0x200000001', '0x200000001')).toBe('2');
  expect(epochIn(null, '0x200000001')).toBeNull();
});

test('a downsampled trend keeps its spikes and gaps', () => {
  const values = Array.from({ length: 600 }, (_, index) => (index === 333 ? 99 : index < 100 ? null : 1));
  const few = downsample(values, 60);
  expect(few).toHaveLength(60);
  expect(Math.max(...few.map((value) => value ?? 0))).toBe(99);
  expect(few.slice(0, 10).every((value) => value === null)).toBe(true);
});

test('a follower that was probed just before the leader counts as in sync', () => {
  const newest = '0x50000000b';
  const zxid = '0x500000009';
  expect(lagOfMember({ zxid, lag: null }, newest)).toEqual({ kind: 'inStep' });
  expect(lagOfMember({ zxid, lag: { ms: 40, atLeast: false } }, newest)).toEqual({ kind: 'inStep' });
  // A lower bound does not show that the lag is short.
  expect(lagOfMember({ zxid, lag: { ms: 40, atLeast: true } }, newest)).toMatchObject({ kind: 'behind' });
  expect(lagOfMember({ zxid, lag: { ms: 4_000, atLeast: false } }, newest)).toEqual({
    kind: 'behind',
    by: 2n,
  });
});

test('the Overview gives no advice on the settings of a member that is down', () => {
  const spot = { what: 'mntr', message: '', enableWith: '4lw.commands.whitelist=srvr, mntr' } as const;
  const members = [
    member('a', 'leader', { blindSpots: [spot] }),
    member('b', 'down', { blindSpots: [spot] }),
  ];
  expect(lastingBlindGroups({ members, quorum: ensemble(3, 2) }).map((group) => group.members)).toEqual([
    ['a'],
  ]);
});

test('a member that is not serving shows as restarting only during its own restart step', () => {
  const stateOf = (
    role: MemberRole,
    restart: ReturnType<typeof restartOf> | null,
    problems: Problem[] = [],
  ) => memberStateOf(member('a', role), { restart, problems });
  expect(stateOf('down', restartOf('a'))).toBe('restarting');
  expect(stateOf('looking', restartOf('a'))).toBe('restarting');
  expect(stateOf('follower', restartOf('a'))).toBe('follower');
  expect(stateOf('down', restartOf('b'))).toBe('down');
  expect(stateOf('down', restartOf('a', { isStepOpen: false }))).toBe('down');
  const silent = (presence: Presence) =>
    memberStateOf(member('a', 'down', { presence }), { restart: null, problems: [] });
  expect((['serving', 'unknown', 'down'] as const).map(silent)).toEqual(['unreached', 'unreached', 'down']);
});

test.each(['leader', 'follower', 'observer', 'standalone'] as const)(
  'a member that serves as %s again shows that role during its restart step',
  (role) => expect(memberStateOf(member('a', role), { restart: restartOf('a'), problems: [] })).toBe(role),
);

describe('the ensemble diagram', () => {
  const counts = Array.from({ length: picturedMax }, (_, index) => index + 1);
  test.each(counts)('keeps %i members apart on a phone, and off the leader’s label', (count) => {
    const { hub, around } = layoutOf(count);
    const height = [144, 144, 144, 192][count - 1] ?? 256;
    const pixels = [hub, ...around].map(({ x, y }) => [x * 2.4, (y * height) / 100] as const);
    const gaps = pixels.flatMap(([x, y], index) =>
      pixels.slice(index + 1).map(([otherX, otherY]) => Math.hypot(x - otherX, y - otherY)),
    );
    expect(Math.min(...gaps)).toBeGreaterThan(48);
    expect(around.filter(({ x, y }) => y > hub.y && Math.abs(x - hub.x) < 10)).toEqual([]);
  });
});

test('members of different ensembles are not compared', () => {
  const reference = (...kinds: string[]) =>
    referenceZxid({
      members: [{ zxid: '0x9' }, { zxid: '0x5' }],
      problems: kinds.map((kind) => ({ kind })),
    } as Parameters<typeof referenceZxid>[0]);
  expect([reference(), reference('strangers')]).toEqual(['0x9', null]);
});
