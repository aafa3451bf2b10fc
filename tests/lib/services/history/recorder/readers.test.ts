import { afterEach, beforeEach, expect, test } from 'vitest';
import { readersResponse } from '@/lib/api/readers';
import { readingEveryMs } from '@/lib/base/readings';
import { readReaders } from '@/lib/services/history/recorder/readers';
import { cluster, startServices, type ServicesHost } from '../../../../support/console-host';
import { type FakeMember, startFakeMember } from '../../../../support/fake-member';
import { installTestClock } from '../../../../support/test-clock.mjs';

// A real member cannot refuse a word only for a moment. tests/interop/console-recorder.test.ts reads real ones.
const clock = installTestClock();
let members: FakeMember[];
let host: ServicesHost;
let refusing: readonly number[];
let serial = 0;

/** The session of each member watches /a. */
const startMember = (id: number) =>
  startFakeMember((word) =>
    word === 'wchp' && !refusing.includes(id)
      ? `/a\n\t0x${id}\n\n`
      : `${word} is not executed because it is not in the whitelist.\n`,
  );

beforeEach(async () => void (members = await Promise.all([1, 2].map(startMember))));
afterEach(async () => {
  await host.stop();
  await Promise.all(members.map((member) => member.stop()));
});

async function readersWhenRefusing(before: readonly number[], after: readonly number[]) {
  const ports = members.map(({ member }) => member.port);
  const settings = cluster(`readers${(serial += 1)}`, ports);
  host = startServices([settings]);
  refusing = before;
  await readReaders(settings, { path: '/a' });
  const at = clock.now();
  await clock.advance(readingEveryMs + 1);
  refusing = after;
  return readersResponse.parse(await readReaders(settings, { path: '/a', at }));
}

test('a member that failed only before the change is reported', async () => {
  const { beforeSources, after, counts } = await readersWhenRefusing([2], []);
  expect(beforeSources.map(({ fault }) => fault)).toEqual([null, expect.stringContaining('does not allow')]);
  expect(after!.sources.map(({ fault }) => fault)).toEqual([null, null]);
  expect(counts).toMatchObject({ again: 1, notified: 0 });
});

test('if no member answered before the change, it is unknown who was notified', async () => {
  const { before, readers } = await readersWhenRefusing([1, 2], []);
  expect(before).toBeNull();
  expect(readers).toHaveLength(2);
});

test('if no member answers after the change, no session is said to lack the new value', async () => {
  const { after, counts, readers } = await readersWhenRefusing([], [1, 2]);
  expect(after!.sources.filter(({ fault }) => fault !== null)).toHaveLength(2);
  expect(readers).toEqual([]);
  expect(counts.notified).toBe(0);
});
