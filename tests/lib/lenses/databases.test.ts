import { describe, expect, test } from 'vitest';
import { patternMatchesPath, pathPattern } from '@/lib/access/path-pattern';
import {
  factsOf,
  findingOf,
  minutesAgo,
  onlySeen,
  seenIn,
  sentences,
  type Seen,
  type Tree,
} from '../../support/lens-tree';
import { hbaseValue, proto } from '../../support/lens-trees/proto';

const warningAt = (seen: Seen, path: string) =>
  seen.warnings.find((warning) => patternMatchesPath(pathPattern(warning.at), path));

describe('Patroni', () => {
  // patroni/ha.py (touch_member), as Patroni 3.0.2 writes it.
  let hosts = 0;
  const member = (role: string, location: number, more = {}) => ({
    owner: 5n,
    data: {
      conn_url: `postgres://10.0.0.${(hosts += 1)}:5432/postgres`,
      api_url: 'http://10.0.0.1:8008/patroni',
      state: 'running',
      role,
      version: '3.0.2',
      xlog_location: location,
      timeline: 3,
      ...more,
    },
  });
  const config = { ttl: 30, loop_wait: 10, retry_timeout: 10, maximum_lag_on_failover: 1_048_576 };
  const root = '/service/batman';
  const cluster = (more: Tree = {}): Tree => ({
    [`${root}/config`]: JSON.stringify(config),
    [`${root}/initialize`]: '7282919191919191919',
    [`${root}/leader`]: { data: 'pg1', owner: 4n },
    [`${root}/members/pg1`]: member('master', 90_000_000),
    [`${root}/members/pg2`]: member('replica', 90_000_000),
    [`${root}/status`]: '{"optime":90000000}',
    [`${root}/history`]: '[[1,25623960,"no recovery target specified","2026-01-10T10:00:00+00:00","pg1"]]',
    ...more,
  });

  test('a healthy cluster has no findings', async () => {
    const seen = await onlySeen(cluster());
    expect(seen).toMatchObject({ system: 'patroni', root, findings: [] });
    expect(factsOf(seen)).toEqual({
      cluster: 'batman',
      leader: 'pg1',
      members: '2',
      timeline: '3',
      failovers: '1',
    });
    expect(warningAt(seen, `${root}/initialize`)?.tone).toBe('warn');
  });

  test('reports a missing leader, and warns that deleting initialize can lose the database', async () => {
    const { [`${root}/leader`]: _, ...tree } = cluster({
      [`${root}/members/pg1`]: member('replica', 90_000_000),
    });
    const seen = await onlySeen(tree);
    expect(sentences(seen)).toEqual(['batman has no leader, so the database accepts no writes']);
    expect(seen.findings[0]!.command?.line).toBe('patronictl failover batman');
    expect(warningAt(seen, `${root}/initialize`)).toMatchObject({ tone: 'danger' });
    expect(warningAt(seen, `${root}/initialize`)?.text.en).toContain('creates a new, empty database');
  });

  test('reports lag, an old timeline, a pending restart, a pause and a missing standby', async () => {
    const settings = { ...config, pause: true, synchronous_mode: true };
    const seen = await onlySeen(
      cluster({
        [`${root}/config`]: { data: settings, at: minutesAgo(90) },
        [`${root}/members/pg2`]: member('replica', 80_000_000, { pending_restart: true }),
        [`${root}/members/pg3`]: member('replica', 90_000_000, { timeline: 2 }),
        [`${root}/sync`]: '{"leader":"pg1","sync_standby":null}',
      }),
    );
    expect(sentences(seen)).toEqual([
      'batman: pg2 needs a restart to use new settings',
      'batman: pg2 is 9.5 MiB behind, too far to become leader (maximum_lag_on_failover is 1 MiB)',
      'batman: pg3 is on timeline 2, the leader on 3',
      'Patroni is paused for batman: automatic failover is disabled',
      'batman has no synchronous standby',
    ]);
    expect(findingOf(seen, 'pause')?.since).toBe(minutesAgo(90));
    expect(findingOf(seen, 'timeline pg3')?.command?.line).toBe('patronictl reinit batman pg3');
  });

  test('reports that no member is running', async () => {
    const seen = await onlySeen({ [`${root}/config`]: JSON.stringify(config), [`${root}/members`]: null });
    expect(sentences(seen)).toEqual(['No member of batman is running']);
  });

  test('ignores an unrelated application that has config and members znodes', async () => {
    expect(await seenIn({ '/app/x/config': '{"a":1}', '/app/x/members/1': 'a' })).toEqual([]);
  });
});

describe('Hadoop', () => {
  // HAZKInfo.proto: ActiveNodeInfo; yarn_server_resourcemanager_service_protos.proto: ActiveRMInfoProto.
  const node = (id: string) => proto({ 1: 'prod', 2: id, 3: `${id}.example`, 4: 8020, 5: 8019 });
  const at = '/hadoop-ha/prod';

  test('a healthy nameservice has no findings', async () => {
    const seen = await onlySeen({
      [`${at}/ActiveStandbyElectorLock`]: { data: node('nn1'), owner: 3n },
      [`${at}/ActiveBreadCrumb`]: node('nn1'),
    });
    expect(seen).toMatchObject({ system: 'hadoop', findings: [] });
    expect(factsOf(seen)).toMatchObject({ service: 'HDFS', active: 'nn1 (nn1.example:8020)' });
  });

  test('reports a missing active NameNode and one that is not fenced', async () => {
    const none = await onlySeen({ [`${at}/ActiveBreadCrumb`]: node('nn1') });
    expect(sentences(none)).toEqual(['prod has no active NameNode. The last one was nn1']);
    const both = await onlySeen({
      [`${at}/ActiveStandbyElectorLock`]: { data: node('nn2'), owner: 3n, at: minutesAgo(4) },
      [`${at}/ActiveBreadCrumb`]: node('nn1'),
    });
    expect(both.findings[0]).toMatchObject({
      since: minutesAgo(4),
      command: { line: 'hdfs haadmin -getServiceState nn1' },
    });
  });

  test('does not report fencing for a ResourceManager with an old breadcrumb', async () => {
    const manager = (id: string) => proto({ 1: 'yarn', 2: id });
    const seen = await onlySeen({
      '/yarn-leader-election/yarn/ActiveStandbyElectorLock': { data: manager('rm2'), owner: 3n },
      '/yarn-leader-election/yarn/ActiveBreadCrumb': manager('rm1'),
    });
    expect(seen.findings).toEqual([]);
    expect(factsOf(seen)).toMatchObject({ service: 'YARN', active: 'rm2' });
  });

  test('counts the applications that YARN stores, including those in split hierarchies', async () => {
    const store = '/rmstore/ZKRMStateRoot';
    const seen = await onlySeen({
      [`${store}/RMVersionNode`]: proto({ 1: 1, 2: 5 }),
      [`${store}/RMAppRoot`]: { more: 8_000 },
      [`${store}/RMAppRoot/HIERARCHIES/1/application_1_000`]: { more: 5_000 },
    });
    expect(sentences(seen)).toEqual(['YARN keeps 13,000 applications in ZooKeeper']);
  });
});

describe('HBase', () => {
  // ZNodePaths.java; messages of HBase.proto, ZooKeeper.proto and Replication.proto.
  const server = (name: string) =>
    proto({ 1: name, 2: name.startsWith('rs') ? 16_020 : 16_000, 3: 1_768_470_000_000 });
  const regions = ['rs1.example,16020,1768470000000', 'rs2.example,16020,1768470000000'];
  const tree = (more: Tree = {}): Tree => ({
    '/hbase/hbaseid': hbaseValue({ 1: '8c2a' }),
    '/hbase/running': hbaseValue({ 1: 'Thu Jan 15' }),
    '/hbase/master': { data: hbaseValue({ 1: server('m1.example'), 2: 0, 3: 16_010 }), owner: 2n },
    '/hbase/backup-masters/m2.example,16000,1768470000000': { owner: 9n },
    '/hbase/meta-region-server': hbaseValue({ 1: server('rs1.example'), 2: 0, 3: 3 }),
    ...Object.fromEntries(regions.map((name) => [`/hbase/rs/${name}`, { owner: 3n }])),
    ...more,
  });

  test('a healthy HBase cluster has no findings', async () => {
    const seen = await onlySeen(tree());
    expect(seen).toMatchObject({ system: 'hbase', root: '/hbase', findings: [] });
    expect(factsOf(seen)).toMatchObject({
      master: 'm1.example:16000',
      backupMasters: '1',
      servers: '2',
      meta: 'rs1.example:16020',
    });
  });

  test('reports a missing master, a meta region that is not open and a disabled balancer', async () => {
    const { '/hbase/master': _, ...rest } = tree({
      '/hbase/meta-region-server': hbaseValue({ 1: server('rs1.example'), 2: 0, 3: 2 }),
      '/hbase/balancer': { data: hbaseValue({ 1: false }), at: minutesAgo(300) },
    });
    const seen = await onlySeen(rest);
    expect(sentences(seen)).toEqual([
      'HBase has no active master',
      'The region hbase:meta is in the state OPENING, so clients cannot find any table',
      'The balancer is disabled',
    ]);
    expect(findingOf(seen, 'balancer')).toMatchObject({
      tone: 'warn',
      since: minutesAgo(300),
      command: null,
    });
    const withMaster = await onlySeen(tree({ '/hbase/balancer': hbaseValue({ 1: false }) }));
    expect(findingOf(withMaster, 'balancer')?.command?.line).toBe('balance_switch true');
  });

  test('reports a disabled replication peer and a queue that no server took over', async () => {
    const queue = '/hbase/replication/rs';
    const seen = await onlySeen(
      tree({
        '/hbase/replication/peers/dr': hbaseValue({ 1: 'zk9:2181:/hbase' }),
        '/hbase/replication/peers/dr/peer-state': hbaseValue({ 1: 1 }),
        [`${queue}/${regions[0]}/dr`]: { more: 7 },
        [`${queue}/rs9.example,16020,1/dr`]: { more: 2 },
      }),
    );
    expect(sentences(seen)).toEqual([
      'No server took over the replication queue of rs9.example, which is down. 2 logs are pending',
      'Replication to the peer dr is disabled, and 9 logs are pending',
    ]);
  });

  test('does not count each server’s current log as replication lag', async () => {
    const names = Array.from({ length: 80 }, (_, index) => `n${index},16020,1`);
    const withLogs = (more: number): Tree =>
      tree({
        '/hbase/replication/peers/dr/peer-state': hbaseValue({ 1: 0 }),
        ...Object.fromEntries(names.map((name) => [`/hbase/rs/${name}`, { owner: 3n }])),
        ...Object.fromEntries(names.map((name) => [`/hbase/replication/rs/${name}/dr`, { more }])),
      });
    expect(sentences(await onlySeen(withLogs(1)))).toEqual([]);
    expect(sentences(await onlySeen(withLogs(3)))).toEqual([
      'Replication to the peer dr is lagging: 240 logs are pending',
    ]);
  });

  test('reports no false findings when ACLs hide znodes', async () => {
    const hidden = { '/hbase/replication': { isHidden: true }, '/hbase/balancer': { isHidden: true } };
    expect((await onlySeen(tree(hidden))).findings).toMatchObject([{ kind: 'unread acl', tone: 'note' }]);
  });
});

describe('Solr', () => {
  // ZkStateReader.java, DocCollection.java, Replica.java, ShardTerms.java.
  const replica = (node: string, more = {}) => ({
    core: `orders_${node}`,
    node_name: `${node}:8983_solr`,
    base_url: `http://${node}:8983/solr`,
    type: 'NRT',
    state: 'active',
    ...more,
  });
  const state = (replicas: object) =>
    JSON.stringify({
      orders: { configName: 'conf', shards: { shard1: { range: 'x', state: 'active', replicas } } },
    });
  const tree = (nodes: readonly string[], replicas: object, more: Tree = {}): Tree => ({
    ...Object.fromEntries(nodes.map((node) => [`/solr/live_nodes/${node}:8983_solr`, { owner: 1n }])),
    '/solr/collections/orders/state.json': state(replicas),
    '/solr/configs/conf/solrconfig.xml': '<config/>',
    '/solr/overseer_elect/leader': {
      data: { id: `93064219964014594-${nodes[0]}:8983_solr-n_0000000001` },
      owner: 1n,
    },
    '/solr/overseer/queue': null,
    ...more,
  });

  test('a healthy collection has no findings', async () => {
    const seen = await onlySeen(
      tree(['s1', 's2'], { r1: replica('s1', { leader: 'true' }), r2: replica('s2') }),
    );
    expect(seen).toMatchObject({ system: 'solr', findings: [] });
    expect(factsOf(seen)).toEqual({ nodes: '2', overseer: 's1:8983', collections: '1', leaderless: '0' });
  });

  test('reports a leaderless shard when a killed node’s replica is still marked active', async () => {
    const seen = await onlySeen(
      tree(
        ['s2'],
        { r1: replica('s1', { leader: 'true' }), r2: replica('s2') },
        {
          '/solr/collections/orders/terms/shard1': '{"r1":5,"r2":3}',
        },
      ),
    );
    expect(sentences(seen)).toEqual([
      'Collection orders has no leader for shard1: no running replica has the newest data',
      'Solr node s1:8983 is down. It has 1 replica',
    ]);
    // Solr refuses to force an election while the dead replica is marked as an active leader.
    expect(seen.findings[0]!.command).toBeNull();
    const unmarked = await onlySeen(
      tree(
        ['s2'],
        { r1: replica('s1'), r2: replica('s2') },
        {
          '/solr/collections/orders/terms/shard1': '{"r1":5,"r2":3}',
          '/solr/collections/orders/leader_elect/shard1/election/1-r2-n_0000000001': { owner: 1n },
        },
      ),
    );
    expect(unmarked.findings[0]!.command?.line).toBe(
      "curl 'http://s2:8983/solr/admin/collections?action=FORCELEADER&collection=orders&shard=shard1'",
    );
  });

  test('uses the highest version of a per-replica state', async () => {
    const path = '/solr/collections/orders/state.json';
    const own = state({ r1: replica('s1'), r2: replica('s2') }).replace(
      '"configName"',
      '"perReplicaState":"true","configName"',
    );
    const names = ['r1:1:D', 'r1:4:A:L', 'r2:2:A', 'r2:3:F'].map((name) => [`${path}/${name}`, null]);
    const seen = await onlySeen(tree(['s1', 's2'], {}, { [path]: own, ...Object.fromEntries(names) }));
    expect(sentences(seen)).toEqual(['The replica orders_s2 on s2:8983 is in the state “recovery_failed”']);
  });

  test('reports a stuck overseer and a missing config set', async () => {
    const { '/solr/configs/conf/solrconfig.xml': _, ...rest } = tree(['s1'], {
      r1: replica('s1', { leader: 'true' }),
    });
    const seen = await onlySeen({ ...rest, '/solr/overseer/queue': { more: 20_000 } });
    expect(sentences(seen)).toEqual([
      'The config set conf of orders is missing',
      '20,000 messages are waiting for Solr’s overseer',
    ]);
  });
});
