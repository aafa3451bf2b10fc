import { setTimeout as pause } from 'node:timers/promises';
import type { ZooKeeperClient } from '@/lib/client';
import { OrderedIds } from '@/lib/recipes';

/** Unique ids: several programs number their orders. Each takes the next number from ZooKeeper, so none is used twice. */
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
