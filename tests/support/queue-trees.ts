import { expect } from 'vitest';
import type { ZooKeeperClient } from '@/lib/client/client';
import { openAcl, type Acl } from '@/lib/protocol/data';
import type { MultiOp } from '@/lib/protocol/multi';
import { createFlags } from '@/lib/protocol/proto';
import type { Random } from '../sim/random';

/** Trees with partly consumed queues and restrictive ACLs. The client must be the superuser. */

export const worldAcl = (perms: number): Acl[] => [{ scheme: 'world', id: 'anyone', perms }];

/** Creates a queue through which `made` items have passed, and of which the last `left` remain. */
export async function makeQueue(
  client: ZooKeeperClient,
  path: string,
  made: number,
  left: number,
): Promise<void> {
  await client.create(path, null, openAcl, 'persistent');
  for (let from = 0; from < made; from += 2_000) {
    const numbers = Array.from({ length: Math.min(2_000, made - from) }, (_, at) => from + at);
    await client.multi(
      numbers.flatMap((number): MultiOp[] => [
        {
          op: 'create',
          path: `${path}/n-`,
          data: null,
          acl: openAcl,
          flags: createFlags.persistentSequential,
        },
        ...(number < made - left
          ? [{ op: 'delete', path: itemPath(path, number), version: -1 } as const]
          : []),
      ]),
    );
  }
}

export const itemPath = (queue: string, number: number): string =>
  `${queue}/n-${String(number).padStart(10, '0')}`;

/** Adds an item, and returns its number. */
export async function nextNumber(client: ZooKeeperClient, queue: string): Promise<number> {
  return Number(
    (await client.create(`${queue}/n-`, null, openAcl, 'persistentSequential')).value.path.slice(-10),
  );
}

interface PlantedZnode {
  readonly acl: readonly Acl[];
  readonly children: readonly string[];
  /** How many children were ever created. */
  readonly counter: number;
}

/** Returns the znodes by relative path. Every ACL grants the permissions in `granted` to anyone. */
export async function plantQueues(
  client: ZooKeeperClient,
  root: string,
  random: Random,
  granted: number,
): Promise<Map<string, PlantedZnode>> {
  const planted = new Map<string, PlantedZnode>();
  const plant = async (path: string, depth: number): Promise<void> => {
    const children: string[] = [];
    const counter = depth === 2 ? random.int(0, 1) : random.int(2, 6);
    const isQueue = random.chance(0.7);
    for (let at = 0; at < counter; at += 1) {
      const mode = isQueue && random.chance(0.9) ? 'persistentSequential' : 'persistent';
      const name = mode === 'persistent' ? `c${at}` : 'n-';
      const { value } = await client.create(`${root}${path}/${name}`, Buffer.from(name), openAcl, mode);
      if (depth === 2 || (random.chance(0.6) && at < counter - 1 + depth))
        await client.delete(value.path, -1);
      else children.push(value.path.slice(value.path.lastIndexOf('/') + 1));
    }
    for (const child of children) await plant(`${path}/${child}`, depth + 1);
    const others: Acl[] = [{ scheme: 'ip', id: '192.0.2.0/24', perms: 31 }];
    const perms = random.int(0, 31) | granted;
    const acl = random.chance(0.2) ? openAcl : [...(perms === 0 ? [] : worldAcl(perms)), ...others];
    await client.setACL(`${root}${path}`, acl, -1);
    planted.set(path, { acl, children: children.sort(), counter });
  };
  await client.create(root, null, openAcl, 'persistent');
  await plant('', 0);
  return planted;
}

/** Checks names and ACLs, and that each znode gives out the same next number as the original would have. */
export async function expectQueuesContinue(
  client: ZooKeeperClient,
  root: string,
  planted: ReadonlyMap<string, PlantedZnode>,
): Promise<void> {
  const found = await Promise.all(
    [...planted.keys()].map(async (path) => ({
      path,
      acl: (await client.getACL(root + path)).value.acl,
      children: (await client.getChildren(root + path)).value.children.sort(),
      counter: await nextNumber(client, root + path),
    })),
  );
  expect(found).toEqual([...planted].map(([path, znode]) => ({ path, ...znode })));
}
