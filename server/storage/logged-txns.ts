import { JuteWriter } from '@/lib/jute/writer';
import { getInt, getLong } from '@/lib/base/ints';
import type { LogRequest, LoggedTxn } from '@/server/zab/contract';
import type { Disk } from './disk';
import { logsOn } from './files';
import { zxidOffsetInPayload } from './log-format';
import { readLogOn } from './log-reader';

/** The hard limit on bytes read into memory for one learner, regardless of the snapshot's size. */
const hardLimitBytes = 64 << 20;
const chunkBytes = 256 << 10;

/** Payloads in a few large buffers. An object for each of a million would cause long garbage collections. */
class PackedTxns implements Iterable<LoggedTxn> {
  private readonly chunks: JuteWriter[] = [];

  add(payload: Buffer): void {
    const bytes = 4 + payload.length;
    if ((this.chunks.at(-1)?.size ?? chunkBytes) + bytes > chunkBytes)
      this.chunks.push(new JuteWriter(Math.max(bytes, chunkBytes)));
    const chunk = this.chunks.at(-1)!;
    chunk.int(payload.length);
    chunk.raw(payload);
  }

  *[Symbol.iterator](): Iterator<LoggedTxn> {
    for (const chunk of this.chunks) {
      const bytes = chunk.view();
      for (let at = 0; at < bytes.length;) {
        const payload = bytes.subarray(at + 4, (at += 4 + getInt(bytes, at)));
        yield { zxid: getLong(payload, zxidOffsetInPayload), payload };
      }
    }
  }
}

class StopReading extends Error {}

/**
 * Reads a range of transactions while the log is being written. It stops at `upTo`, which must be on disk, and so never
 * meets the batch that is being written. Returns null if an end of the range is not in the log, or a limit is exceeded.
 */
export async function readLoggedTxns(
  disk: Disk,
  logDir: string,
  { after, upTo, bytesMax, txnBytesMax, isCancelled }: LogRequest,
): Promise<Iterable<LoggedTxn> | null> {
  const logs = await logsOn(disk, logDir);
  const first = logs.findLastIndex((log) => log.zxid <= after);
  if (first < 0) return null;
  const found = new PackedTxns();
  let left = Math.min(bytesMax, hardLimitBytes);
  let hasStart = false;
  let hasEnd = false;
  const visit = (payload: Buffer, zxid: bigint): void => {
    if (isCancelled()) throw new StopReading();
    hasStart ||= zxid === after;
    if (zxid <= after) return;
    left -= payload.length;
    if (!hasStart || left < 0 || payload.length > txnBytesMax) throw new StopReading();
    found.add(payload);
    hasEnd = zxid === upTo;
    if (zxid >= upTo) throw new StopReading();
  };
  try {
    for (const log of logs.slice(first)) await readLogOn(disk, log.path, visit, true);
  } catch (error) {
    if (!(error instanceof StopReading)) throw error;
  }
  return hasEnd ? found : null;
}
