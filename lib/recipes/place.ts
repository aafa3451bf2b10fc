import type { ZooKeeperClient } from '@/lib/client/client';
import { leavingOnce, untilGoneOrLost } from './leaving';
import { hasOrder, NumbersUsedUp, renewNumbers, type RenewOptions } from './numbers';
import { counterOf, createInOrder, type SequenceOptions, type SequentialNode } from './sequence';
import { SessionGuard } from './session-guard';
import { untilAttached } from './wait-for';
import { ensureEphemeralGone } from './waiting';

/** An ephemeral sequential znode that represents a waiter or a holder. */
export interface Place extends SequentialNode {
  readonly guard: SessionGuard;
  /** Deletes the znode, also if the guard reported a loss but the session survived. */
  leave(): Promise<void>;
}

/** Creates a place in the current session. Rejects with NumbersUsedUp if the parent's sequence numbers run out. */
export async function makePlace(
  client: ZooKeeperClient,
  parent: string,
  kind: string,
  data: Uint8Array | null,
  options: SequenceOptions = {},
): Promise<Place> {
  const place = await createPlace(client, parent, kind, data, options);
  if (isNumbered(place)) return place;
  await place.leave();
  throw new NumbersUsedUp(parent);
}

/**
 * Like `makePlace`, but if the numbers run out, recreates the parent when the queue is empty. Returns null if the queue
 * is not empty and `isPatient` is false.
 */
export async function makePlaceInLine(
  client: ZooKeeperClient,
  parent: string,
  kind: string,
  data: Uint8Array | null,
  options: SequenceOptions & RenewOptions,
): Promise<Place | null> {
  for (;;) {
    const place = await createPlace(client, parent, kind, data, options);
    if (isNumbered(place)) return place;
    await place.leave();
    if (!(await renewNumbers(client, parent, place.czxid, options))) return null;
  }
}

const isNumbered = ({ name }: Place): boolean => hasOrder(counterOf(name));

/** After a lost reply, the znode may belong to an earlier session. It is then deleted, and a new one is created. */
async function createPlace(
  client: ZooKeeperClient,
  parent: string,
  kind: string,
  data: Uint8Array | null,
  options: SequenceOptions,
): Promise<Place> {
  for (;;) {
    await untilAttached(client, options);
    const guard = new SessionGuard(client);
    try {
      const node = await createInOrder(client, parent, kind, data, 'ephemeralSequential', options);
      const place: Place = { ...node, guard, leave: leavingOnce(() => leave(client, node, guard)) };
      if (isOwn(place)) return place;
      guard.end();
      ensureEphemeralGone(client, node.path).catch(client.report);
    } catch (error) {
      guard.end();
      throw error;
    }
  }
}

/** Whether the znode belongs to the guarded session, and that session is not lost. */
export const isOwn = ({ owner, guard }: Place): boolean => owner === guard.sessionId && !guard.lost.aborted;

/** Resolves when the znode is deleted, or when its session may have expired, which deletes it too. */
function leave(client: ZooKeeperClient, node: SequentialNode, guard: SessionGuard): Promise<void> {
  // Do not report a loss after leaving.
  guard.end();
  return untilGoneOrLost(client, ensureEphemeralGone(client, node.path));
}
