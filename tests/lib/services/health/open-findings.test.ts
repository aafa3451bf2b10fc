import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { hourMs } from '@/lib/base/duration';
import { kafka } from '@/lib/lenses/kafka';
import { say } from '@/lib/lenses/lens';
import { readReport } from '@/lib/lenses/read-report';
import { Reading } from '@/lib/lenses/reading';
import { OpenFindings, type SeenFinding } from '@/lib/services/health/lenses/open-findings';
import { TreeLook, type Planted } from '../../../support/lens-tree';
import { kafkaOf, topicOf } from '../../../support/lens-trees/kafka';

const names = ['a', 'b', 'c'];

interface World {
  /** `a` is the first partition of that topic, and `a-1` its second. */
  readonly offline?: readonly string[];
  readonly masked?: readonly string[];
  readonly isCutOff?: boolean;
}

async function reportOf({ offline = [], masked = [] }: World) {
  const topics = names.map((name) =>
    topicOf(name, {
      partitions: [[1], [1]],
      states: {
        0: { leader: offline.includes(name) ? -1 : 1, isr: [1] },
        1: { leader: offline.includes(`${name}-1`) ? -1 : 1, isr: [1] },
      },
    }),
  );
  const tree = { ...kafkaOf([1], topics) };
  for (const name of masked) {
    const path = `/brokers/topics/${name}/partitions/0/state`;
    tree[path] = { ...(tree[path] as Planted), isMasked: true };
  }
  return (await readReport(kafka, new Reading(new TreeLook(tree)), '/'))!;
}

/** Returns a function that reads a Kafka some hours later, and returns the finding about this topic's leaders. */
function reader(topic = 'a') {
  const open = new OpenFindings('/');
  let now = 0;
  return async (world: World, hours = 1): Promise<SeenFinding | undefined> => {
    now += hours * hourMs;
    const findings = world.isCutOff
      ? open.fail(say('of an outage', '故障'), now)
      : open.read(await reportOf(world), now);
    return findings.find(({ kind }) => kind === `offline ${topic}`);
  };
}

test('an unchecked finding has no command, and ends after a day', async () => {
  const read = reader();
  expect(await read({ offline: ['a'] })).toBeUndefined();
  expect((await read({ offline: ['a'] }))?.command).not.toBeNull();
  expect(await read({ masked: ['a'] })).toMatchObject({
    command: null,
    unchecked: { since: 3 * hourMs, why: { en: 'a mask hides /brokers/topics/a/partitions/0/state' } },
  });
  expect(await read({ masked: ['a'] }, 23.9)).toBeDefined();
  expect(await read({ masked: ['a'] }, 0.1)).toBeUndefined();
});

test('an unchecked finding stays beside a new one of its kind', async () => {
  const open = new OpenFindings('/');
  const sentencesAt = async (hour: number, world: World): Promise<string[]> =>
    open
      .read(await reportOf(world), hour * hourMs)
      .flatMap(({ kind, is, unchecked }) => (kind === 'offline a' ? `${is.en}${unchecked ? '?' : ''}` : []));
  for (const hour of [0, 1]) await sentencesAt(hour, { offline: ['a'] });
  const later = { offline: ['a-1'], masked: ['a'] };
  expect(await sentencesAt(2, later)).toEqual([
    'Topic a is partly down. 1 partition has no leader: a-1',
    'Topic a is partly down. 1 partition has no leader: a-0?',
  ]);
  expect(await sentencesAt(26, later)).toEqual(['Topic a is partly down. 1 partition has no leader: a-1']);
  expect(await sentencesAt(27, { masked: ['a'] })).toEqual([]);
});

test('a mask of another topic does not keep it open', async () => {
  const read = reader();
  await read({ offline: ['a'] });
  await read({ offline: ['a'] });
  expect(await read({ masked: ['b'] })).toBeUndefined();
});

test('a topic’s finding ends exactly when its partition was seen with a leader', async () => {
  const world = fc.record({
    offline: fc.subarray(names),
    masked: fc.subarray(names),
    isCutOff: fc.integer({ min: 0, max: 5 }).map((draw) => draw === 0),
  });
  const property = fc.property(
    fc.constantFrom(...names),
    fc.array(world, { maxLength: 12 }),
    async (topic, worlds) => {
      const read = reader(topic);
      /** The partitions that were offline when they were last read. */
      let suspects = new Set<string>();
      let readings = 0;
      for (const one of worlds) {
        const seen = one.isCutOff ? [] : [topic].filter((name) => !one.masked.includes(name));
        const found = seen.filter((name) => one.offline.includes(name));
        suspects = new Set([...[...suspects].filter((name) => !seen.includes(name)), ...found]);
        if (found.length > 0) readings += 1;
        // A transient finding needs two readings in a row.
        if (suspects.size === 0 || (readings === 1 && found.length === 0)) {
          suspects.clear();
          readings = 0;
        }
        const finding = await read(one);
        const state = finding === undefined ? 'none' : finding.unchecked === null ? 'checked' : 'unchecked';
        expect(state).toBe(readings < 2 ? 'none' : found.length > 0 ? 'checked' : 'unchecked');
      }
    },
  );
  await fc.assert(property, { numRuns: 300 });
});
