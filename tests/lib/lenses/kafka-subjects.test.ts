import { describe, expect, test } from 'vitest';
import { subjectsMax } from '@/lib/lenses/subjects';
import { OpenFindings } from '@/lib/services/health/lenses/open-findings';
import { factsOf, minutesAgo, onlySeen, sentences, type Tree } from '../../support/lens-tree';
import { changed, merged, times } from '../../support/lens-trees/generated/parts';
import { kafkaOf, topicOf } from '../../support/lens-trees/kafka';

async function subjectsIn(tree: Tree) {
  const { findings } = await onlySeen(tree);
  return findings.map(({ subject, isDown = false, affected }) => [subject?.name, isDown, affected]);
}

const offline = (name: string, at?: number): Tree =>
  topicOf(name, { partitions: [[1]], states: { 0: { leader: -1, isr: [1], at } } });

test('a dead broker is one subject, however many topics lack a replica', async () => {
  const topics = times(300).map((index) =>
    topicOf(`t${index}`, { partitions: [[1, 2, 3]], states: { 0: { leader: 1, isr: [1] } } }),
  );
  expect(await subjectsIn(kafkaOf([1], topics))).toEqual([
    ['broker 2', true, 300],
    ['broker 3', true, 300],
  ]);
  expect(await subjectsIn(kafkaOf([1, 2], topics))).toEqual([
    ['broker 3', true, 300],
    ['broker 2', false, 300],
  ]);
});

test('each topic without a leader has its own start, and is down only if no partition has one', async () => {
  const partly = topicOf('pay', {
    partitions: [[1], [1]],
    states: { 1: { leader: -1, isr: [1], at: minutesAgo(2) } },
  });
  const { findings } = await onlySeen(kafkaOf([1], [offline('orders', minutesAgo(9)), partly]));
  expect(findings).toMatchObject([
    {
      subject: { name: 'topic orders', paths: ['/brokers/topics/orders'] },
      isDown: true,
      since: minutesAgo(9),
    },
    { subject: { name: 'topic pay' }, isDown: false, affected: 1, since: minutesAgo(2) },
  ]);
});

test('the controller is a subject of its own', async () => {
  expect(await subjectsIn(changed(kafkaOf([1], []), { '/controller': undefined }))).toEqual([
    ['controller', true, undefined],
  ]);
});

test('topics beyond the limit are counted, and one that others displace does not end', async () => {
  const others = merged(times(subjectsMax + 1).map((index) => offline(`t${index}`)));
  const open = new OpenFindings('/');
  const before = await onlySeen(kafkaOf([1], [offline('z')]));
  for (const now of [0, 10_000]) open.read(before, now);
  const crowded = await onlySeen(kafkaOf([1], [others, offline('z')]));
  open.read(crowded, 20_000);
  const findings = open.read(crowded, 30_000).filter(({ tone }) => tone === 'danger');
  expect(findings.slice(subjectsMax)).toMatchObject([
    {
      subject: { name: 'further topics' },
      is: { en: expect.stringMatching(/^Further topics with a problem: 2\./) },
    },
    { subject: { name: 'topic z' }, unchecked: { since: 20_000 } },
  ]);
  expect(open.read(await onlySeen(kafkaOf([1], [])), 40_000)).toEqual([]);
});

describe('with the znode of a migration', () => {
  const orders = topicOf('orders', { partitions: [[1, 2]] });
  const migration = (id: number, offset: number): Tree => ({
    '/migration': { data: { version: 0, kraft_controller_id: id, kraft_metadata_offset: offset } },
  });
  const copied = migration(3000, 12);
  const kraft = { '/controller': { data: { version: 2, brokerid: 3000, kraftControllerEpoch: 4 } } };
  const withoutController = (tree: Tree): Tree => changed(tree, { '/controller': undefined });
  const lost = 'Broker 2 is down. 1 partition lacks a replica';

  test.each([
    ['KRaft has just taken over', kafkaOf([1, 2], [orders], { ...migration(-1, -1), ...kraft })],
    ['both are written', kafkaOf([1, 2], [orders], { ...copied, ...kraft })],
    ['a broker has moved', kafkaOf([1], [orders], { ...copied, ...kraft })],
    ['all brokers have moved', kafkaOf([], [orders], { ...copied, ...kraft })],
  ])('only a note appears while %s', async (_, tree) => {
    expect((await onlySeen(tree)).findings).toMatchObject([{ kind: 'kraft', tone: 'note' }]);
  });

  test('nothing is reported before KRaft takes over, or after a rollback with all brokers', async () => {
    for (const more of [migration(-1, -1), copied]) {
      const seen = await onlySeen(kafkaOf([1, 2], [orders], more));
      expect([seen.findings, factsOf(seen)['controller'], factsOf(seen)['migration']]).toEqual([
        [],
        '1',
        undefined,
      ]);
    }
  });

  test('a lost broker and a missing controller are reported after a rollback', async () => {
    const tree = kafkaOf([1], [orders], copied);
    expect(sentences(await onlySeen(tree))).toEqual([lost]);
    expect(sentences(await onlySeen(withoutController(tree)))).toEqual(['Kafka has no controller', lost]);
  });

  test('the loss of all brokers is reported if one became controller after KRaft’s last write', async () => {
    // The order of a planted tree is that of its zxids.
    const tree = withoutController({ ...copied, ...kafkaOf([], [orders]) });
    expect((await subjectsIn(tree)).map(([name]) => name)).toEqual([
      'controller',
      'topic orders',
      'broker 1',
      'broker 2',
    ]);
  });

  test('a masked value hides no rollback, and turns no migration into an outage', async () => {
    const masked = { '/migration': { isMasked: true } };
    expect(sentences(await onlySeen(kafkaOf([1], [orders], masked)))).toContain(lost);
    const { findings } = await onlySeen(kafkaOf([1], [orders], { ...masked, ...kraft }));
    expect(findings.filter(({ tone }) => tone !== 'note')).toEqual([]);
  });
});
