import { expect, test } from 'vitest';
import { Stage } from './stage';

test('shows processor state as plain text, and reports that the only node was killed', async () => {
  const stage = await Stage.set('nifi');
  const node = stage.start(await stage.compile('NiFiNode'), stage.connect);
  const { tables } = await stage.shows('/nifi', [], { coordinator: 'nifi1:11443', primary: 'nifi1:11443' });
  expect(tables[0]!.rows[0]![1]!.text).toBe('id.0 = 订单.csv; listing.timestamp = 1768470000000');
  stage.record('healthy');
  await node.kill();
  // The server deletes the election znodes because they are containers.
  await expect.poll(async () => (await stage.client.exists('/nifi/leaders')).value).toBeNull();
  await stage.shows('/nifi', [
    'No NiFi node is taking part in the election of the Cluster Coordinator here',
    'No NiFi node is taking part in the election of the Primary Node here',
  ]);
  stage.record('broken');
});
