// Loaded into a server with `node --import`. On SIGUSR2 it prints the longest event loop stall and resets the
// measurement.
import { monitorEventLoopDelay } from 'node:perf_hooks';

const resolutionMs = 1;
const delays = monitorEventLoopDelay({ resolution: resolutionMs });
delays.enable();
process.on('SIGUSR2', () => {
  process.stderr.write(`longest stall: ${(delays.max / 1e6 - resolutionMs).toFixed(1)} ms\n`);
  delays.reset();
});
