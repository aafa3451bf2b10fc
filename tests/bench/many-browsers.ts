// Sends the requests of many browsers to a console, without rendering: `node many-browsers.ts URL CLUSTER PATH…`. Each
// path argument is one browser, which opens an event stream, watches the path on it, and polls like the overview page.
// Comma-separated paths belong to one browser, and `/a/*` means the subtree of `/a`. Prints `ready` when all streams
// are open, and the counters on SIGTERM.
const [url = '', cluster, ...paths] = process.argv.slice(2);
const base = `${url}/api/clusters/${cluster}`;
const pollMs = 5_000;
/** Longer than the pause of the console and this process: a request sent just before the pause is answered after it. */
const waitMaxMs = 60_000;
/** Errors from sending on a keep-alive connection just as the console closes it for being idle. */
const closedUnder = new Set(['UND_ERR_SOCKET', 'ECONNRESET', 'EPIPE']);
const counts = { polls: 0, again: 0, failed: {} as Record<string, number>, events: 0 };

const watchOf = (path: string) =>
  path.endsWith('/*') ? { path: path.slice(0, -2), mode: 'subtree' } : { path, mode: 'node' };

async function browser(paths: string, index: number) {
  const response = await fetch(`${base}/events`, { headers: { accept: 'text/event-stream' } });
  const reader = response.body!.getReader();
  let text = '';
  let stream: string | undefined;
  while (stream === undefined) {
    const { value, done } = await reader.read();
    if (done) throw new Error(`the stream of browser ${index} ended: ${text}`);
    text += Buffer.from(value).toString('utf8');
    stream = /"stream":"([^"]+)"/.exec(text)?.[1];
  }
  const watched = await fetch(`${base}/events/${stream}`, {
    method: 'PUT',
    headers: { 'content-type': 'application/json', origin: url },
    body: JSON.stringify({ watches: paths.split(',').map(watchOf) }),
  });
  if (!watched.ok) throw new Error(`browser ${index}: ${watched.status} ${await watched.text()}`);
  void (async () => {
    for (;;) {
      const { value, done } = await reader.read();
      if (done) return;
      counts.events += Buffer.from(value).toString('latin1').split('\n\n').length - 1;
    }
  })().catch(() => undefined);
  // Spread the polls over the interval, as with real users.
  setTimeout(() => setInterval(() => void poll(), pollMs), (index * 7_919) % pollMs);
}

async function poll() {
  for (const resource of [`${base}/overview`, `${url}/api/clusters`]) {
    counts.polls += 1;
    const fault = await faultOf(resource);
    if (fault !== null) counts.failed[fault] = (counts.failed[fault] ?? 0) + 1;
  }
}

/** Returns the poll's error, or null on success. Like a browser, it retries once if a keep-alive connection was closed. */
async function faultOf(resource: string, again = false): Promise<string | null> {
  try {
    const answer = await fetch(resource, { signal: AbortSignal.timeout(waitMaxMs) });
    await answer.arrayBuffer();
    return answer.ok ? null : String(answer.status);
  } catch (error) {
    const { cause, name } = error as Error & { cause?: NodeJS.ErrnoException };
    const code = cause?.code ?? name;
    if (again || !closedUnder.has(code)) return code;
    counts.again += 1;
    return faultOf(resource, true);
  }
}

for (const [index, path] of paths.entries()) await browser(path, index);
process.stdout.write('ready\n');
process.on('SIGTERM', () => {
  process.stdout.write(`${JSON.stringify(counts)}\n`, () => process.exit(0));
});
