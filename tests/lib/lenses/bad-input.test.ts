import { execFileSync } from 'node:child_process';
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { shell } from '@/lib/lenses/command';
import { below, factsOf, onlySeen, seenIn, sentences, TreeLook, type Tree } from '../../support/lens-tree';
import { examples, exampleTree, type Example } from '../../support/lens-trees/examples';
import { kafkaOf, topicOf } from '../../support/lens-trees/kafka';

const long = 'x'.repeat(900_000);
const withTexts = (data: Uint8Array, text: string): string => {
  const value = Buffer.from(data).toString();
  const texts = /(?<=":\s*")[^"]*/g;
  return value.replace(texts, text.slice(0, long.length / (value.match(texts)?.length ?? 1)));
};
const damages: Readonly<Record<string, (data: Uint8Array) => Uint8Array | string>> = {
  'cut off': (data) => data.subarray(0, data.length >> 1),
  unreadable: (data) => data.map((byte) => byte ^ 0xa5),
  empty: () => '',
  '900 KB long': () => long,
  '900 KB of texts in JSON': (data) => withTexts(data, long),
};

/** The broken tree with its root at /shared. */
const atShared = ({ system, root }: Example): Tree =>
  Object.fromEntries(
    Object.entries(exampleTree(system, 'broken'))
      .filter(([path]) => path.startsWith(`${root}/`))
      .map(([path, one]) => [`/shared${path.slice(root.length)}`, one]),
  );

/**
 * To be recognised in a shared root, NiFi needs both of its folders, and an empty service needs a cversion that shows
 * past changes.
 */
const signs: Readonly<Record<string, Tree>> = {
  nifi: { '/shared/leaders': null },
  curator: { '/shared/billing': { cversion: 2 } },
};

describe.each(examples)('$system', (example) => {
  const { system, root, en } = example;

  test('a healthy tree has no finding, also below a UUID', async () => {
    const top = '/tenants/7f3a1c52-0189-4000-8d2e-5b1f0c9a44e1';
    const seen = await seenIn(
      new TreeLook(below(top, exampleTree(system, 'healthy')), Date.UTC(2026, 0, 15, 11)),
    );
    expect(seen.map((one) => `${one.system} ${one.root}`)).toContain(`${system} ${top}${root}`);
    expect(seen.flatMap(sentences)).toEqual([]);
  });

  test('produces a small, well-formed report when any one value is damaged', async () => {
    for (const health of ['healthy', 'broken'] as const) {
      const tree = exampleTree(system, health);
      const look = new TreeLook(tree);
      await seenIn(look);
      for (const path of look.valuesAsked) {
        const one = tree[path];
        if (one === undefined) continue;
        for (const [name, damage] of Object.entries(damages)) {
          const seen = await seenIn({ ...tree, [path]: { ...one, data: damage(one.data) } });
          const text = JSON.stringify(seen, (_, value: unknown) => (typeof value === 'bigint' ? '' : value));
          expect(text.length, `${path} is ${name}`).toBeLessThan(60_000);
          expect(text, `${path} is ${name}`).not.toMatch(/undefined|NaN|\[object/);
        }
      }
    }
  });

  test('is not detected from the names of the root’s children alone', async () => {
    const paths = Object.keys(atShared(example)).map((path) => path.split('/').slice(0, 3).join('/'));
    const seen = await seenIn(Object.fromEntries(paths.map((path) => [path, 'mine'])));
    expect(seen.map((one) => one.system)).toEqual([]);
  });

  test('is detected when it shares its root with another system', async () => {
    const other = examples.find((one) => one.system === (system === 'solr' ? 'kafka' : 'solr'))!;
    const more = signs[system];
    const seen = await seenIn({ ...atShared(other), ...atShared(example), ...more });
    const text = seen.flatMap(sentences).join('\n');
    expect(text).toContain(other.en);
    expect(seen.map((one) => one.system)).toContain(system);
    expect(text).toContain(en.replace('batman', 'shared'));
  });
});

test('handles mixed releases during a Kafka upgrade', async () => {
  const seen = await onlySeen(
    kafkaOf([2], [topicOf('orders', { partitions: [[1, 2]] })], {
      '/brokers/ids/1': { owner: 1n, data: { version: 1, host: 'old', port: 9092 } },
      '/brokers/topics/orders': { data: { version: 1, partitions: { 0: [1, 2] } } },
    }),
  );
  expect(seen.findings).toEqual([]);
  expect([...seen.names!.values()]).toEqual(['old:9092', 'kafka2:9093']);
});

test('handles mixed releases during a Flink upgrade', async () => {
  const seen = await onlySeen({ ...exampleTree('flink', 'broken'), '/flink/default/jobgraphs': null });
  expect(sentences(seen)).toEqual(['No JobManager is running, and 1 job is waiting']);
});

test('quotes a name from a value as a single shell argument', async () => {
  const texts = await fc.sample(fc.string(), { numRuns: 200, seed: 1 });
  const script = texts.map((text) => shell`printf '%s\\n' ${text}`).join('\n');
  expect(execFileSync('sh', ['-c', script], { encoding: 'utf8' })).toBe(`${texts.join('\n')}\n`);
  const topic = topicOf('a;b', { partitions: [[2, 1]], states: { 0: { leader: -1, isr: [2] } } });
  expect((await onlySeen(kafkaOf([1], [topic]))).findings[0]!.command?.line).toContain("--topic 'a;b' ");
});

describe('a list that is too long to read is not treated as empty', () => {
  test.each([
    ['hbase', '/hbase/rs'],
    ['dubbo', '/services/stock'],
    ['solr', '/solr/collections'],
  ] as const)('%s at %s', async (system, path) => {
    const seen = await onlySeen({ ...exampleTree(system, 'healthy'), [path]: { more: 2_000 } });
    expect(seen.findings).toMatchObject([{ kind: 'unread limit', tone: 'note', path }]);
  });

  test('ledgers with too few copies are counted', async () => {
    const more = { '/ledgers/underreplication/ledgers/0000/0000/0000': { more: 5_000 } };
    const seen = await onlySeen({ ...exampleTree('bookkeeper', 'healthy'), ...more });
    expect(factsOf(seen)['underReplicated']).toBe('≥ 5,000');
  });
});
