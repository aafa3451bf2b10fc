import { JuteError } from '@/lib/jute/error';
import type { JuteReader } from '@/lib/jute/reader';
import { permissionText, readRequestedAcl, type RequestedAcl, type Id } from '@/lib/protocol/data';
import { readMultiRequest, type MultiOp } from '@/lib/protocol/multi';
import { ops, type AuditedCode } from '@/lib/protocol/ops';
import { createFlags } from '@/lib/protocol/proto';
import { formatSessionId } from '@/lib/protocol/session-id';
import type { Txn } from '@/server/tree/txn';
import { readCreate } from './requests';
import type { AuditDetails } from './requests';

/**
 * The audit log, with one event per change (Apache's AuditHelper). An event is a tab-separated list of `key=value`
 * pairs in the order session, user, ip, operation, znode, znode_type, acl, result. Pairs without a value are omitted. A
 * client's write is logged by the server that it is connected to. The deletion of an ended session's ephemerals is
 * logged by every server.
 */

export type AuditResult = 'success' | 'failure' | 'invoked';

export interface AuditSink {
  /** Writes one event without blocking. */
  write(event: string, result: AuditResult): void;
}

const operations = new Map<number, string | null>(Object.values(ops).map(({ code, audit }) => [code, audit]));

const kindNames: Readonly<Record<number, string>> = {
  [createFlags.persistent]: 'persistent',
  [createFlags.ephemeral]: 'ephemeral',
  [createFlags.persistentSequential]: 'persistent_sequential',
  [createFlags.ephemeralSequential]: 'ephemeral_sequential',
  [createFlags.container]: 'container',
  [createFlags.persistentWithTtl]: 'persistent_with_ttl',
  [createFlags.persistentSequentialWithTtl]: 'persistent_sequential_with_ttl',
};

type Detail = Partial<Pick<AuditDetails, 'path' | 'kind' | 'acl' | 'kinds'>>;

const kindOf = (flags: number): string | null => kindNames[flags] ?? null;
const kindOfPart = (part: MultiOp): string | null => ('flags' in part ? kindOf(part.flags) : null);

function detailOf(type: AuditedCode, body: JuteReader): Detail {
  switch (type) {
    case ops.setData.code:
    case ops.delete.code:
      return { path: body.ustring() };
    case ops.setACL.code:
      return { path: body.ustring(), acl: aclText(readRequestedAcl(body)) };
    case ops.multi.code:
      return { kinds: readMultiRequest(body).map(kindOfPart) };
    case ops.reconfig.code:
      return {};
    case ops.create.code:
    case ops.create2.code:
    case ops.createContainer.code:
    case ops.createTTL.code: {
      const { path, flags } = readCreate(body);
      return { path, kind: kindOf(flags) };
    }
  }
}

function aclText(acl: readonly RequestedAcl[]): string {
  return acl.map(({ scheme, id, perms }) => `${scheme}:${id}:${permissionText(perms)}`).join('');
}

/** Escapes control characters, so that client input cannot forge a pair or an event. */
const escaped = (value: string): string =>
  value.replace(/\p{Cc}/gu, (one) => `\\u${one.charCodeAt(0).toString(16).padStart(4, '0')}`);

type Pair = readonly [key: string, value: string | null];

function eventText(pairs: readonly Pair[], result: AuditResult): string {
  const present = pairs.flatMap(([key, value]) => (value === null ? [] : [`${key}=${escaped(value)}`]));
  return [...present, `result=${result}`].join('\t');
}

export function serverEvent(user: string, operation: string, result: AuditResult): string {
  return eventText([['user', user], ['operation', operation]], result); // prettier-ignore
}

export class Audit {
  constructor(
    private readonly sink: AuditSink,
    /** Returns the user part of an id, or '' if it has none. */
    private readonly userOf: (id: Id) => string,
    /** The user that the server runs as. */
    private readonly serverUser: string,
  ) {}

  /** Extracts what the audit log needs from a request. Returns null if the operation is not audited. */
  describeRequest(type: number, body: JuteReader, ids: readonly Id[]): AuditDetails | null {
    const operation = operations.get(type) ?? null;
    if (operation === null) return null;
    const defaults = { operation, path: null, kind: null, acl: null, kinds: [], ids };
    try {
      return { ...defaults, ...detailOf(type as AuditedCode, body) };
    } catch (error) {
      if (!(error instanceof JuteError)) throw error;
      return defaults;
    }
  }

  /** Logs an applied or failed write of the client at `ip`. A successful multi is logged per operation. */
  done(details: AuditDetails, txn: Txn, ip: string): void {
    const { operation, path, kind, kinds } = details;
    const record = (what: string, where: string | null, nodeKind: string | null, result: AuditResult): void =>
      this.record(details, txn.clientId, ip, { operation: what, path: where, kind: nodeKind }, result);
    if (txn.type === ops.error.code) return record(operation, path, kind, 'failure');
    if (txn.type !== ops.multi.code) return record(operation, txn.path, kind, 'success');
    if (txn.txns.some((part) => part.type === ops.error.code))
      return record(operation, null, null, 'failure');
    for (const [index, part] of txn.txns.entries()) {
      const partOperation = operations.get(part.type) ?? null;
      if (partOperation !== null) record(partOperation, part.path, kinds[index] ?? null, 'success');
    }
  }

  private record(
    { ids, acl }: AuditDetails,
    sessionId: bigint,
    ip: string,
    { operation, path, kind }: Pick<AuditDetails, 'operation' | 'path' | 'kind'>,
    result: AuditResult,
  ): void {
    const users = ids.map(this.userOf).filter((user) => user.trim() !== '');
    const pairs: Pair[] = [
      ['session', formatSessionId(sessionId)],
      ['user', users.length === 0 ? null : users.join(',')],
      ['ip', ip],
      ['operation', operation],
      ['znode', path],
      ['znode_type', kind],
      ['acl', acl],
    ];
    this.sink.write(eventText(pairs, result), result);
  }

  /** Logs the ephemerals that were deleted when a session ended. */
  sessionEnded(sessionId: bigint, deleted: readonly string[]): void {
    for (const path of deleted) {
      const pairs: Pair[] = [
        ['session', formatSessionId(sessionId)],
        ['user', this.serverUser],
        ['operation', 'ephemeralZNodeDeletionOnSessionCloseOrExpire'],
        ['znode', path],
      ];
      this.sink.write(eventText(pairs, 'success'), 'success');
    }
  }
}
