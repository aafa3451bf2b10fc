import type { Tree } from '../../../../support/lens-tree';
import { hbase, patroni, patroniMember, solr } from '../../../../support/lens-trees/generated/databases';
import { changed, held, type Generated } from '../../../../support/lens-trees/generated/parts';
import { bookkeeper, flink, nifi, pulsar } from '../../../../support/lens-trees/generated/pipelines';
import { kafkaOf, topicOf } from '../../../../support/lens-trees/kafka';

/** Problems whose check a graver state rules out. */

interface Worsening {
  readonly name: string;
  readonly healthy: Tree;
  readonly bad: Tree;
  readonly worse: Tree;
  readonly target: string;
  readonly why: string;
  /** Like `worse`, after the subject was deleted on purpose. */
  readonly removed?: Tree;
}

export const without = (tree: Tree, pattern: RegExp): Tree =>
  Object.fromEntries(Object.entries(tree).filter(([path]) => !pattern.test(path)));
const broken = ({ tree, breaks }: Generated, name: string): Tree => changed(tree, breaks[name]!.change);
const first = (): number => 0;

function ofHbase(): Worsening[] {
  const all = hbase(first);
  const healthy = { ...without(all.tree, /splitWAL|replication/), '/hbase/rs': null };
  const noServers = without(healthy, /\/rs\//);
  const shutDown = { worse: without(noServers, /running|master/), why: 'HBase is shut down' };
  const unlocated = without(healthy, /meta/);
  const meta = { healthy, bad: unlocated, target: 'hbase:meta' };
  return [
    { name: 'HBase servers', healthy, bad: noServers, target: 'region servers', ...shutDown },
    { name: 'HBase meta in a shutdown', ...meta, bad: noServers, ...shutDown },
    { name: 'HBase meta without a master', ...meta, worse: without(unlocated, /master/), why: 'master' },
    { name: 'HBase meta without servers', ...meta, worse: without(unlocated, /\/rs\//), why: 'server' },
  ];
}

function ofFlink(): Worsening {
  const id = '0'.repeat(32);
  const healthy = { ...flink((count) => count - 1).tree, [`/flink/a/jobs/${id}`]: null };
  const worse = without(healthy, /latch|connection_info/);
  return {
    name: 'Flink job',
    healthy,
    bad: without(healthy, /job-0+\/connection_info/),
    worse,
    removed: without(worse, /jobgraphs\/0/),
    target: `job ${id} (/flink/a)`,
    why: 'no leading JobManager',
  };
}

function ofKafka(): Worsening[] {
  const orders = (leader: number, isr: number[], replicas = [1, 2]): Tree =>
    topicOf('orders', { partitions: [replicas], states: { 0: { leader, isr } } });
  const migration = {
    '/migration': { data: { version: 0, kraft_controller_id: 3000, kraft_metadata_offset: 12 } },
    '/controller': { data: { version: 2, brokerid: 3000, kraftControllerEpoch: 4 } },
  };
  const healthy = kafkaOf([1, 2], [orders(1, [1, 2])]);
  const migrating = (name: string, target: string, bad: Tree, gone = /^$/): Worsening => {
    const worse = without({ ...bad, ...migration }, gone);
    const removed = target.startsWith('controller') ? undefined : without(worse, /orders/);
    return { name, healthy, bad, worse, removed, target, why: 'migrating to KRaft' };
  };
  return [
    {
      name: 'Kafka follower without its leader',
      healthy: kafkaOf([1, 2], [orders(1, [1, 2])]),
      bad: kafkaOf([1, 2], [orders(1, [1])]),
      worse: kafkaOf([2], [orders(1, [1])]),
      removed: kafkaOf([2], []),
      target: 'broker 2',
      why: 'a partition has no leader',
    },
    {
      name: 'Kafka stray leader',
      healthy,
      bad: kafkaOf([1, 2, 3], [orders(3, [1, 2])]),
      worse: kafkaOf([1, 2], [orders(3, [1, 2])]),
      target: '/',
      why: 'a partition has no leader',
    },
    migrating('Kafka broker in a migration', 'broker 2', kafkaOf([1], [orders(1, [1, 2])])),
    migrating('Kafka topic in a migration', 'topic orders', kafkaOf([2], [orders(1, [1])])),
    migrating('Kafka topic with stale states', 'topic orders', kafkaOf([1, 2], [orders(-1, [1])]), /ids\//),
    migrating('Kafka epoch in a migration', 'controller epoch', { ...healthy, '/controller_epoch': '1' }),
  ];
}

function ofSolr(): Worsening {
  const { tree } = solr(first);
  const path = '/collections/books/state.json';
  const state = JSON.stringify((tree[path] as { data: object }).data);
  const bad = { ...tree, [path]: state.replace('"active","leader":"false"', '"down","leader":"false"') };
  const overseer = { '/overseer_elect/leader': held({ id: '1-s0:8983_solr-n_0000000002' }) };
  const worse = { ...without(bad, /live_nodes\/s1/), ...overseer };
  return {
    name: 'Solr replica',
    healthy: tree,
    bad,
    worse,
    removed: { ...without(worse, /books/), '/collections': null },
    target: 'collection books',
    why: 'node of a replica is down',
  };
}

function ofClickHouse(): Worsening {
  const root = '/clickhouse/databases/shop';
  const replica = (name: string): Tree => ({
    [`${root}/replicas/s|${name}/log_ptr`]: '5',
    [`${root}/replicas/s|${name}/active`]: held(null),
  });
  const own = ['log', 'counter', 'metadata'].map((name) => [`${root}/${name}`, null] as const);
  const healthy = {
    ...Object.fromEntries(own),
    [`${root}/max_log_ptr`]: '5',
    ...replica('a'),
    ...replica('b'),
  };
  const worse = without(healthy, /active/);
  return {
    name: 'ClickHouse database',
    healthy,
    bad: without(healthy, /b\/active/),
    worse,
    removed: without(worse, /s\|b/),
    target: `replica s|b (${root})`,
    why: 'no replica',
  };
}

function ofPatroni(): Worsening[] {
  const all = patroni(first);
  const healthy = { ...all.tree, '/service/shop/members': null };
  const target = 'member db1 (/service/shop)';
  const leaderless = (name: string, bad: Tree): Worsening => {
    const worse = without(bad, /leader|db0/);
    const withOther = { ...without(worse, /db1/), ...patroniMember(2) };
    return { name, healthy, bad, worse, removed: withOther, target, why: 'no running leader' };
  };
  const stopped = { ...healthy, ...patroniMember(1, { state: 'stopped' }) };
  const bare = patroniMember(1, { state: 'stopped', role: 'uninitialized', timeline: undefined });
  const common = { healthy, bad: stopped, target };
  return [
    leaderless('Patroni timeline', { ...healthy, ...patroniMember(1, { timeline: 3 }) }),
    leaderless('Patroni streaming', broken(all, 'replica to leader')),
    leaderless('Patroni second primary', broken(all, 'primary to leader')),
    {
      ...leaderless('Patroni standby', stopped),
      removed: undefined,
      target: 'synchronous standby (/service/shop)',
    },
    { name: 'Patroni without members', ...common, worse: without(stopped, /leader|db\d/), why: 'running' },
    {
      name: 'Patroni without data',
      ...common,
      worse: { ...without(stopped, /leader|db0/), ...bare },
      why: 'no member has data',
    },
  ];
}

function ofPulsar(): Worsening {
  const all = pulsar(first);
  const worse = without(all.tree, /L000/);
  return {
    name: 'Pulsar ledgers',
    healthy: all.tree,
    bad: broken(all, 'topic to ledger'),
    worse: { ...worse, '/ledgers': null },
    removed: { ...without(worse, /orders/), '/ledgers': null },
    target: 'topic shop/eu/persistent/orders',
    why: 'no ledger',
  };
}

function ofBookKeeper(): Worsening[] {
  const all = bookkeeper(first);
  const healthy = all.tree;
  const noAuditor = broken(all, 'election to auditor');
  const noCookie = broken(all, 'bookie to cookie');
  const auditor = { healthy, bad: noAuditor, target: 'auditor' };
  const cookie = { healthy, bad: noCookie, target: '/ledgers' };
  const disabled = { ...noAuditor, '/ledgers/underreplication/disable': null };
  return [
    { name: 'Auditor without bookies', ...auditor, worse: without(noAuditor, /available/), why: 'writes' },
    { name: 'Auditor without autorecovery', ...auditor, worse: disabled, why: 'disabled' },
    { name: 'Cookie without bookies', ...cookie, worse: without(noCookie, /available/), why: 'registered' },
    { name: 'Cookie without any other', ...cookie, worse: without(noCookie, /cookies/), why: 'has a cookie' },
  ];
}

function ofNifi(): Worsening {
  const { tree } = nifi(first);
  return {
    name: 'NiFi election',
    healthy: tree,
    bad: without(tree, /Primary/),
    worse: { '/nifi/leaders/Cluster Coordinator': null },
    target: 'Primary Node',
    why: 'no NiFi node',
  };
}

export const worsenings: readonly Worsening[] = [
  ofHbase(),
  ofFlink(),
  ofKafka(),
  ofSolr(),
  ofClickHouse(),
  ofPatroni(),
  ofPulsar(),
  { ...ofPulsar(), name: 'Pulsar without /ledgers', worse: without(ofPulsar().bad, /^\/ledgers/) },
  ofBookKeeper(),
  ofNifi(),
].flat();
