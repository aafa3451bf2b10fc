import { afterEach, beforeEach, expect, test } from 'vitest';
import { readersResponse } from '@/lib/api/readers';
import type { ReadingSource } from '@/lib/api/reading';
import { readingEveryMs } from '@/lib/api/member-facts/reading-costs';
import { readReaders } from '@/lib/services/history/recorder/readers';
import { cluster, startServices, type ServicesHost } from '../../../../support/console-host';
import { type FakeMember, startFakeMember } from '../../../../support/fake-member';
import { installTestClock } from '../../../../support/test-clock.ts';

// A real member cannot reject a four-letter word only temporarily. tests/interop/console-recorder.test.ts uses real
// members.
const clock = installTestClock();
let members: FakeMember[];
let host: ServicesHost;
let refusing: readonly number[];
let serial = 0;
let hasChanged: boolean;

/** A session id is the member's number followed by a letter for the session's actual state. */
const trueStates = { a: 'again', b: 'notified', c: 'since' };
const watchesOf = (id: number) => `/a\n\t0x${id}a\n\t0x${id}${hasChanged ? 'c' : 'b'}\n\n`;
/** The two members show that they are the whole ensemble. */
const answersOf = (id: number): Record<string, string | undefined> => ({
  mntr: id === 1 ? 'zk_server_state\tleader\nzk_learners\t1\n' : 'zk_server_state\tfollower\n',
  conf: `clientPort=2181\nserverId=${id}\n`,
  wchp: refusing.includes(id) ? undefined : watchesOf(id),
});
const startMember = (id: number) =>
  startFakeMember(
    (word) => answersOf(id)[word] ?? `${word} is not executed because it is not in the whitelist.\n`,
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
  const read = async (refusers: readonly number[], at?: number) => {
    await clock.advance(readingEveryMs + 1);
    refusing = refusers;
    hasChanged = at !== undefined;
    return readersResponse.parse(await readReaders(settings, { path: '/a', at }));
  };
  // An older complete reading must not replace the last one before the change.
  await read([]);
  await read(before);
  return read(after, clock.now());
}

const subsets = [[], [1], [2], [1, 2]];
const failedIn = (sources: readonly ReadingSource[]) =>
  sources.flatMap(({ fault }, index) => (fault === null ? [] : [index + 1]));

test.each(subsets.flatMap((before) => subsets.map((after) => ({ before, after }))))(
  'each state is correct or unknown if $before reject wchp before the change and $after after it',
  async ({ before, after }) => {
    const result = await readersWhenRefusing(before, after);
    expect([failedIn(result.beforeSources), failedIn(result.after!.sources)]).toEqual([before, after]);
    expect(result.before === null).toBe(before.length === 2);
    expect(result.readers.length === 0).toBe(after.length === 2);
    for (const { session, state } of result.readers)
      expect([trueStates[session.at(-1) as keyof typeof trueStates], 'unknown']).toContain(state);
    if (before.length + after.length === 0)
      expect(result.counts).toEqual({ again: 2, notified: 2, since: 2, gone: 0, unknown: 0 });
  },
);
