import { expect, test } from 'vitest';
import type { Child } from '../../support/child';
import { findingOf } from '../../support/lens-tree';
import { until } from '../../support/wait';
import { Stage, type Settings } from './stage';

const bookieFile = (stage: Stage, port: number, more: Settings = {}): Promise<string> =>
  stage.settings(`${port}.conf`, {
    metadataServiceUri: `zk+hierarchical://${stage.connect.replaceAll(',', ';')}/ledgers`,
    bookiePort: port,
    advertisedAddress: '127.0.0.1',
    allowLoopback: true,
    journalDirectories: `journal${port}`,
    ledgerDirectories: `ledgers${port}`,
    diskUsageThreshold: 0.999,
    diskUsageWarnThreshold: 0.99,
    ...more,
  });
const bookie = async (stage: Stage, port: number, more?: Settings): Promise<Child> =>
  stage.start('org.apache.bookkeeper.server.Main', '-c', await bookieFile(stage, port, more));

test('BookKeeper: reports a killed bookie, and the suggested command enables autorecovery', async () => {
  const stage = await Stage.set('bookkeeper');
  const file = await bookieFile(stage, 3180);
  const shell = (line: string): Promise<string> =>
    stage.run(
      'org.apache.bookkeeper.bookie.BookieShell',
      '-conf',
      file,
      ...line.replace('bin/bookkeeper shell ', '').split(' '),
    );
  await shell('initnewcluster');
  await bookie(stage, 3181, { autoRecoveryDaemonEnabled: true });
  const second = await bookie(stage, 3182);
  await stage.shows('/ledgers', [], { bookies: '2 of 2' });
  stage.record('healthy');
  await stage.run(await stage.compile('LedgerWriter'), stage.connect);

  await shell('autorecovery -disable');
  await second.kill();
  const lost = 'Bookie 127.0.0.1:3182 is not registered';
  const seen = await stage.shows('/ledgers', [lost, expect.stringMatching(/^Autorecovery is disabled/)]);
  await shell(findingOf(seen, 'autorecovery')!.command!.line);
  await stage.shows('/ledgers', [lost, '1 ledger has too few copies, because of 127.0.0.1:3182']);
  stage.record('broken');
});

test('Pulsar: shows the size of stored messages, and reports that the only broker was killed', async () => {
  const stage = await Stage.set('pulsar');
  const store = `zk:${stage.connect}`;
  const web = 'http://127.0.0.1:8080';
  await stage.run(
    'org.apache.pulsar.PulsarClusterMetadataSetup',
    '-c',
    'eu',
    '-md',
    store,
    '-cms',
    store,
    '-uw',
    web,
  );
  await bookie(stage, 3181);
  const file = await stage.settings('broker.conf', {
    clusterName: 'eu',
    metadataStoreUrl: store,
    advertisedAddress: '127.0.0.1',
    webServicePort: 8080,
    brokerServicePort: 6650,
    managedLedgerDefaultEnsembleSize: 1,
    managedLedgerDefaultWriteQuorum: 1,
    managedLedgerDefaultAckQuorum: 1,
    topicLevelPoliciesEnabled: false,
    loadBalancerOverrideBrokerNicSpeedGbps: 1,
  });
  const broker = stage.start('org.apache.pulsar.PulsarBrokerStarter', '-c', file);
  await stage.shows('/', [], { brokers: '1', leader: '127.0.0.1:8080' });
  await until(
    'the broker answers',
    async () => (await fetch(`${web}/admin/v2/brokers/ready`)).ok || undefined,
  );
  await stage.run(await stage.compile('PulsarProducer'));
  // The size of a ledger is written to ZooKeeper only when the ledger is closed.
  await fetch(`${web}/admin/v2/persistent/public/default/orders/unload`, { method: 'PUT' });
  await fetch(`${web}/admin/v2/persistent/public/default/orders/stats`);
  const { tables } = await stage.shows('/', [], { topics: '1' });
  stage.record('healthy');
  expect
    .soft(tables[0]!.rows[0]!.slice(0, 2))
    .toMatchObject([{ text: 'public/default' }, { text: '100 KiB' }]);
  await broker.kill();
  await stage.shows('/', ['No Pulsar broker is running']);
  stage.record('broken');
});
