import { groupBy } from '@/lib/base/group-by';
import type { ZooKeeperClient } from '@/lib/client/client';
import { openAcl, permissions, type Acl } from '@/lib/protocol/data';
import { failureOf, type MultiOp } from '@/lib/protocol/multi';
import { ancestorPaths } from '@/lib/protocol/path';
import { createFlags } from '@/lib/protocol/proto';
import { digestId } from '@/lib/services/core/acls/digest';
import { znode, type CompanyZnode } from '../support/company-data';
import { apacheVersion } from '../support/member';
import { stagingUser, type Clients } from './clients';
import { productionZnodes, stagingZnodes, type Model } from './model';
import { jobWorkers, stagingHost } from './sizes';

/** Writes the model's znodes in transactions. */

/** Well below the stock jute.maxbuffer, which also limits the larger record in the members' logs. */
const transactionBytes = 200_000;
const operationBytes = 100;
/** The number of hosts that register at the same time. */
const together = 8;

/** Curator creates the znode of a service as a container, if the members have containers. */
export const isServicePath = (path: string): boolean => /^(?:\/staging)?\/services\/[^/]+$/.test(path);

export function creationOf({ path, value, owner }: CompanyZnode, acl: readonly Acl[] = openAcl): MultiOp {
  const fields = { path, data: value === null ? null : Buffer.from(value), acl };
  if (isServicePath(path) && !apacheVersion().startsWith('3.4'))
    return { op: 'createContainer', ...fields, flags: createFlags.container };
  return {
    op: 'create',
    ...fields,
    flags: owner === undefined ? createFlags.persistent : createFlags.ephemeral,
  };
}

/** Sends the operations in their order, in as few transactions as fit. */
export async function commit(client: ZooKeeperClient, operations: readonly MultiOp[]): Promise<void> {
  const batches: MultiOp[][] = [];
  let bytes = Infinity;
  for (const operation of operations) {
    if (bytes > transactionBytes) {
      batches.push([]);
      bytes = 0;
    }
    batches.at(-1)!.push(operation);
    bytes +=
      operationBytes + operation.path.length + ('data' in operation ? (operation.data?.length ?? 0) : 0);
  }
  for (const batch of batches) {
    const failure = failureOf((await client.multi(batch)).value);
    if (failure !== null) throw new Error(`Writing ${batch[failure.index]!.path} failed: ${failure.name}`);
  }
}

/** Returns each persistent znode once, after its parent. */
function persistentsOf(znodes: readonly CompanyZnode[]): CompanyZnode[] {
  const found = new Map<string, CompanyZnode>();
  for (const one of znodes) {
    for (const path of ancestorPaths(one.path).slice(1)) if (!found.has(path)) found.set(path, znode(path));
    if (one.owner === undefined) found.set(one.path, one);
  }
  return [...found.values()];
}

async function write(clients: Clients, writer: string, znodes: readonly CompanyZnode[], acl: readonly Acl[]) {
  const create = (host: string, own: readonly CompanyZnode[]): Promise<void> =>
    commit(
      clients.of(host),
      own.map((one) => creationOf(one, acl)),
    );
  await create(writer, persistentsOf(znodes));
  const ephemerals = znodes.filter(({ owner }) => owner !== undefined);
  const waiting = groupBy(ephemerals, ({ owner }) => owner!).entries();
  const register = async (): Promise<void> => {
    for (const [host, own] of waiting) await create(host, own);
  };
  await Promise.all(Array.from({ length: together }, register));
}

export async function fill(clients: Clients, model: Model): Promise<void> {
  const id = digestId(stagingUser.name, stagingUser.password);
  await write(clients, jobWorkers[0], productionZnodes(model), openAcl);
  await write(clients, stagingHost, stagingZnodes(model), [{ perms: permissions.ALL, scheme: 'digest', id }]);
}
