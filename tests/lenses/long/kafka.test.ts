import { expect, test } from 'vitest';
import type { Child } from '../../support/child';
import { findingOf } from '../../support/lens-tree';
import { printed, Stage, type Settings } from './stage';

const root = '/kafka';
const tools: Readonly<Record<string, string>> = {
  'kafka-topics.sh': 'TopicCommand',
  'kafka-leader-election.sh': 'LeaderElectionCommand',
};

function run(stage: Stage, command: string): Promise<string> {
  const [script = '', ...args] = command.split(' ');
  return stage.run(`org.apache.kafka.tools.${tools[script]}`, ...args);
}

async function broker(stage: Stage, id: number, more: Settings = {}): Promise<Child> {
  const file = await stage.settings(`broker${id}.properties`, {
    'broker.id': id,
    listeners: `PLAINTEXT://127.0.0.${id}:9092`,
    'log.dirs': `broker${id}`,
    'log.cleaner.enable': false,
    'zookeeper.connect': `${stage.connect}${root}`,
    ...more,
  });
  return stage.start('kafka.Kafka', file);
}

const topics = 'kafka-topics.sh --bootstrap-server 127.0.0.1:9092';

test('reports a leaderless partition, and the suggested command elects a new leader', async () => {
  const stage = await Stage.set('kafka');
  const first = await broker(stage, 1);
  const second = await broker(stage, 2);
  await stage.shows(root, [], { brokers: '2 of 2' });
  await run(
    stage,
    `${topics} --create --topic orders --replica-assignment 1:2 --config min.insync.replicas=2`,
  );
  await stage.shows(root, [], { partitions: '1' });
  stage.record('healthy');

  const missing = (id: number): string => `Broker ${id} is down. 1 partition lacks a replica`;
  const behind =
    'Topic orders rejects writes with acks=all. 1 partition has fewer replicas in sync than min.insync.replicas';
  await second.kill();
  const weak = await stage.shows(root, [behind, missing(2)], { controller: '1' });
  expect(await run(stage, findingOf(weak, 'belowMinimum orders')!.command!.line)).toContain('Topic: orders');

  // Without a controller, the state still names the dead broker as leader.
  const offline = 'Topic orders is down. No partition has a leader';
  await first.kill();
  await stage.shows(root, ['Kafka has no controller', offline, missing(1), missing(2)]);
  await printed(await broker(stage, 2), 'Ready to serve as the new controller');
  const broken = await stage.shows(root, [offline, missing(1)], { controller: '2' });
  stage.record('broken');
  await run(stage, findingOf(broken, 'offline orders')!.command!.line);
  await stage.shows(root, [behind, missing(1)]);

  await run(stage, 'kafka-topics.sh --bootstrap-server 127.0.0.2:9092 --delete --topic orders');
  await stage.shows(root, ['Topics are pending deletion: orders']);
});

test('reports the progress of a KRaft migration until the last broker leaves ZooKeeper, and outages after a rollback', async () => {
  const stage = await Stage.set('kafka');
  const moving = {
    'zookeeper.metadata.migration.enable': true,
    'controller.quorum.voters': '3000@127.0.0.1:9093',
    'controller.listener.names': 'CONTROLLER',
    'listener.security.protocol.map': 'PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT',
    'inter.broker.listener.name': 'PLAINTEXT',
  };
  const old = await broker(stage, 1);
  await run(stage, `${topics} --create --topic orders`);
  await old.stop();
  const { data } = (await stage.client.getData(`${root}/cluster/id`)).value;
  const { id } = JSON.parse(Buffer.from(data!).toString()) as { id: string };
  const file = await stage.settings('controller.properties', {
    ...moving,
    'process.roles': 'controller',
    'node.id': 3000,
    listeners: 'CONTROLLER://127.0.0.1:9093',
    'log.dirs': 'controller',
    'zookeeper.connect': `${stage.connect}${root}`,
  });
  await stage.run('kafka.tools.StorageTool', 'format', `--cluster-id=${id}`, '-c', file);
  const controller = stage.start('kafka.Kafka', file);
  const last = await broker(stage, 1, moving);
  const note = 'This Kafka cluster is migrating to KRaft: controller 3000 is active';
  await stage.shows(root, [note], { migration: 'metadata copied; 1 broker still uses ZooKeeper' });
  await last.stop();
  await stage.shows(root, [note], { migration: 'metadata copied; no broker uses ZooKeeper' });

  // The steps of Kafka 3.6 to 3.8.0 leave `migration`.
  await controller.kill();
  await stage.client.delete(`${root}/controller`, -1);
  const back = await broker(stage, 1);
  await stage.shows(root, [], { controller: '1', brokers: '1 of 1' });
  await back.kill();
  await stage.shows(root, [
    'Kafka has no controller',
    'Topic orders is down. No partition has a leader',
    'Broker 1 is down. 1 partition lacks a replica',
  ]);
});
