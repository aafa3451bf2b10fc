import { expect, test } from 'vitest';
import { missedEvent, watchByReading } from '@/lib/client/watch-reads';
import { createdStat } from '@/lib/protocol/data';
import { KeeperError } from '@/lib/protocol/errors';

const stat = { ...createdStat(1n, 0), mzxid: 5n, pzxid: 7n };

test.each([
  ['data', stat, 5n, null],
  ['data', stat, 4n, 'NodeDataChanged'],
  ['data', null, 4n, 'NodeDeleted'],
  ['child', stat, 7n, null],
  ['child', stat, 6n, 'NodeChildrenChanged'],
  ['child', null, 6n, 'NodeDeleted'],
  ['exist', stat, 9n, 'NodeCreated'],
  ['exist', null, 9n, null],
] as const)('a %s watch detects whether it missed an event (%#)', (kind, now, since, event) => {
  expect(missedEvent(kind, now, since)).toBe(event);
});

test('restoring watches skips unreadable znodes and fails on a lost connection', async () => {
  const watches = ['/gone', '/hidden', '/there'].map((path) => ({ kind: 'data', path }) as const);
  const missed: string[] = [];
  const note = (event: string, path: string) => void missed.push(`${event} ${path}`);
  const ask = ({ path }: { path: string }) => {
    if (path === '/gone') return Promise.reject(new KeeperError('NONODE'));
    return path === '/hidden' ? Promise.reject(new KeeperError('NOAUTH')) : Promise.resolve(stat);
  };
  await watchByReading(watches, 4n, ask, note);
  expect(missed.sort()).toEqual(['NodeDataChanged /there', 'NodeDeleted /gone']);
  await expect(watchByReading(watches, 4n, () => Promise.reject(new Error('lost')), note)).rejects.toThrow(
    'lost',
  );
});
