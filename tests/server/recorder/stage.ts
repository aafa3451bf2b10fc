import { JuteWriter } from '@/lib/jute/writer';
import { openAcl, type Acl } from '@/lib/protocol/data';
import { ops, type WriteCode } from '@/lib/protocol/ops';
import type { ChangeFacts } from '@/lib/data/history/changes';
import type { Images } from '@/lib/data/history/reader';
import { Database } from '@/server/processors/database';
import { SessionTracker } from '@/server/session/session-tracker';
import { Txn, writeTxn } from '@/server/tree/txn';

/** Trees and transactions for the recorder's tests: nothing here needs a server. */

export const newDatabase = (): Database => new Database(new SessionTracker(1_000, 0), true, () => 0, 'on');

export interface TxnFacts {
  readonly type: WriteCode;
  readonly path?: string;
  readonly value?: string;
  readonly acl?: readonly Acl[];
  readonly version?: number;
  readonly ephemeral?: boolean;
  readonly session?: bigint;
  readonly paths?: readonly string[] | null;
  readonly parts?: readonly TxnFacts[];
}

export const create = (path: string, value = '', more: Partial<TxnFacts> = {}): TxnFacts => ({
  type: ops.create.code,
  path,
  value,
  ...more,
});
export const set = (path: string, value: string, version = 1): TxnFacts => ({
  type: ops.setData.code,
  path,
  value,
  version,
});
export const remove = (path: string): TxnFacts => ({ type: ops.delete.code, path });
export const multi = (...parts: TxnFacts[]): TxnFacts => ({ type: ops.multi.code, parts });
export const endSession = (session: bigint, paths: readonly string[] | null = null): TxnFacts => ({
  type: ops.closeSession.code,
  session,
  paths,
});

export const startMs = 1_700_000_000_000;

/** Transactions are one millisecond apart. */
export function txn(zxid: bigint, facts: TxnFacts): Txn {
  const make = (one: TxnFacts): Txn => {
    const session = facts.session ?? 5n;
    const made = new Txn(one.type, session, 1, zxid, Number(zxid >> 32n), Number(zxid & 0xffff_ffffn), 0);
    Object.assign(made, { timeMs: startMs + Number(zxid & 0xffff_ffffn) });
    made.path = one.path ?? '';
    made.data = one.value === undefined ? null : Buffer.from(one.value);
    made.acl = one.acl ?? openAcl;
    made.version = one.version ?? 0;
    made.ephemeral = one.ephemeral ?? false;
    made.parentCVersion = -1;
    made.timeoutMs = 10_000;
    made.paths = one.paths ?? null;
    made.txns = (one.parts ?? []).map(make);
    return made;
  };
  return make(facts);
}

export function payload(one: Txn): Buffer {
  const writer = new JuteWriter(256);
  writeTxn(writer, one);
  return writer.copy();
}

/** Kind, path, and the values before and after: null for no znode, ? where it is not known. */
export const reported = ({ kind, path, before, after }: ChangeFacts & Images): string =>
  [kind, path, before === undefined ? '?' : (before?.data ?? null), after?.data ?? null].join(' ');
