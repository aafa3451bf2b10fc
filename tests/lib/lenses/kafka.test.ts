import { expect, test } from 'vitest';
import { patternMatchesPath, pathPattern } from '@/lib/access/path-pattern';
import {
  below,
  factsOf,
  findingOf,
  minutesAgo,
  onlySeen,
  seenIn,
  sentences,
  TreeLook,
} from '../../support/lens-tree';
import { replicaOf, tableOf } from '../../support/lens-trees/clickhouse';
import { kafkaOf, topicOf } from '../../support/lens-trees/kafka';

const orders = (states = {}, more = {}) =>
  topicOf('orders', {
    partitions: [
      [1, 2, 3],
      [2, 3, 1],
      [3, 1, 2],
    ],
    states,
    ...more,
  });

test('describes a healthy cluster below any chroot', async () => {
  const seen = await onlySeen(below('/prod/kafka', kafkaOf([1, 2, 3], [orders()])));
  expect(seen).toMatchObject({ system: 'kafka', root: '/prod/kafka', findings: [] });
  expect(factsOf(seen)).toEqual({
    brokers: '3 of 3',
    controller: '1',
    controllerEpoch: '3',
    topics: '1',
    partitions: '3',
    offline: '0',
    underReplicated: '0',
  });
  expect(seen.names?.get('/prod/kafka/brokers/ids/2')).toBe('kafka2:9093');
});

test('reports a dead broker with its offline and under-replicated partitions', async () => {
  const isr = [1, 2];
  const states = {
    0: { leader: 1, isr, at: minutesAgo(10) },
    1: { leader: 2, isr, at: minutesAgo(9) },
    2: { leader: -1, isr: [3], at: minutesAgo(8) },
  };
  const seen = await onlySeen(kafkaOf([1, 2], [orders(states, { config: { 'min.insync.replicas': '2' } })]));
  expect(sentences(seen)).toEqual([
    'Topic orders is partly down. 1 partition has no leader: orders-2',
    'Broker 3 is down. 3 partitions lack a replica',
    'Broker 3 leaves 2 partitions with only min.insync.replicas in sync: orders-0 and orders-1',
  ]);
  expect(seen.findings[0]).toMatchObject({
    tone: 'danger',
    since: minutesAgo(8),
    command: {
      line: 'kafka-leader-election.sh --bootstrap-server kafka1:9093 --election-type unclean --topic orders --partition 2',
    },
  });
  expect(seen.findings[0]!.next.en).toContain('Start broker 3, which has the newest data.');
});

test('reports fewer replicas than min.insync.replicas at danger level', async () => {
  const states = { 0: { leader: 1, isr: [1] } };
  const seen = await onlySeen(
    kafkaOf([1, 2, 3], [orders(states, { config: { 'min.insync.replicas': '2' } })]),
  );
  expect(findingOf(seen, 'belowMinimum orders')?.tone).toBe('danger');
});

test('reports a reassignment and a pending deletion without flagging their partitions', async () => {
  const adding = topicOf('moving', {
    partitions: [[1, 2, 3]],
    adding: { 0: [3] },
    states: { 0: { leader: 1, isr: [1, 2] } },
  });
  const dying = topicOf('old', { partitions: [[1]], states: { 0: { leader: -1, isr: [1] } } });
  const waits = { '/admin/delete_topics/old': { at: minutesAgo(90) } };
  const seen = await onlySeen(kafkaOf([1, 2, 3], [adding, dying], waits));
  expect(seen.findings.map(({ kind, tone }) => [kind, tone])).toEqual([
    ['reassignment', 'note'],
    ['deletion', 'warn'],
  ]);
});

test('names a broker whose registration belongs to a session without a connection', async () => {
  const look = new TreeLook(kafkaOf([1, 2, 3], [orders()]));
  look.gone = [102n];
  expect(sentences(await onlySeen(look))).toEqual([
    'Broker 2 is registered by a session that has no connection',
  ]);
});

test('reports a missing controller and a failed disk', async () => {
  const { '/controller': _, ...tree } = kafkaOf([1, 2, 3], [orders()]);
  const event = {
    '/log_dir_event_notification/log_dir_event_0000000000': '{"version":1,"broker":2,"event":1}',
  };
  const seen = await onlySeen({ ...tree, ...event });
  expect(sentences(seen)).toEqual(['Kafka has no controller', 'Broker 2 reports a failed disk']);
});

test('reports only the migration after the move to KRaft', async () => {
  const { '/controller': _, ...tree } = kafkaOf([], [orders()]);
  const migration = {
    '/migration':
      '{"version":0,"kraft_metadata_offset":12,"kraft_controller_id":3000,"kraft_metadata_epoch":5,"kraft_controller_epoch":5}',
  };
  const seen = await onlySeen({ ...tree, ...migration });
  expect(seen.findings.map(({ kind }) => kind)).toEqual(['kraft']);
  expect(seen.warnings[0]!.text.en).toContain('KRaft controller 3000 is in charge');
});

test('warns about the effect of deleting a broker’s or a topic’s znode', async () => {
  const seen = await onlySeen(kafkaOf([1, 2, 3], [orders()]));
  const at = (path: string) =>
    seen.warnings.find((warning) => patternMatchesPath(pathPattern(warning.at), path));
  expect(at('/brokers/ids/1')?.text.en).toContain('Broker 1 is running');
  expect(at('/brokers/topics/orders')?.command?.line).toBe(
    'kafka-topics.sh --bootstrap-server kafka1:9093 --delete --topic orders',
  );
  expect(at('/app')).toBeUndefined();
});

test('reads each of 50,000 partitions once and watches the topics', async () => {
  const partitions = Array.from({ length: 500 }, (_, id) => [(id % 3) + 1, ((id + 1) % 3) + 1]);
  const topics = Array.from({ length: 100 }, (_, index) =>
    topicOf(`t${index}`, { partitions, states: index === 7 ? { 3: { leader: 1, isr: [1] } } : {} }),
  );
  const look = new TreeLook(kafkaOf([1, 2, 3], topics));
  const seen = await onlySeen(look);
  expect(factsOf(seen)).toMatchObject({ partitions: '50,000', underReplicated: '1' });
  expect(new Set(look.followed)).toEqual(new Set(['/brokers/topics', '/config/topics']));
  expect(look.asked.size).toBeLessThan(50_400);
});

test('reports that partitions were not checked if there are too many topics to list', async () => {
  const seen = await onlySeen(kafkaOf([1, 2, 3], [orders()], { '/brokers/topics': { more: 100_000 } }));
  expect(sentences(seen)).toEqual(['The console reached its size limit, and did not read /brokers/topics']);
  const exact = seen.facts.filter(({ isPartial }) => !isPartial).map(({ name }) => name);
  expect(exact).toEqual(['controller', 'controllerEpoch']);
});

test('skips damaged values and reports them in a note', async () => {
  const bad = {
    '/brokers/topics/cut': '{"version":3,"partitions":{"0":[1',
    '/brokers/topics/odd': { data: { partitions: [1, { a: null }], adding_replicas: 'x' } },
    '/brokers/topics/large': 'x'.repeat(900_000),
    '/brokers/ids/9': new Uint8Array([0, 159, 146]),
    '/config/topics/orders': '[]',
    '/controller_epoch': 'three',
  };
  const seen = await onlySeen(kafkaOf([1, 2, 3], [orders()], bad));
  expect(seen.findings).toMatchObject([{ kind: 'damaged', tone: 'note', path: '/brokers/ids/9' }]);
});

test('tolerates unreadable broker settings', async () => {
  const hidden = { '/config/brokers/<default>': { isHidden: true } };
  const { findings, facts } = await onlySeen(kafkaOf([1, 2, 3], [orders()], hidden));
  expect(findings).toMatchObject([{ kind: 'unread acl', tone: 'note', path: '/config/brokers/<default>' }]);
  expect(facts.filter(({ isPartial }) => isPartial)).toEqual([]);
});

test('detects Kafka and ClickHouse in the same tree', async () => {
  const table = '/clickhouse/tables/01/hits';
  const both = { ...kafkaOf([1, 2, 3], [orders()]), ...tableOf(table, [replicaOf(table, 'r1')]) };
  expect((await seenIn(both)).map(({ system, root }) => `${system} ${root}`)).toEqual([
    'kafka /',
    `clickhouse ${table}`,
  ]);
});

test('does not mistake an application with its own brokers znode for Kafka', async () => {
  expect(await seenIn({ '/app/brokers/a': null, '/app/admin/b': null })).toEqual([]);
});
