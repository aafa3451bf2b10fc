// A worker thread, so that the load generator's lag does not count. It replies to any message with the longest wait for `imok`.
import { connect } from 'node:net';
import { parentPort, workerData } from 'node:worker_threads';

const pauseMs = 50;
const waitingSince = new Map<number, number>();
let slowestMs = 0;

function probe(port: number) {
  // After a failed attempt, the same wait continues.
  if (!waitingSince.has(port)) waitingSince.set(port, performance.now());
  const socket = connect(port, '127.0.0.1', () => socket.write('ruok'));
  socket.once('data', (reply) => {
    socket.destroy();
    if (String(reply) !== 'imok') return;
    slowestMs = Math.max(slowestMs, performance.now() - waitingSince.get(port)!);
    waitingSince.delete(port);
  });
  socket.on('error', () => {});
  socket.once('close', () => setTimeout(probe, pauseMs, port));
}

for (const port of workerData as number[]) probe(port);
parentPort!.on('message', () => {
  const waits = [...waitingSince.values()].map((since) => performance.now() - since);
  parentPort!.postMessage(Math.max(slowestMs, ...waits));
});
