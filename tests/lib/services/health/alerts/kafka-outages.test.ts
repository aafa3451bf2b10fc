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

test('a follower is not resolved when its leader fails, also after a restart', longTest, async () => {
  const orders = topicOf('orders', { partitions: [[2, 1]], states: { 0: { leader: 2, isr: [2] } } });
  const setState = (leader: number, isr: number[]) =>
    scene.client.setData(
      '/brokers/topics/orders/partitions/0/state',
      Buffer.from(JSON.stringify({ leader, isr })),
      -1,
    );
  const notices = async (): Promise<string[]> =>
    (await scene.rounds(120, 'kafka')).map(({ status, target }) => `${status} ${target}`).sort();
  await plant(scene.client, kafkaOf([1, 2], [orders]));
  await scene.start();
  expect(await notices()).toEqual(['firing broker 1']);
  await setState(-1, [2]);
  expect(await notices()).toEqual(['firing topic orders']);
  await scene.restart();
  expect(await notices()).toEqual([]);
  expect((await scene.page()).problems.find(({ target }) => target === 'broker 1')).toMatchObject({
    unchecked: { why: { en: 'a partition has no leader' } },
  });
  await setState(2, [2, 1]);
  expect(await notices()).toEqual(['resolved broker 1', 'resolved topic orders']);
});
