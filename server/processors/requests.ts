import { JuteError } from '@/lib/jute/error';
import type { JuteReader } from '@/lib/jute/reader';
import { readRequestedAcl, type Id } from '@/lib/protocol/data';
import { reconfigRequest } from '@/lib/protocol/proto';
import type { Session } from '@/server/session/session-tracker';

import type { CreateFields } from './create-kinds';

/** The details of a request that the audit log needs, kept until the result is known. */
export interface AuditDetails {
  readonly operation: string;
  /** Null if the request has no path or cannot be decoded. */
  readonly path: string | null;
  /** The znode type of a create. */
  readonly kind: string | null;
  readonly acl: string | null;
  /** The znode type for each operation of a multi. Null for operations other than creates. */
  readonly kinds: readonly (string | null)[];
  readonly ids: readonly Id[];
}

/** A write as input to prep. `body` is null when the server itself expires a session. */
export interface WriteRequest {
  readonly type: number;
  readonly xid: number;
  readonly sessionId: bigint;
  /** Null for a session that is being created, and for the server's own requests. */
  readonly session: Session | null;
  /** The error code that rejects the request because of its session (such as SESSIONMOVED), or 0. */
  readonly fault: number;
  /** Like `fault`, but only for ephemeral znodes, which a local session cannot own. */
  readonly ephemeralFault: number;
  readonly authInfo: readonly Id[];
  readonly body: JuteReader | null;
  /** The details for the audit log. Null or absent if the write is not audited. */
  readonly asked?: AuditDetails | null;
  /** See `partsWithStat`. */
  readonly withStat?: ReadonlySet<number> | null;
}

export const noSessionErrors = { fault: 0, ephemeralFault: 0 } as const;

export function isReconfig(body: JuteReader): boolean {
  try {
    reconfigRequest.read(body);
    return true;
  } catch (error) {
    if (!(error instanceof JuteError)) throw error;
    return false;
  }
}

/** Reads the body of any create. For createTTL, a TTL follows the flags. */
export function readCreate(reader: JuteReader, hasTtl = false): CreateFields {
  const path = reader.ustring();
  const data = reader.buffer();
  const acl = readRequestedAcl(reader);
  const flags = reader.int();
  return hasTtl ? { path, data, acl, flags, ttl: reader.long() } : { path, data, acl, flags };
}
