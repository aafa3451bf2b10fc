import { setTimeout as pause } from 'node:timers/promises';
import type { ZooKeeperClient } from '@/lib/client';
import { OrderedIds } from '@/lib/recipes';

/** Several programs number their orders, and no number may be given twice. Each order takes the next one from ZooKeeper. */
export async function customer(
  client: ZooKeeperClient,
  _name: string,
  say: (doing: 'orders', number: string) => void,
): Promise<never> {
  const numbers = new OrderedIds(client, '/order-numbers');
  for (;;) {
    say('orders', String(await numbers.take()));
    await pause(1_000);
  }
}
