import { JuteError } from '@/lib/jute/error';
import { JuteReader } from '@/lib/jute/reader';
import type { RequestedAcl } from '@/lib/protocol/data';
import { errorCodes } from '@/lib/protocol/errors';
import { readMultiRequest, type MultiOp } from '@/lib/protocol/multi';
import { ops, type CreateCode, type WriteCode } from '@/lib/protocol/ops';
import { createFlags, createRequest } from '@/lib/protocol/proto';
import { isTtlMs, type ExtendedTypes } from '@/lib/protocol/owners';

export function isEphemeralKind(flags: number): boolean {
  return flags === createFlags.ephemeral || flags === createFlags.ephemeralSequential;
}

/** Whether each create operation can create an ephemeral znode. */
const canBeEphemeral: Readonly<Record<CreateCode, boolean>> = {
  [ops.create.code]: true,
  [ops.create2.code]: true,
  [ops.createContainer.code]: false,
  [ops.createTTL.code]: false,
};

/** Whether a request creates an ephemeral znode (Apache's checkUpgradeSession). False if it cannot be decoded. */
export function makesEphemeral(type: number, body: JuteReader): boolean {
  if (type !== ops.multi.code && canBeEphemeral[type as CreateCode] !== true) return false;
  try {
    if (type !== ops.multi.code) return isEphemeralKind(createRequest.read(body).flags);
    return readMultiRequest(body).some(
      (operation) =>
        'flags' in operation && canBeEphemeral[ops[operation.op].code] && isEphemeralKind(operation.flags),
    );
  } catch (error) {
    if (!(error instanceof JuteError)) throw error;
    return false;
  }
}

export function isSequential(flags: number): boolean {
  return (
    flags === createFlags.persistentSequential ||
    flags === createFlags.ephemeralSequential ||
    flags === createFlags.persistentSequentialWithTtl
  );
}

export function isTtl(flags: number): boolean {
  return flags === createFlags.persistentWithTtl || flags === createFlags.persistentSequentialWithTtl;
}

export interface CreateFields {
  /** A null path is an error, but invalid flags are reported first. */
  readonly path: string | null;
  readonly data: Buffer | null;
  readonly acl: readonly RequestedAcl[];
  readonly flags: number;
  /** In ms. Used only with the TTL flags. */
  readonly ttl?: bigint;
}

/** Returns the error code for invalid flags or TTL, or 0. TTL nodes need extendedTypesEnabled on every server. */
export function createModeError(flags: number, ttl: bigint, types: ExtendedTypes): number {
  if (flags < 0 || flags > createFlags.persistentSequentialWithTtl) return errorCodes.BADARGUMENTS;
  if (!isTtl(flags)) return 0;
  if (types === 'off') return errorCodes.UNIMPLEMENTED;
  return isTtlMs(ttl) ? 0 : errorCodes.BADARGUMENTS;
}

/** Whether a create in a multi has unknown flags, or TTL flags without a TTL. Apache cannot decode such a request. */
export function isMalformed(operation: MultiOp): boolean {
  if (!('flags' in operation) || operation.op === 'createTTL') return false;
  return operation.flags < 0 || operation.flags > createFlags.container;
}

/** The MultiHeader of a create2: its type, not done, error −1. */
const create2Header = Buffer.from([0, 0, 0, ops.create2.code, 0, 0xff, 0xff, 0xff, 0xff]);

/**
 * Returns the indexes of a multi's create2 operations, whose results include a Stat (since 3.8.2), or null if there are
 * none. The log does not record this (see `partType`).
 */
export function partsWithStat(body: Buffer): ReadonlySet<number> | null {
  if (!body.includes(create2Header)) return null;
  try {
    const operations = readMultiRequest(new JuteReader(body));
    return new Set(operations.flatMap(({ op }, index) => (op === 'create2' ? [index] : [])));
  } catch (error) {
    if (!(error instanceof JuteError)) throw error;
    return null;
  }
}

/**
 * Returns the txn type of an operation in a multi. Flag 4 turns any create into a container. A create2 is logged as a
 * create, because servers before 3.8.2 cannot read a create2 in a multi, from a log or from a leader.
 */
export function partType(operation: MultiOp): WriteCode {
  if (!('flags' in operation)) return ops[operation.op].code;
  if (isTtl(operation.flags)) return ops.createTTL.code;
  const isContainer = operation.op === 'createContainer' || operation.flags === createFlags.container;
  return isContainer ? ops.createContainer.code : ops.create.code;
}

/** Java's %010d: at least ten characters, including the sign. */
export function sequenceSuffix(count: number): string {
  return count < 0 ? `-${String(-count).padStart(9, '0')}` : String(count).padStart(10, '0');
}
