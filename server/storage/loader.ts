import { JuteError } from '@/lib/jute/error';
import { logsAfter } from '@/lib/protocol/txn';
import type { Replayable } from './contract';
import type { Disk } from './disk';
import { StorageError } from './errors';
import { readFile, type FileWork } from './file-window';
import type { DataFile } from './files';
import { heldDisk } from './held-files';
import { Jumps, type Jump } from './jumps';
import { entryStart } from './log-format';
import { logReading, type LogEnd } from './log-reader';
import { SnapshotDamage } from './snapshot-reader';

/**
 * Loads a data folder, for the server's start, `server/source` and `zkData`. It chooses the snapshot and the logs, passes
 * on each transaction once and in order, and finds jumps and torn ends. It never changes a file. Each caller decides
 * what to do about damage: refuse, repair or report. All lists of files are oldest first.
 */

/** The snapshots from which the state at `upTo`, or else the last state, can be loaded. The best comes first. */
export function snapshotsForState<File extends DataFile>(snapshots: readonly File[], upTo?: bigint): File[] {
  return snapshots.filter(({ zxid }) => upTo === undefined || zxid <= upTo).reverse();
}

/**
 * The snapshots that the logs continue. The oldest comes first, because it gives the longest history. A member that got
 * its tree from a leader also has older ones, such as the empty snapshot of its first start.
 */
export function snapshotsForHistory<File extends DataFile>(
  snapshots: readonly File[],
  logs: readonly DataFile[],
): File[] {
  const firstLogged = logs[0]?.zxid ?? 0n;
  const first = snapshots.findLastIndex(({ zxid }) => zxid < firstLogged);
  return snapshots.slice(Math.max(first, 0));
}

/**
 * Returns the first result of `load` that is not null, and skips damaged snapshots. Any other error is thrown, because
 * it does not show that the snapshot is bad.
 */
export async function loadFirstReadable<Candidate, Loaded>(
  candidates: readonly Candidate[],
  load: (candidate: Candidate) => Promise<Loaded | null>,
  onDamage: (damage: SnapshotDamage, candidate: Candidate) => void,
): Promise<Loaded | null> {
  for (const candidate of candidates) {
    try {
      const loaded = await load(candidate);
      if (loaded !== null) return loaded;
    } catch (error) {
      if (!(error instanceof SnapshotDamage)) throw error;
      onDamage(error, candidate);
    }
  }
  return null;
}

/** A payload is valid only during the call. */
export interface LogVisitor<Log> {
  /** Called first for every entry. If `zxid` is not after `last`, the snapshot or an earlier log already had it. */
  onEntry?(log: Log, payload: Buffer, zxid: bigint, last: bigint, endOffset: number): void;
  /** Called for each new transaction. `jump` is null if it has the next zxid. Returns false to stop before it. */
  onTxn(log: Log, payload: Buffer, zxid: bigint, jump: Jump | null): boolean;
  /** Called if a log is intact, or has only a torn end. */
  onEnd?(log: Log, end: LogEnd, isNewest: boolean): void;
  /** Called if the rest of a log cannot be read. The walk then continues. Without this method, the error is thrown. */
  onDamage?(log: Log, error: StorageError | JuteError): void;
}

class Stop extends Error {}

/** Reads the transactions of a folder's logs in order. */
export class LogWalk<Log extends DataFile> {
  constructor(
    private readonly logs: readonly Log[],
    /** The zxid of the last transaction that the visitor has. It begins as that of the snapshot. */
    public last: bigint,
    private readonly visitor: LogVisitor<Log>,
  ) {}

  /** The logs that can have transactions after `last`. Damage in older ones does not matter. */
  protected get needed(): readonly Log[] {
    return logsAfter(this.logs, this.last);
  }

  async runOn(disk: Disk): Promise<void> {
    for (const log of this.needed) {
      const continues = await readFile(disk, log.path, this.reading(log)).then(
        (end) => this.ended(log, end),
        (error: unknown) => this.failed(log, error),
      );
      if (!continues) return;
    }
  }

  /** Takes the next entry. During `onEnd` and `onDamage`, a visitor may add those that it finds behind the damage. */
  take(log: Log, payload: Buffer, zxid: bigint, endOffset: number): void {
    const { last, visitor } = this;
    visitor.onEntry?.(log, payload, zxid, last, endOffset);
    if (zxid <= last) return;
    const jump =
      zxid === last + 1n
        ? null
        : { file: log.path, offset: entryStart(payload, endOffset), last, next: zxid };
    if (!visitor.onTxn(log, payload, zxid, jump)) throw new Stop();
    this.last = zxid;
  }

  /** Only the newest log can end in a batch that a power loss tore. In any other, the same bytes are damage. */
  private isNewest(log: Log): boolean {
    return log === this.logs.at(-1);
  }

  protected reading(log: Log): FileWork<LogEnd> {
    return logReading(log.path, (payload, zxid, at) => this.take(log, payload, zxid, at), this.isNewest(log));
  }

  /** Returns whether the walk goes on, as does `failed`. */
  protected ended(log: Log, end: LogEnd): boolean {
    return continuesAfter(() => this.visitor.onEnd?.(log, end, this.isNewest(log)));
  }

  protected failed(log: Log, error: unknown): boolean {
    if (error instanceof Stop) return false;
    const { visitor } = this;
    const isDamage = error instanceof StorageError || error instanceof JuteError;
    if (!isDamage || visitor.onDamage === undefined) throw error;
    return continuesAfter(() => visitor.onDamage!(log, error));
  }
}

function continuesAfter(visit: () => void): boolean {
  try {
    visit();
    return true;
  } catch (error) {
    if (error instanceof Stop) return false;
    throw error;
  }
}

export interface ReplayOptions extends Pick<LogVisitor<DataFile>, 'onEntry' | 'onEnd'> {
  readonly logs: readonly DataFile[];
  /** All snapshots, including unreadable ones, because their names can prove that transactions are missing. */
  readonly snapshots: readonly DataFile[];
  /** The zxid that the state has. */
  readonly from: bigint;
  /** The last transaction to apply. */
  readonly upTo?: bigint;
  readonly disk?: Disk;
}

export interface ReplayResult {
  readonly zxid: bigint;
  readonly txnCount: number;
  /** If it has a hole, the state lacks transactions and must not be used. */
  readonly jumps: Jumps;
}

/** Applies the logs to the state of a snapshot. Throws a StorageError if one of them is damaged. */
export async function replayLogs(state: Replayable, options: ReplayOptions): Promise<ReplayResult> {
  const { upTo } = options;
  const jumps = new Jumps(state, options.snapshots);
  let txnCount = 0;
  const onTxn = (_log: DataFile, payload: Buffer, zxid: bigint, jump: Jump | null): boolean => {
    if (upTo !== undefined && zxid > upTo) return false;
    if (jump !== null) jumps.add(jump);
    state.replay(payload);
    jumps.replayed();
    txnCount += 1;
    return true;
  };
  const walk = new LogWalk(options.logs, options.from, { ...options, onTxn });
  await walk.runOn(options.disk ?? heldDisk);
  return { zxid: walk.last, txnCount, jumps };
}
