import { randomUUID } from 'node:crypto';
import type { ZooKeeperClient } from '@/lib/client/client';
import { isConnectionFault, isPassing } from '@/lib/client/faults';
import { openAcl } from '@/lib/protocol/data';
import { isKeeperError } from '@/lib/protocol/errors';
import { joinPath, nodeName } from '@/lib/protocol/path';
import type { CreateMode } from '@/lib/protocol/proto';
import { noteNumber } from './numbers';
import {
  isAborted,
  readWhenPossible,
  reasonOf,
  throwIfAborted,
  untilWorthRepeating,
  type WaitOptions,
} from './wait-for';
import { ensureGone, ensurePath, type ZnodeOptions } from './waiting';

/** Creates sequential znodes exactly once, even if a reply is lost. */

const counterDigits = 10;

/** Returns the sequence number at the end of a name, or NaN. It is a signed 32-bit number, so it can be negative. */
export function counterOf(name: string): number {
  const digits = /[-_](\d{10}|-\d{9,10})$/.exec(name)?.[1];
  return digits === undefined ? Number.NaN : Number(digits);
}

/**
 * Negative if `a` was created before `b`. Once the counter overflows or repeats, the result only shows that such a
 * znode comes after the regular ones (numbers.ts).
 */
export const compareCounters = (a: string, b: string): number => (counterOf(a) - counterOf(b)) | 0;

/** Sorts sequential znodes by creation order, and omits other names. */
export function inOrder(names: readonly string[]): string[] {
  return names
    .filter((name) => !Number.isNaN(counterOf(name)))
    .sort((a, b) => compareCounters(a, b) || (a < b ? -1 : 1));
}

export interface SequentialNode {
  readonly path: string;
  readonly name: string;
  /** The transaction that created it. It is greater than that of every earlier znode, so it serves as a fencing token. */
  readonly czxid: bigint;
  /** The owning session, or 0 for a persistent znode. */
  readonly owner: bigint;
}

export interface SequenceOptions extends ZnodeOptions, WaitOptions {
  /** Builds the part of the name before the sequence number. The token is unique per znode. */
  readonly prefixOf?: (token: string, kind: string) => string;
}

/**
 * Creates `parent/TOKEN-kind-0000000042`. If the reply is lost, the znode is found by its token, so that no orphan
 * blocks other clients. If the caller cancels before the outcome is known, the znode is deleted as soon as there is a
 * connection.
 */
export async function createInOrder(
  client: ZooKeeperClient,
  parent: string,
  kind: string,
  data: Uint8Array | null,
  mode: CreateMode & ('ephemeralSequential' | 'persistentSequential'),
  options: SequenceOptions = {},
): Promise<SequentialNode> {
  const { acl = openAcl, signal, prefixOf = (token) => `${token}-${kind}-` } = options;
  const prefix = prefixOf(randomUUID(), kind);
  for (let misses = 0; ;) {
    throwIfAborted(signal);
    const creating = client.create(joinPath(parent, prefix), data, acl, mode);
    try {
      const { path, stat } = (await unlessAborted(creating, signal)).value;
      noteNumber(client, parent, counterOf(path));
      return { path, name: nodeName(path), czxid: stat.czxid, owner: stat.ephemeralOwner };
    } catch (error) {
      if (isAborted(signal)) {
        removeLater(client, parent, prefix, creating);
        throwIfAborted(signal);
      }
      if (isKeeperError(error, 'NONODE')) {
        // Wait before retrying, to avoid a busy loop if another client keeps deleting the parent.
        if (++misses > 1) await untilWorthRepeating(client, options);
        await ensurePath(client, parent, options);
      } else if (isConnectionFault(error, 'outcomeUnknown')) {
        const found = await findOrRemove(client, parent, prefix, options);
        if (found !== null) return found;
      } else if (isPassing(error)) await untilWorthRepeating(client, options);
      else throw error;
    }
  }
}

/** Settles like the promise, unless the signal is aborted first. */
function unlessAborted<Value>(promise: Promise<Value>, signal: AbortSignal | undefined): Promise<Value> {
  if (signal === undefined) return promise;
  return new Promise((resolve, reject) => {
    const aborted = (): void => reject(reasonOf(signal));
    signal.addEventListener('abort', aborted);
    promise.then(resolve, reject).finally(() => signal.removeEventListener('abort', aborted));
  });
}

async function findOrRemove(
  client: ZooKeeperClient,
  parent: string,
  prefix: string,
  options: WaitOptions,
): Promise<SequentialNode | null> {
  try {
    return await find(client, parent, prefix, options);
  } catch (error) {
    removeLater(client, parent, prefix);
    throw error;
  }
}

async function find(
  client: ZooKeeperClient,
  parent: string,
  prefix: string,
  options: WaitOptions = {},
): Promise<SequentialNode | null> {
  const { value } = await readWhenPossible(
    client,
    async () => {
      // The write may not have reached this member yet.
      await client.sync(parent);
      return client.getChildren(parent);
    },
    options,
  );
  const name = value.children.find(
    (child) => child.startsWith(prefix) && child.length >= prefix.length + counterDigits,
  );
  if (name === undefined) return null;
  const path = joinPath(parent, name);
  const stat = (await readWhenPossible(client, () => client.exists(path), options)).value;
  return stat === null ? null : { path, name, czxid: stat.czxid, owner: stat.ephemeralOwner };
}

/** Deletes the znode in the background. Closing the client also deletes its ephemeral znodes. */
function removeLater(
  client: ZooKeeperClient,
  parent: string,
  prefix: string,
  creating: Promise<unknown> = Promise.resolve(),
): void {
  const remove = async (): Promise<void> => {
    await creating.catch(() => undefined);
    const found = await find(client, parent, prefix);
    if (found !== null) await ensureGone(client, found.path);
  };
  remove().catch((error: unknown) => {
    if (!isConnectionFault(error, 'closed') && !isKeeperError(error, 'NONODE')) client.report(error);
  });
}
