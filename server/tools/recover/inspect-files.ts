import path from 'node:path';
import { JuteError } from '@/lib/jute/error';
import { statPersistedBytes } from '@/lib/protocol/data';
import { fileHeaderBytes, logMagic } from '@/lib/protocol/txn';
import { epochOf, formatZxid, zxidCounter } from '@/lib/protocol/zxid';
import { damageOf } from '@/server/source/base-tree';
import { headOf, withCompression } from '@/server/source/find';
import { knownTime, shortened } from '@/server/source/source';
import type { SnapshotSink } from '@/server/storage/contract';
import { StorageError } from '@/server/storage/errors';
import type { DataFile } from '@/server/storage/files';
import { entryHeadBytes, entryMarker } from '@/server/storage/log-format';
import { readAt, readLog, statOf } from '@/server/storage/blocking';
import { endMark } from '@/server/storage/snapshot-format';
import { readSnapshot, SnapshotDamage } from '@/server/storage/snapshot-reader';
import { readTxn } from '@/server/tree/txn';
import { counted } from '../data/progress';
import type { MemberFiles } from './inspect-location';
import { servers, type Fault, type Server } from './inspect-report';

/** Checks each snapshot and log, and predicts which servers it stops (Apache's FileSnap and FileTxnIterator). */

export const defaultMaxBuffer = 0xfffff;
/** A request at the limit becomes a slightly larger entry. Every release allows for this. */
const entryMarginBytes = 1_024;
/** A folder that was never purged can have terabytes that no server reads. */
const oldBytesMax = 1 << 30;
const epochMarksMax = 32;
const timeOffsetInPayload = 20;

interface Largest {
  readonly bytes: number;
  readonly what: string;
  readonly file: string;
}

function bytesAt(file: string, offset: number, length: number): Buffer {
  const bytes = Buffer.alloc(length);
  const count = readAt(file, bytes, Math.max(offset, 0));
  return bytes.subarray(0, count);
}

function describeEntry(payload: Buffer): string {
  const txn = readTxn(payload);
  const znode = txn.path || txn.txns[0]?.path || txn.paths?.[0];
  const others = txn.path === '' ? ' and others' : '';
  return `transaction ${formatZxid(txn.zxid)}${znode ? ` on ${shortened(znode)}${others}` : ''}`;
}

const startsUnless = (stopsApache: boolean, stopsZoodeck: boolean): Server[] =>
  servers.filter((server) => !(server === 'Zoodeck' ? stopsZoodeck : stopsApache));

export class FileCheck {
  readonly faults: Fault[] = [];
  readonly notes: string[] = [];
  /** The newest readable snapshot. */
  base: DataFile | null = null;

  /** A later epoch has transactions, so its leader has committed this one. */
  committedZxid = 0n;
  /** The first log after the last transaction. Nobody can know whether it ever had entries. */
  emptyTail: DataFile | null = null;
  largestBytes = 0;
  private apacheBase: DataFile | null = null;
  private readonly oversized: (Largest & { readonly stopsApache: boolean })[] = [];
  private lastLogged = 0n;
  private oldBytes = 0;
  private unreadCount = 0;
  private epochMarks: [bigint, number][] = [];
  /** Entry n is the last transaction whose counter is a multiple of 2^n, so nearby members share some. */
  private readonly roundMarks: [bigint, number][] = [];
  /** From 3.6, Apache reads up to twice jute.maxbuffer. */
  private readonly apacheBytesMax: number;

  constructor(
    private readonly files: MemberFiles,
    private readonly maxBuffer: number,
  ) {
    this.apacheBytesMax = maxBuffer + Math.max(maxBuffer, entryMarginBytes);
  }

  get marks(): Record<string, number> {
    const all = [...this.epochMarks, ...this.roundMarks];
    return Object.fromEntries(all.map(([zxid, timeMs]) => [formatZxid(zxid), timeMs]));
  }

  get neededMaxBuffer(): number | null {
    const mebibyte = 1 << 20;
    if (this.oversized.length === 0) return null;
    return Math.ceil((this.largestBytes + entryMarginBytes) / mebibyte) * mebibyte;
  }

  async run(): Promise<void> {
    await this.checkSnapshots();
    this.checkLogs();
    this.reportOversized();
    if (this.unreadCount > 0)
      this.notes.push(
        `${counted(this.unreadCount, 'old file')} that no server needs at startup were skipped. zkData verify reads all files.`,
      );
  }

  private hasBudgetFor(file: DataFile): boolean {
    this.oldBytes += statOf(file.path).size;
    if (this.oldBytes > oldBytesMax) this.unreadCount += 1;
    return this.oldBytes <= oldBytesMax;
  }

  private noteSize(largest: Largest, stopsApache: boolean): void {
    this.largestBytes = Math.max(this.largestBytes, largest.bytes);
    if (largest.bytes > this.maxBuffer + entryMarginBytes) this.oversized.push({ ...largest, stopsApache });
  }

  /** Returns the snapshot's largest value, or the reason why it cannot be read. */
  private async readValues(file: DataFile): Promise<Largest | string> {
    let largest = { bytes: 0, what: '', file: file.path };
    const node: SnapshotSink['node'] = (znode, reader) => {
      const bytes = Math.max(reader.int(), 0);
      reader.offset += bytes + 8 + statPersistedBytes;
      if (bytes > largest.bytes) largest = { ...largest, bytes, what: `the value of ${shortened(znode)}` };
    };
    if (statOf(file.path).size === 0) return 'is empty';
    try {
      await readSnapshot(withCompression(file), { node, session() {}, acl() {}, digest() {}, finish() {} });
      return largest;
    } catch (error) {
      if (!(error instanceof SnapshotDamage)) throw error;
      return `is cut off or damaged: ${damageOf(error)}`;
    }
  }

  private async checkSnapshots(): Promise<void> {
    const damaged: [DataFile, string][] = [];
    const readable: Largest[] = [];
    const unsealed: DataFile[] = [];
    for (const file of this.files.snapshots.toReversed()) {
      if (this.apacheBase !== null && !this.hasBudgetFor(file)) continue;
      const read = await this.readValues(file);
      if (typeof read === 'string') {
        damaged.push([file, read]);
        continue;
      }
      readable.push(read);
      this.base ??= file;
      if (!hasEndMark(file)) unsealed.push(file);
      else if (read.bytes <= this.apacheBytesMax) this.apacheBase ??= file;
    }
    for (const largest of readable)
      this.noteSize(largest, this.apacheBase === null && largest.bytes > this.apacheBytesMax);
    for (const file of unsealed) {
      const message = `The snapshot ${file.path} has all its znodes, but its end is cut off or damaged, so Apache skips it.`;
      const startsOn = startsUnless(this.apacheBase === null, false);
      this.faults.push({ kind: 'snapshotDamaged', message, startsOn });
    }
    for (const [file, reason] of damaged) this.faults.push(this.snapshotFault(file, reason));
  }

  private snapshotFault(file: DataFile, reason: string): Fault {
    const kind = 'snapshotDamaged';
    const problem = `The snapshot ${file.path} ${reason}.`;
    if (this.base !== null)
      return {
        kind,
        message: `${problem} ${path.basename(this.base.path)} is used instead.`,
        startsOn: servers,
      };
    const risk = this.files.logs.length === 0 ? ' Apache may start with an empty tree.' : '';
    return { kind, message: `${problem} No other snapshot can be read.${risk}`, startsOn: [] };
  }

  private checkLogs(): void {
    const { logs } = this.files;
    const firstFrom = (zxid: bigint): bigint => logs.findLast((log) => log.zxid <= zxid)?.zxid ?? 0n;
    // Apache also reads the log before the one that begins right after its snapshot.
    const apacheFrom = firstFrom((this.apacheBase ?? this.base)?.zxid ?? 0n);
    const zoodeckFrom = firstFrom((this.base?.zxid ?? 0n) + 1n);
    const chosen = logs.toReversed().filter((log) => log.zxid >= apacheFrom || this.hasBudgetFor(log));
    for (const log of chosen.reverse()) this.checkLog(log, log.zxid >= apacheFrom, log.zxid >= zoodeckFrom);
  }

  private mark(zxid: bigint, payload: Buffer): void {
    // not wide: a time in milliseconds.
    const timeMs = knownTime(Number(payload.readBigInt64BE(timeOffsetInPayload))) ?? 0;
    if (this.lastLogged === 0n || epochOf(zxid) !== epochOf(this.lastLogged)) {
      this.committedZxid = this.lastLogged;
      this.epochMarks = [...this.epochMarks.slice(1 - epochMarksMax), [zxid, timeMs]];
    }
    // not wide: the lower 32 bits.
    const counter = Number(zxidCounter(zxid));
    for (let bit = 0; bit < 32 && counter % 2 ** bit === 0; bit += 1) this.roundMarks[bit] = [zxid, timeMs];
    this.lastLogged = zxid;
  }

  private checkLog(log: DataFile, isApacheReading: boolean, isZoodeckReading: boolean): void {
    const isNewest = log === this.files.logs.at(-1);
    let offset = fileHeaderBytes;
    let largest = { bytes: 0, what: '', file: log.path };
    const visit = (payload: Buffer, zxid: bigint, endOffset: number): void => {
      if (payload.length > Math.max(largest.bytes, Math.min(this.maxBuffer, defaultMaxBuffer)))
        largest = { ...largest, bytes: payload.length, what: describeEntry(payload) };
      if (zxid > this.lastLogged) this.mark(zxid, payload);
      offset = endOffset;
    };
    let state: 'whole' | 'torn' | 'damaged';
    try {
      const end = readLog(log.path, visit, isNewest);
      offset = Math.max(end.offset, offset);
      state = end.isTorn ? 'torn' : 'whole';
    } catch (error) {
      if (!(error instanceof StorageError || error instanceof JuteError)) throw error;
      // A file that cannot be opened says nothing about the member.
      if ((error.cause as NodeJS.ErrnoException | undefined)?.code === 'EACCES') throw error;
      state = 'damaged';
    }

    this.noteSize(largest, isApacheReading && largest.bytes > this.apacheBytesMax);
    const isEmpty = offset === fileHeaderBytes && state !== 'damaged';
    this.emptyTail = isEmpty ? (this.emptyTail ?? log) : null;

    const stopsZoodeck = isZoodeckReading && state === 'damaged';
    const age = isApacheReading ? '' : ' A later snapshot has its transactions.';
    if (!hasHeader(log.path)) {
      const { size } = statOf(log.path);
      const content = state === 'whole' ? 'holds no transactions' : 'is not empty';
      const message = `The log ${log.path} (${counted(size, 'byte')}) has no header and ${content}.${age}`;
      // Apache deletes an empty newest log from 3.9.3.
      const isDeleted = isNewest && size === 0;
      const startsOn = isDeleted ? servers.slice(1) : startsUnless(isApacheReading, stopsZoodeck);
      const hint = isDeleted ? ' Apache removes it only from 3.9.3.' : '';
      this.faults.push({ kind: 'logHeader', message: message + hint, startsOn });
    } else if (state !== 'whole') {
      const stopsApache = isApacheReading && this.stopsApacheAt(log.path, offset);
      const startsOn = startsUnless(stopsApache, stopsZoodeck);
      if (state === 'damaged') {
        const message = `The log ${log.path} is damaged at offset ${offset}: an entry has a wrong checksum, length or end marker.${age}`;
        this.faults.push({ kind: 'logDamaged', message, startsOn, losesData: stopsZoodeck });
        return;
      }
      const message = `The log ${log.path} is cut off inside a transaction at offset ${offset}, as after a crash or on a full disk.`;
      // Apache leaves such an end in place, and continues in a new log.
      if (isNewest || stopsApache) this.faults.push({ kind: 'logCutOff', message, startsOn });
      else this.notes.push(message);
    }
  }

  /** Apache takes an entry without its end marker for the end of the file, and fails at any other damage. */
  private stopsApacheAt(file: string, offset: number): boolean {
    const head = bytesAt(file, offset, entryHeadBytes);
    const length = head.length < entryHeadBytes ? 0 : head.readInt32BE(8);
    if (length < 0 || length > this.apacheBytesMax) return true;
    return length > 0 && bytesAt(file, offset + entryHeadBytes + length, 1)[0] === entryMarker;
  }

  private reportOversized(): void {
    const [worst] = this.oversized.toSorted(
      (a, b) => Number(b.stopsApache) - Number(a.stopsApache) || b.bytes - a.bytes,
    );
    if (worst === undefined) return;
    const { file, what, bytes, stopsApache } = worst;
    this.faults.push({
      kind: 'maxBuffer',
      message: `In ${file}, ${what} has ${bytes} bytes, which is above jute.maxbuffer (${this.maxBuffer}). Set -Djute.maxbuffer=${this.neededMaxBuffer} on every member. If they already have a higher limit, pass it with --max-buffer.`,
      startsOn: startsUnless(stopsApache, false),
    });
  }
}

/** Apache checks the last bytes of an uncompressed snapshot before it reads anything else. */
function hasEndMark(file: DataFile): boolean {
  if (withCompression(file).compression !== 'none') return true;
  return bytesAt(file.path, statOf(file.path).size - endMark.length, endMark.length).equals(endMark);
}

function hasHeader(file: string): boolean {
  const head = headOf(file);
  return head.length >= fileHeaderBytes && head.readInt32BE(0) === logMagic;
}
