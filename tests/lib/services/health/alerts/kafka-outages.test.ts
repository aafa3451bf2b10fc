import { expect, test } from 'vitest';
import { kafkaOf, topicOf } from '../../../../support/lens-trees/kafka';
import { plant } from '../../../../support/plant';
import { longTest } from '../../../../support/wait';
import { alertScene } from './unchecked-scene';

const scene = alertScene();

const setLeader = (topic: string, leader: number) =>
  scene.client.setData(
    `/brokers/topics/${topic}/partitions/0/state`,
    Buffer.from(JSON.stringify({ leader, isr: [1] })),
    -1,
  );

test('each further broker and topic that fails gets an alert, and its own end', longTest, async () => {
  const topics = ['orders', 'payments'].map((name) => topicOf(name, { partitions: [[1]] }));
  await plant(scene.client, kafkaOf([1, 2], [...topics, topicOf('logs', { partitions: [[1, 2, 3]] })]));
  await scene.start();
  expect(await scene.next('kafka')).toMatchObject({ status: 'firing', target: 'broker 3' });
  await scene.client.delete('/brokers/ids/2', -1);
  expect(await scene.next('kafka', 90)).toMatchObject({ status: 'firing', target: 'broker 2' });
  for (const topic of ['orders', 'payments']) {
    await setLeader(topic, -1);
    expect(await scene.next('kafka', 90)).toMatchObject({ status: 'firing', target: `topic ${topic}` });
  }
  await setLeader('orders', 1);
  expect(await scene.next('kafka')).toMatchObject({ status: 'resolved', target: 'topic orders' });
});
