import { runAfter } from '@/lib/client/run-after';
import type { ZooKeeperClient } from '@/lib/client/client';
import { isConnectionFault } from '@/lib/client/faults';
import type { WatchOwner } from '@/lib/client/watch-registry';
import type { Acl } from '@/lib/protocol/data';
import { isKeeperError } from '@/lib/protocol/errors';
import { failureOf } from '@/lib/protocol/multi';
import { parentPath } from '@/lib/protocol/path';
import { createFlags } from '@/lib/protocol/proto';
import { nextSequence, sequenceMax, sequenceNearEnd } from '@/lib/base/sequence-numbers';
import type { SessionGuard } from './session-guard';
import { waitFor, type WaitOptions } from './wait-for';
import type { ZnodeOptions } from './waiting';

/**
 * Queue order depends on the sequence numbers of znodes, and a parent has only 2147483647 of them. After the last one
 * there is no order, so several clients (including Curator and kazoo) would hold a lock at once. Therefore no znode
 * joins the queue when the numbers are nearly used up, and remaining holders lose their lock in time. An empty parent
 * is recreated, which resets its numbers to 0.
 */

/** No znode may join the queue from this number on. */
const joinLimit = sequenceMax - 2_000_000;
/** Holders lose their lock when the parent's counter reaches this number. */
const holdLimit = sequenceMax - 1_000_000;
/** More znodes than an ensemble can create in a millisecond. */
const createsPerMsMax = 100;
const recheckMs = 1_000;

/** The parent has used up its sequence numbers. */
export class NumbersUsedUp extends Error {
  override readonly name = 'NumbersUsedUp';

  constructor(
    readonly path: string,
    options?: ErrorOptions,
  ) {
    super(
      `${path} has used up its ${sequenceMax} sequence numbers, so new znodes can no longer be ordered. ` +
        'Use another path, or delete and recreate this znode',
      options,
    );
  }
}

/** Whether this sequence number is low enough to guarantee the order. */
export const hasOrder = (number: number): boolean => number >= 0 && number < joinLimit;

const warned = new WeakMap<ZooKeeperClient, Set<string>>();

/** Warns once per parent, while there is still time to switch to another path. */
export function noteNumber(client: ZooKeeperClient, parent: string, number: number): void {
  if (number >= 0 && number < sequenceNearEnd) return;
  const paths = warned.getOrInsertComputed(client, () => new Set());
  if (paths.has(parent)) return;
  paths.add(parent);
  client.report(
    new Error(
      `${parent} gave a sequential znode the number ${number}. The numbers end at ${sequenceMax}: use another path before that`,
    ),
  );
}

/** Marks a holder's lock as lost before the parent's sequence numbers run out. Stops when the guard ends. */
export function watchNumbers(
  client: ZooKeeperClient,
  path: string,
  number: number,
  guard: SessionGuard,
): void {
  const parent = parentPath(path);
  let cancel = (): void => undefined;
  const checkCounter = (next: number): void => {
    if (next >= holdLimit) return guard.lose(`the sequence numbers of ${parent} are nearly used up`);
    cancel = runAfter(Math.max(recheckMs, (holdLimit - next) / createsPerMsMax), () => void check());
  };
  const check = async (): Promise<void> => {
    // If the read fails, retry soon. The guard handles a lost session.
    const stat = await client.exists(parent).catch(() => undefined);
    if (guard.isOver || stat?.value === null) return;
    if (stat !== undefined) checkCounter(nextSequence(stat.value));
    else cancel = runAfter(recheckMs, () => void check());
  };
  guard.onEnd(() => cancel());
  checkCounter(number);
}

export interface RenewOptions extends WaitOptions, ZnodeOptions {
  /** Whether a child is a queued znode, which its owner will delete. */
  readonly isInLine: (name: string) => boolean;
  /** Whether to wait until the parent is empty. */
  readonly isPatient: boolean;
}

/**
 * Recreates a parent once it is empty, unless that was done after the transaction `since`. Returns false if it is not
 * empty and `isPatient` is false. Rejects with NumbersUsedUp if it will never be empty, or cannot be deleted.
 */
export async function renewNumbers(
  client: ZooKeeperClient,
  parent: string,
  since: bigint,
  options: RenewOptions,
): Promise<boolean> {
  const check = async (owner: WatchOwner): Promise<boolean | undefined> => {
    const { children, stat } = (await client.getChildren(parent, owner)).value;
    if (stat.czxid > since) return true;
    if (children.length > 0 && !children.some(options.isInLine)) throw new NumbersUsedUp(parent);
    const isNew = children.length === 0 && (await recreate(client, parent, options));
    return isNew || (options.isPatient ? undefined : false);
  };
  try {
    return await waitFor(client, parent, check, options);
  } catch (error) {
    // Another client deleted it.
    if (isKeeperError(error, 'NONODE')) return true;
    throw isKeeperError(error) ? new NumbersUsedUp(parent, { cause: error }) : error;
  }
}

/** Deletes and creates in one transaction, so the parent is never missing. Returns false if it has a new child. */
async function recreate(client: ZooKeeperClient, path: string, { parents }: ZnodeOptions): Promise<boolean> {
  const { data, stat } = (await client.getData(path)).value;
  const { acl } = (await client.getACL(path)).value;
  if (acl.some(isHidden)) throw new NumbersUsedUp(path);
  const kind = parents === 'container' ? 'container' : 'persistent';
  const op = kind === 'container' ? 'createContainer' : 'create';
  try {
    const { value } = await client.tryMulti([
      { op: 'delete', path, version: stat.version },
      { op, path, data, acl, flags: createFlags[kind] },
    ]);
    const failure = failureOf(value);
    if (failure === null) return true;
    if (failure.name === 'NOTEMPTY') return false;
    // Another client was faster.
    if (failure.name === 'BADVERSION' || failure.name === 'NONODE') return true;
    throw new NumbersUsedUp(path, { cause: new Error(failure.name) });
  } catch (error) {
    // The next sequence number shows the outcome.
    if (isConnectionFault(error, 'outcomeUnknown')) return true;
    throw error;
  }
}

/** Members reveal a password's hash only to clients with the admin permission. */
const isHidden = ({ scheme, id }: Acl): boolean => scheme === 'digest' && id.endsWith(':x');
