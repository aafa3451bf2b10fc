import { test } from 'vitest';
import { Stage } from './stage';

const root = '/hbase';

// HBase 2.6 stores its switches in the master's own region.
test.each([
  ['hbase-2.5', ['The balancer is disabled', 'Region splitting is disabled']],
  ['hbase', []],
])('%s: reports features left disabled after maintenance, and killed servers', async (release, switches) => {
  const stage = await Stage.set('hbase', release);
  await stage.settings('hbase-site.xml', {
    'hbase.cluster.distributed': true,
    'hbase.rootdir': `file://${stage.dir}/data`,
    'hbase.zookeeper.quorum': stage.connect,
    'hbase.unsafe.stream.capability.enforce': false,
    'hbase.wal.provider': 'filesystem',
    'hbase.master.hostname': 'localhost',
    'hbase.unsafe.regionserver.hostname': 'localhost',
    'hbase.master.info.port': -1,
    'hbase.regionserver.info.port': -1,
  });
  const master = stage.start('org.apache.hadoop.hbase.master.HMaster', 'start');
  const server = stage.start('org.apache.hadoop.hbase.regionserver.HRegionServer', 'start');
  await stage.shows(root, [], { master: 'localhost:16000', servers: '1', meta: 'localhost:16020' });
  if (switches.length > 0) stage.record('healthy');

  await stage.run(await stage.compile('HBaseMaintenance'), `${stage.connect.split(',')[0]}:/other`);
  const forgotten = ['Replication to the peer dr is disabled, and 1 log is pending', ...switches];
  await stage.shows(root, forgotten);
  await master.kill();
  await stage.shows(root, ['HBase has no active master', ...forgotten]);
  if (switches.length > 0) stage.record('broken');
  await server.kill();
  await stage.shows(root, [
    'HBase has no active master',
    'No region server is running',
    'The region hbase:meta is on localhost:16020, which is down, so clients cannot find any table',
    'No server took over the replication queue of localhost, which is down. 1 log is pending',
    ...forgotten,
  ]);
});
