import { expect, test } from 'vitest';
import { recoveryOf } from '@/components/overview/recovery';
import type { MemberView, OverviewResponse } from '@/lib/api/overview';
import type { Problem } from '@/lib/api/problems';

/** Tests which members are listed as missing when the quorum is lost. */

const member = (name: string, up: boolean, zxid: string | null, role: 'follower' | 'observer' = 'follower') =>
  ({ name, up, presence: up ? 'notServing' : 'down', lastSeen: { role, zxid } }) as MemberView;
const quorum = (votersUp: number, holds = false) =>
  ({ mode: 'ensemble', voters: 5, votersUp, holds, grouped: false }) as OverviewResponse['quorum'];

const outage = (kind: Problem['kind'], forMs: number, words: Problem['words'] = {}) => ({
  problems: [{ kind, since: 1_000_000, words } as Problem],
  refreshedAt: 1_000_000 + forMs,
});

test('lists the member with the newest data first, and omits observers', () => {
  const members = [
    member('zk1', true, '0x500000001'),
    member('zk2', false, null),
    member('zk3', false, '0x400000009'),
    member('zk4', true, '0x500000001'),
    member('zk5', false, '0x500000001'),
    member('zk6', false, '0x500000002', 'observer'),
  ];
  expect(recoveryOf({ members, quorum: quorum(2), ...outage('noLeader', 0, { lost: 'yes' }) })).toEqual({
    missing: 1,
    isCertain: true,
    start: [
      { member: 'zk5', zxid: '0x500000001' },
      { member: 'zk3', zxid: '0x400000009' },
      { member: 'zk2', zxid: null },
    ],
  });
  expect(recoveryOf({ members, quorum: quorum(3, true), ...outage('noLeader', 5_000) })).toBe(null);
  // One of the three running members must be broken, or they would have elected a leader.
  expect(recoveryOf({ members, quorum: quorum(3, true), ...outage('noLeader', 30_000) })).toMatchObject({
    missing: null,
    start: [{ member: 'zk5' }, { member: 'zk3' }, { member: 'zk2' }],
  });
});

test('does not suggest starting a member that only the console cannot reach', () => {
  const members = [member('zk1', true, '0x1'), member('zk2', false, '0x1')];
  const all = { members, quorum: quorum(3, true) };
  expect(recoveryOf({ ...all, ...outage('outOfReach', 60_000) })).toBe(null);
  expect(recoveryOf({ ...all, ...outage('noneAnswers', 60_000, { how: 'unreachable' }) })).toBe(null);
  expect(recoveryOf({ ...all, ...outage('noneAnswers', 0, { how: 'refused' }) })).toMatchObject({
    start: [{ member: 'zk2' }],
  });
});
