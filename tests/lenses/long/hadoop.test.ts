import { cp } from 'node:fs/promises';
import { expect, test } from 'vitest';
import { Stage } from './stage';

const hdfs = 'org.apache.hadoop.hdfs';
const nameNode = `${hdfs}.server.namenode.NameNode`;
const controller = `${hdfs}.tools.DFSZKFailoverController`;

test('HDFS: reports a failover that waits for fencing, and then no active NameNode', async () => {
  const stage = await Stage.set('hadoop');
  const root = '/hadoop-ha/prod';
  await stage.settings('core-site.xml', {
    'fs.defaultFS': 'hdfs://prod',
    'ha.zookeeper.quorum': stage.connect,
  });
  await stage.settings('hdfs-site.xml', {
    'dfs.nameservices': 'prod',
    'dfs.ha.namenodes.prod': 'nn1,nn2',
    'dfs.ha.namenode.id': 'nn${n}',
    'dfs.ha.zkfc.port': '801${n}',
    'dfs.namenode.rpc-address.prod.nn1': 'localhost:8021',
    'dfs.namenode.rpc-address.prod.nn2': 'localhost:8022',
    'dfs.namenode.http-address.prod.nn1': 'localhost:9871',
    'dfs.namenode.http-address.prod.nn2': 'localhost:9872',
    'dfs.namenode.name.dir': `file://${stage.dir}/nn\${n}`,
    'dfs.namenode.shared.edits.dir': `file://${stage.dir}/edits`,
    'dfs.ha.automatic-failover.enabled': true,
    'dfs.ha.fencing.methods': 'shell(timeout 120 sh -c "until test -e fenced; do sleep 1; done")',
  });
  await stage.run('-Dn=1', nameNode, '-format', '-force');
  await cp(`${stage.dir}/nn1`, `${stage.dir}/nn2`, { recursive: true });
  await stage.run('-Dn=1', controller, '-formatZK');
  const first = stage.start('-Dn=1', nameNode);
  stage.start('-Dn=1', controller);
  stage.start('-Dn=2', nameNode);
  await stage.shows(root, [], { active: 'nn1 (localhost:8021)' });
  await expect.poll(() => first.output()).toContain('Starting services required for active state');
  await stage.shows(root, []);
  stage.record('healthy');

  const second = stage.start('-Dn=2', controller);
  await first.kill();
  await stage.shows(root, ['prod: nn2 has the lock, but nn1 is not fenced yet'], { active: 'none' });
  stage.record('broken');
  await stage.file('fenced', '');
  await stage.shows(root, [], { active: 'nn2 (localhost:8022)' });
  await second.kill();
  const { findings } = await stage.shows(root, ['prod has no active NameNode. The last one was nn2']);
  const args = findings[0]!.command!.line.split(' ').slice(2);
  expect(await stage.run('-Dn=2', `${hdfs}.tools.DFSHAAdmin`, ...args)).toMatch(
    /localhost:8021 +Failed to connect/,
  );
});

test('YARN: reports that the only ResourceManager has stopped', async () => {
  const stage = await Stage.set('hadoop');
  const yarn = 'org.apache.hadoop.yarn.server.resourcemanager';
  await stage.settings('yarn-site.xml', {
    'hadoop.zk.address': stage.connect,
    'yarn.resourcemanager.zk-address': stage.connect,
    'yarn.resourcemanager.cluster-id': 'batch',
    'yarn.resourcemanager.ha.enabled': true,
    'yarn.resourcemanager.ha.rm-ids': 'rm1,rm2',
    'yarn.resourcemanager.ha.id': 'rm1',
    'yarn.resourcemanager.hostname.rm1': '127.0.0.1',
    'yarn.resourcemanager.hostname.rm2': '127.0.0.2',
    'yarn.resourcemanager.recovery.enabled': true,
    'yarn.resourcemanager.store.class': `${yarn}.recovery.ZKRMStateStore`,
    'yarn.resourcemanager.scheduler.class': `${yarn}.scheduler.fifo.FifoScheduler`,
  });
  const manager = stage.start(`${yarn}.ResourceManager`);
  await stage.shows('/yarn-leader-election/batch', [], { service: 'YARN', active: 'rm1' });
  await stage.shows('/rmstore/ZKRMStateRoot', [], { applications: '0' });
  // A graceful shutdown also removes the breadcrumb znode.
  await manager.stop(60_000);
  await stage.shows('/yarn-leader-election/batch', ['batch has no active ResourceManager']);
});
