import 'server-only';
import { readdirSync, statSync } from 'node:fs';
import { monitorEventLoopDelay } from 'node:perf_hooks';
import { minuteMs } from '@/lib/base/duration';
import { singleton } from '@/lib/config/singleton';
import { LoopDelay } from './loop-delay';

const cpuEveryMs = 3_000;
/** Each tick of the monitor wakes the process. At 10 ms, that alone uses half a percent of a core. */
const resolutionMs = 50;

class ProcessFigures {
  private readonly delay: LoopDelay;
  private cpuAt = performance.now();
  private cpuUsed = process.cpuUsage();
  private cpuShare = 0;

  constructor() {
    const histogram = monitorEventLoopDelay({ resolution: resolutionMs });
    histogram.enable();
    this.delay = new LoopDelay(histogram, resolutionMs);
    setInterval(() => this.delay.endMinute(), minuteMs).unref();
  }

  loopDelay() {
    return this.delay.read();
  }

  read() {
    const { p99Ms, longestMs } = this.loopDelay();
    const { rss, heapUsed } = process.memoryUsage();
    return {
      residentBytes: rss,
      heapBytes: heapUsed,
      cpu: this.cpu(),
      eventLoopP99Ms: p99Ms,
      eventLoopLongestMs: longestMs,
      openFiles: openFiles(),
    };
  }

  private cpu(): number {
    const now = performance.now();
    if (now - this.cpuAt >= cpuEveryMs) {
      const { user, system } = process.cpuUsage(this.cpuUsed);
      this.cpuShare = (user + system) / 1000 / (now - this.cpuAt);
      this.cpuAt = now;
      this.cpuUsed = process.cpuUsage();
    }
    return this.cpuShare;
  }
}

function openFiles(): number | null {
  try {
    return readdirSync('/proc/self/fd').length;
  } catch {
    // Not Linux.
    return null;
  }
}

/** Counting begins with the first call. */
export const processFigures = singleton<ProcessFigures>('processFigures', () => new ProcessFigures());

/** Returns the size of a database and its write-ahead log. A missing file counts as 0. */
export function databaseBytes(file: string): number {
  return [file, `${file}-wal`].reduce(
    (sum, name) => sum + (statSync(name, { throwIfNoEntry: false })?.size ?? 0),
    0,
  );
}
