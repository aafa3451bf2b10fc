import { appendFileSync, writeFileSync } from 'node:fs';

/**
 * The requests and replies of a fault run's clients, in reply order. All times come from performance.now() in one
 * process, so they are comparable across clients.
 */

/** `unknown`: the reply was lost, so the operation may have happened, may still happen, or may never happen. */
export type Outcome = 'ok' | 'failed' | 'unknown';

export type EntryOp =
  /** setData with a unique value. */
  | 'write'
  /** getData that sets a watch. */
  | 'read'
  /** getData after a sync in the same session. */
  | 'syncRead'
  /** getData after a write in the same session, so it sees everything a quorum has committed. */
  | 'quorumRead'
  /** create with a unique name. `ephemeral` creates an ephemeral znode. */
  | 'add'
  | 'ephemeral'
  | 'remove'
  /** getChildren after a write in the same session. */
  | 'list'
  /** create of a sequential znode. */
  | 'sequence'
  /** setData by the holder of a lock. `value` is the czxid of its lock znode. */
  | 'fence'
  /** multi that moves money, and multiRead of all accounts; `value` is the total. */
  | 'transfer'
  | 'total'
  | 'close'
  /** A watch that fired. */
  | 'event';

const writes = new Set<EntryOp>(['write', 'add', 'ephemeral', 'sequence', 'fence', 'transfer']);

/** Whether the entry's `madeAt` is the zxid at which the operation was applied. */
export const isWrite = (op: EntryOp): boolean => writes.has(op);

export interface Entry {
  readonly client: string;
  /** Session id in hex. */
  readonly session: string;
  /** Host of the member that answered. */
  readonly member: string;
  readonly op: EntryOp;
  readonly path: string;
  readonly outcome: Outcome;
  /** The error code of a failed operation. */
  readonly error: number;
  readonly invokedMs: number;
  /** Infinity if no reply arrived. */
  readonly repliedMs: number;
  /** The zxid in the reply header. */
  readonly zxid: bigint;
  /** The zxid of the change that was made or seen: mzxid for data, czxid for a created znode, otherwise 0. */
  readonly madeAt: bigint;
  /** The value that was written or read. */
  readonly value: string;
  /** Children listed. */
  readonly names: readonly string[];
}

/** The time span of an injected fault. */
export interface Fault {
  readonly name: string;
  readonly what: string;
  readonly fromMs: number;
  readonly toMs: number;
}

export function keepHistory(file: string, entries: readonly Entry[], faults: readonly Fault[]): void {
  const line = (value: unknown): string =>
    `${JSON.stringify(value, (_, one: unknown) => (typeof one === 'bigint' ? `0x${one.toString(16)}` : one))}\n`;
  writeFileSync(file, faults.map(line).join(''));
  for (let from = 0; from < entries.length; from += 1_000)
    appendFileSync(
      file,
      entries
        .slice(from, from + 1_000)
        .map(line)
        .join(''),
    );
}
