import { isShared, type ProbeReading } from '@/lib/services/core/probes/readings/reading';

/** Derives an ensemble's writes per second from the zxids at an address that leads to several members. */

interface Mark {
  readonly zxid: bigint;
  readonly at: number;
}

/** A shorter interval would magnify a member's lag. */
const intervalMinMs = 500;
/** An ensemble that stays behind its highest zxid for this many readings has started again with older data. */
const behindMax = 12;
/** A longer interval includes a time without readings, and its mean is not the present rate. */
const intervalsMax = 4;

const epochBitsOf = (zxid: bigint): bigint => zxid >> 32n;

/** The zxid also counts sessions that open or close, and the write probe, so the rate includes them. */
export class WriteRate {
  /** The highest zxid, and when it was last read. */
  private highest: Mark | null = null;
  private behind = 0;

  /** Returns the rate since the previous reading, if the address is shared. Readings are due every `everyMs`. */
  next(reading: ProbeReading, everyMs: number): { writesPerSecond?: number } {
    if (reading.zxid === null) return {};
    const rate = this.advance({ zxid: BigInt(reading.zxid), at: reading.countedAt ?? reading.at }, everyMs);
    return rate === null || !isShared(reading) ? {} : { writesPerSecond: rate };
  }

  private advance(read: Mark, everyMs: number): number | null {
    const { highest } = this;
    if (highest === null || read.at < highest.at) return this.begin(read);
    // Until the first write of an epoch, only its leader reports that epoch.
    const isUnwritten = BigInt.asUintN(32, highest.zxid) === 0n && read.zxid < highest.zxid;
    const zxid = isUnwritten ? highest.zxid : read.zxid;
    // A member that lags says nothing about this interval. The next rate covers it.
    if (zxid < highest.zxid) return (this.behind += 1) < behindMax ? null : this.begin(read);
    // The previous epoch's last zxid is unknown.
    if (epochBitsOf(zxid) !== epochBitsOf(highest.zxid)) return this.begin(read);
    const elapsedMs = read.at - highest.at;
    if (elapsedMs < intervalMinMs) return null;
    this.begin({ zxid, at: read.at });
    // not wide: a difference within one epoch has at most 32 bits.
    return elapsedMs > intervalsMax * everyMs ? null : (Number(zxid - highest.zxid) * 1_000) / elapsedMs;
  }

  private begin(mark: Mark): null {
    this.highest = mark;
    this.behind = 0;
    return null;
  }
}
