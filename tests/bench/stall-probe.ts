// Loaded into a console with `node --import`. It appends every stall of the event loop to the file ZOODECK_STALLS_FILE:
// when it ended, its length, and its processor time. Time in which other programs had the processor does not count.
import { appendFileSync, readFileSync } from 'node:fs';
import { isMainThread } from 'node:worker_threads';

const everyMs = 5;
const reportedMs = 20;

function times() {
  const [ranNs = 0, waitedNs = 0] = readFileSync('/proc/thread-self/schedstat', 'latin1')
    .split(' ')
    .map(Number);
  return { ms: performance.now() - waitedNs / 1e6, cpuMs: ranNs / 1e6 };
}

let before = times();
// Child processes inherit the option, but block no request.
if (isMainThread && process.argv[1]!.endsWith('start.mjs'))
  setInterval(() => {
    const now = times();
    const stall = [
      performance.timeOrigin + performance.now(),
      now.ms - before.ms - everyMs,
      now.cpuMs - before.cpuMs,
    ] as const;
    if (stall[1] >= reportedMs) appendFileSync(process.env.ZOODECK_STALLS_FILE!, `${stall.join(' ')}\n`);
    before = now;
  }, everyMs).unref();
