import { expect, test } from 'vitest';
import { clusterLenses } from '@/lib/services/health/lenses/rounds';
import { liveHub } from '@/lib/services/tree/live/feeds';
import { cluster } from '../../../support/console-host';
import { factsOf } from '../../../support/lens-tree';
import { kafkaOf, topicOf } from '../../../support/lens-trees/kafka';
import { plant } from '../../../support/plant';
import { recordedConsole } from '../../../support/recorded-console';
import { longTest } from '../../../support/wait';

const recorded = recordedConsole('zoodeck');

test('with a recorder, a round reads only what changed, also when a session ends', longTest, async () => {
  const { ensemble, client } = recorded;
  const broker = ensemble.client();
  await plant(
    client,
    kafkaOf([1], [topicOf('orders', { partitions: Array.from({ length: 200 }, () => [1, 2]) })]),
  );
  await plant(broker, kafkaOf([1, 2], []));
  await recorded.untilCaughtUp();
  const lenses = clusterLenses(
    cluster(
      'zoodeck',
      ensemble.members.map(({ port }) => port),
    ),
  );
  await lenses.ready(60_000);
  const first = lenses.requests;
  expect(first).toBeGreaterThan(200);
  await broker.close();
  await expect.poll(() => factsOf(lenses.list()[0]!.report!)['brokers']).toBe('1 of 2');
  expect(lenses.requests - first).toBeLessThan(20);
});

test('a followed subtree still reports its changes while the recorder replaces its watch', async () => {
  const { ensemble, client } = recorded;
  const hub = liveHub(
    cluster(
      'zoodeck',
      ensemble.members.map(({ port }) => port),
    ),
  );
  await recorded.untilCaughtUp();
  const changed: (string | null)[] = [];
  await hub.follow('/followed', (path) => changed.push(path));
  await expect.poll(() => hub.isRecorded).toBe(true);
  await plant(client, { '/followed/a': 'x' });
  await expect.poll(() => changed).toContain('/followed/a');
});
