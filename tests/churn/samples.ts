import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { get, type IncomingMessage } from 'node:http';
import path from 'node:path';
import { json } from 'node:stream/consumers';
import { cpuMs } from '../bench/proc';

/** Reads the memory of the processes that loaded memory-probe.ts. */

interface Report {
  readonly name: string;
  readonly heapUsed: number;
  readonly heapTotal: number;
  readonly external: number;
  readonly arrayBuffers: number;
  readonly handles: number;
}

const columns =
  'minute process pid rss anon file malloc heapUsed heapTotal external buffers handles fds cpuS';
const row = (cells: readonly (string | number)[]): string =>
  cells.map((cell) => String(cell).padStart(9)).join(' ');
export const heading = row(columns.split(' '));

function ask(socketPath: string, address: string): Promise<Report> {
  return new Promise<IncomingMessage>((resolve, reject) => {
    get({ socketPath, path: address, agent: false }, resolve).on('error', reject);
  }).then(json) as Promise<Report>;
}

/** Resident bytes of glibc's arenas: `[heap]` for the main thread, and mappings at multiples of 64 MiB for the others. */
function mallocBytes(pid: number): number {
  const mappings = readFileSync(`/proc/${pid}/smaps`, 'utf8').split(/^(?=[\da-f]+-)/m);
  const isArena = (text: string): boolean =>
    /^.*\[heap\]\n/.test(text) || /^7[\da-f]{4}[048c]000000-\S+ rw-p \S+ 00:00 0 *\n/.test(text);
  return mappings
    .filter(isArena)
    .reduce((sum, text) => sum + 1024 * Number(/^Rss: +(\d+)/m.exec(text)![1]), 0);
}

async function sampleOf(folder: string, pid: number, minute: number, isCollected: boolean): Promise<string> {
  const report = await ask(path.join(folder, String(pid)), isCollected ? '/collect' : '/');
  const status = readFileSync(`/proc/${pid}/status`, 'utf8');
  const resident = ['VmRSS', 'RssAnon', 'RssFile'].map(
    (field) => 1024 * Number(new RegExp(`^${field}:\\s+(\\d+)`, 'm').exec(status)![1]),
  );
  const { heapUsed, heapTotal, external, arrayBuffers } = report;
  const bytes = [...resident, mallocBytes(pid), heapUsed, heapTotal, external, arrayBuffers];
  return row([
    minute,
    report.name === 'launch' ? 'console' : report.name,
    pid,
    ...bytes.map((count) => (count / 2 ** 20).toFixed(1)),
    report.handles,
    readdirSync(`/proc/${pid}/fd`).length,
    (cpuMs(pid) / 1_000).toFixed(0),
    ...(isCollected ? ['collected'] : []),
  ]);
}

/** One line for each process. */
export async function samples(folder: string, minute: number, isCollected: boolean): Promise<string[]> {
  const pids = readdirSync(folder).map(Number);
  const running = pids.filter((pid) => existsSync(`/proc/${pid}`));
  // A child process may end while it is read.
  const results = await Promise.allSettled(running.map((pid) => sampleOf(folder, pid, minute, isCollected)));
  return results.flatMap((result) => (result.status === 'fulfilled' ? [result.value] : []));
}
