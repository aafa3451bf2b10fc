import { expect, test } from 'vitest';
import type { SrvrAnswer } from '@/lib/services/core/command-output/state';
import { type ProbeReading, readingOf } from '@/lib/services/core/probes/readings/reading';
import { SharedRecord } from '@/lib/services/core/probes/shared-address/shared-facts';

const state = (zxid: string) => ({ zxid, mode: 'follower', version: '3.9.3' }) as SrvrAnswer;

const follower = { up: true, role: 'follower', source: 'mntr', fault: null, blindSpots: [] } as const;

function recorded() {
  const record = new SharedRecord();
  const add = (second: number, zxid: string, more: Partial<ProbeReading> = {}) =>
    record.add({ ...readingOf({ at: second * 1_000, probeMs: 1 }, follower), ...more }, [state(zxid)]).count;
  const lead = (second: number, syncedFollowers: number, zxid = '0x100000001') =>
    add(second, zxid, { role: 'leader', syncedFollowers });
  return { record, add, lead };
}

test('a member that lags does not take the zxid back, but a loss of data does after a minute', () => {
  const { record, add } = recorded();
  add(0, '0x7fffffff00000002');
  add(10, '0x7fffffff00000001');
  expect(record.zxid).toBe('0x7fffffff00000002');
  add(61, '0x100000000');
  expect(record.zxid).toBe('0x100000000');
});

test('a shortage begins with the first lower count, and lasts while followers answer', () => {
  const { add, lead } = recorded();
  lead(0, 4);
  expect(lead(10, 3)).toMatchObject({ followers: 3, highest: 4, since: 10_000 });
  expect(lead(20, 2)).toMatchObject({ followers: 2, since: 10_000 });
  expect(add(100, '0x100000001')).toMatchObject({ followers: 2, at: 20_000 });
  expect(add(111, '0x100000001')).toBeNull();
});

test('a leader’s answer is dropped with its epoch or the quorum, and not because followers answer', () => {
  const record = new SharedRecord();
  const roles = (second: number, more: Partial<ProbeReading>, ...states: SrvrAnswer[]) => {
    const reading = { ...readingOf({ at: second * 1_000, probeMs: 1 }, follower), ...more };
    return record
      .add(reading, states)
      .answers.map(({ role }) => role)
      .sort();
  };
  const leader = (zxid: string): SrvrAnswer => ({ ...state(zxid), mode: 'leader' });
  const asLeader = { role: 'leader', version: '3.9.3' } as const;
  expect(roles(0, asLeader, leader('0x100000001'))).toEqual(['leader']);
  expect(roles(10, {}, state('0x100000005'))).toEqual(['follower', 'leader']);
  expect(roles(20, {}, state('0x200000001'))).toEqual(['follower']);
  // The former leader has not noticed yet.
  expect(roles(25, asLeader, leader('0x100000005'))).toEqual(['follower']);
  expect(roles(30, asLeader, leader('0x200000001'))).toEqual(['follower', 'leader']);
  expect(roles(35, {}, state('0x100000005'))).toEqual(['follower', 'leader']);
  expect(roles(40, { role: 'looking' })).toEqual([]);
  expect(roles(50, asLeader, leader('0x300000000'))).toEqual(['leader']);
  expect(roles(60, { up: false, role: 'down' })).toEqual([]);
  expect(roles(70, asLeader, leader('0x300000000'))).toEqual(['leader']);
  const blindSpots = [{ what: 'closes' }] as unknown as ProbeReading['blindSpots'];
  expect(roles(80, { role: 'unknown', blindSpots })).toEqual([]);
});

test('the count ends with its leader’s term', () => {
  const { add, lead } = recorded();
  lead(0, 2);
  expect(add(10, '0x200000000')).toBeNull();
  expect(lead(20, 1, '0x200000000')).toMatchObject({ followers: 1, highest: 1 });
  expect(add(30, '0x200000000', { role: 'looking' })).toBeNull();
});
