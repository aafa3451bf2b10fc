// Loaded into a console and its child processes with `node --import`. Each reports its memory on a socket in the
// folder ZOODECK_PROBE_FOLDER. `/collect` forces a garbage collection first.
import { createServer } from 'node:http';
import path from 'node:path';
import { setImmediate as nextTurn } from 'node:timers/promises';
import { setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';
import { isMainThread } from 'node:worker_threads';

async function collect() {
  setFlagsFromString('--expose-gc');
  const gc = runInNewContext('gc') as () => void;
  // Native objects are released in a later turn, and what they held by the next collection.
  for (let round = 0; round < 3; round += 1) {
    gc();
    await nextTurn();
  }
}

async function report(address: string | undefined) {
  if (address === '/collect') await collect();
  const { heapUsed, heapTotal, external, arrayBuffers } = process.memoryUsage();
  const handles = process.getActiveResourcesInfo().length;
  const name = path.basename(path.dirname(process.argv[1]!));
  return JSON.stringify({ name, heapUsed, heapTotal, external, arrayBuffers, handles });
}

if (isMainThread)
  createServer((request, response) => void report(request.url).then((text) => response.end(text)))
    .listen(path.join(process.env.ZOODECK_PROBE_FOLDER!, String(process.pid)))
    .unref();
