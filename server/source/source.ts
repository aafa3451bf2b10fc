import { randomInt } from 'node:crypto';
import type { SourceFacts, SourceNote } from '@/lib/api/snapshots';
import { formatZxid } from '@/lib/protocol/zxid';
import { Database } from '@/server/processors/database';
import { SessionTracker } from '@/server/session/session-tracker';
import { StorageError } from '@/server/storage/errors';
import type { DataFile } from '@/server/storage/files';
import type { CrcHelper } from '@/server/storage/snapshot-reader';
import type { UncertainEnd } from './epoch-end';

/** A source is a snapshot, a data folder or a backup. Nothing in this folder writes to one. */

/** The source cannot be opened. The message is for users. */
export class SourceError extends StorageError {}

export interface LogEnding extends UncertainEnd {
  /** The time of its last transaction. */
  readonly toMs: number;
  /** The name of the later snapshot that it was compared with. */
  readonly laterFile: string | undefined;
}

/** The states that a source has without a gap, from the first to the last. */
export interface ReachableRange {
  readonly from: bigint;
  readonly fromMs: number;
  readonly to: bigint;
  readonly toMs: number;
  /** The damage that ends the range. */
  readonly notes: readonly SourceNote[];
  /** Only the digests show that transactions are missing after it. */
  readonly endsByDigest: boolean;
  /** Its last transactions that may never have been committed, and the dropped ones after them. */
  readonly doubts: readonly SourceNote[];
}

/** The source does not have the requested state. */
export class UnreachableError extends SourceError {
  constructor(
    message: string,
    readonly ranges: readonly ReachableRange[],
    /** The snapshots that cannot be read. */
    readonly skipped: readonly SourceNote[],
  ) {
    super(message);
  }
}

export interface LogFile extends DataFile {
  /** Reading continues with the intact entries behind damage, where a server would stop. */
  readonly isSearched?: boolean;
}

/** Both lists are oldest first. A snapshot whose name has no zxid has `zxidNone`. */
export interface ServerFiles {
  readonly kind: 'snapshot' | 'folder';
  readonly path: string;
  readonly snapshots: readonly DataFile[];
  readonly logs: readonly LogFile[];
}

export type Source = ServerFiles | { readonly kind: 'backup'; readonly path: string };

/** The last transaction to apply, or the time after which none is applied. */
export type Point = { readonly zxid: bigint } | { readonly timeMs: number };

export interface LoadOptions {
  readonly at?: Point | undefined;
  /** Computes the digest in any case, and fails rather than returning a tree that may lack znodes or transactions. */
  readonly isStrict?: boolean;
  /** With `isStrict`: a digest that stops matching at an election does not count as a gap. */
  readonly ignoresDigests?: boolean | undefined;
  /** Also applies the transactions that a later snapshot lacks. */
  readonly includesDropped?: boolean | undefined;
  /** The logs are a copy of a recorder's, and so have only committed transactions. */
  readonly isCommitted?: boolean;
  readonly crcHelper?: CrcHelper | undefined;
  /** Called often. `file` is the path of the file that is being read. */
  readonly onProgress?: (file: string, znodes: number, transactions: number) => void;
}

export interface LoadedSource {
  readonly database: Database;
  readonly facts: SourceFacts;
  /** No Stat in the tree has a later zxid. In a fuzzy tree this is above the last transaction. */
  readonly newestZxid: bigint;
  /** The last zxid before each place where one is missing, and no digest shows whether a transaction had it. */
  readonly unverifiedSkips?: readonly bigint[];
  /** The changes at the very end of the logs. Most members have some, so this is not among the notes. */
  readonly unconfirmed?: SourceNote | undefined;
}

const tickTimeMs = 2_000;

/** TTL support is on, because TTL znodes would otherwise look like ephemerals of unknown sessions. */
export function newDatabase(hasDigests: boolean): Database {
  return new Database(new SessionTracker(tickTimeMs, 0), hasDigests, () => 0, 'on', randomInt(2 ** 31));
}

export function factsOf(
  { tree, sessions }: Database,
  known: Pick<SourceFacts, 'kind' | 'file' | 'at'> & Partial<SourceFacts>,
  notes: readonly SourceNote[],
): SourceFacts {
  return {
    zxid: formatZxid(tree.lastZxid),
    znodes: tree.nodes.size - 1,
    ephemerals: tree.ephemeralsCount,
    bytes: tree.nodes.approximateBytes,
    sessions: sessions.size,
    logs: 0,
    replayed: 0,
    notes: [...notes],
    ...known,
  };
}

/** Returns null for 0, and for a number that is not a plausible time, as in a damaged file. */
export const knownTime = (ms: number): number | null => (ms > 0 && ms < 2 ** 47 ? ms : null);

export const timeText = (ms: number): string =>
  knownTime(ms) === null ? 'an unknown time' : new Date(ms).toISOString();

/** A damaged file can have a path or a message of any length. */
export const shortened = (text: string): string => (text.length > 300 ? `${text.slice(0, 300)}…` : text);
