import { closeSync, mkdirSync, openSync, readFileSync, rmSync, writeSync } from 'node:fs';
import { createServer } from 'node:net';
import { tmpdir } from 'node:os';
import path from 'node:path';

/**
 * Ports for servers under test. A port in the system's ephemeral range (from 32768) may become the local end of any
 * connection before the server binds it, so these come from below that range. Test files run in parallel and must get
 * different ports, so each port is claimed with a file that holds the claimant's pid. Browsers and `fetch` refuse to
 * connect to certain ports, the highest of which is 10080.
 */
export const testPorts = { lowest: 10_081, highest: 31_000 };
/** One folder per user, because users cannot write to each other's. */
const claims = path.join(tmpdir(), `zoodeck-test-ports-${process.getuid?.()}`);
const claimed = new Set<number>();

process.on('exit', () => {
  for (const port of claimed) rmSync(claimOf(port), { force: true });
});

function claimOf(port: number): string {
  return path.join(claims, String(port));
}

function lives(pid: number): boolean {
  try {
    process.kill(pid, 0);
    return true;
  } catch (error) {
    return (error as NodeJS.ErrnoException).code === 'EPERM';
  }
}

/** Returns true if this process now owns the port until it exits. */
function claim(port: number): boolean {
  mkdirSync(claims, { recursive: true });
  for (;;) {
    try {
      const file = openSync(claimOf(port), 'wx');
      writeSync(file, String(process.pid));
      closeSync(file);
      claimed.add(port);
      return true;
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code !== 'EEXIST') throw error;
      let owner: string;
      try {
        owner = readFileSync(claimOf(port), 'utf8');
      } catch {
        continue; // Released in the meantime.
      }
      // An empty claim file is still being written.
      if (owner === '' || lives(Number(owner))) return false;
      rmSync(claimOf(port), { force: true });
    }
  }
}

function isFree(port: number): Promise<boolean> {
  const holder = createServer();
  return new Promise((resolve) => {
    holder.once('error', () => resolve(false));
    holder.listen(port, '127.0.0.1', () => holder.close(() => resolve(true)));
  });
}

function anyPort(room: number): number {
  const { lowest, highest } = testPorts;
  return lowest + Math.floor(Math.random() * (highest - lowest - room));
}

/** Returns `count` loopback ports that nothing listens on and that no other test gets. */
export async function freePorts(count: number): Promise<number[]> {
  const ports: number[] = [];
  while (ports.length < count) {
    const port = anyPort(0);
    if (claim(port) && (await isFree(port))) ports.push(port);
  }
  return ports;
}

export async function freePort(): Promise<number> {
  const [port] = await freePorts(1);
  return port!;
}

/** Offsets of an ensemble's ports from its first client port: four each for clients, quorum and election. */
const ensembleOffsets = [0, 7, 1007].flatMap((first) => [0, 1, 2, 3].map((index) => first + index));

/** The first client port for `npm start` with its ensemble. All twelve ports derived from it are free and claimed. */
export async function ensemblePorts(): Promise<number> {
  for (;;) {
    const base = anyPort(1_010);
    const ports = ensembleOffsets.map((offset) => base + offset);
    if (ports.every(claim) && (await Promise.all(ports.map(isFree))).every(Boolean)) return base;
  }
}
