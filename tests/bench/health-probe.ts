// Requests a URL twenty times a second, and prints the milliseconds of each reply that is the slowest so far.
// It has its own process, so that the work of the bench does not count as the console's.
import { setTimeout as sleep } from 'node:timers/promises';

const request = async () => (await fetch(String(process.argv[2]))).arrayBuffer();
// The first request also loads this process's HTTP client.
await request();
for (let slowestMs = 0; ; await sleep(50)) {
  const began = performance.now();
  await request();
  const tookMs = performance.now() - began;
  if (tookMs > slowestMs) console.log(tookMs.toFixed(0));
  slowestMs = Math.max(slowestMs, tookMs);
}
