import { createServer } from 'node:net';
import { runCommand } from './process-age';

/**
 * Lets a process prove that it still runs, to those who cannot look it up. It listens at a local address that leaves no
 * file, and that the system frees when the process ends. Only Linux and Windows have such addresses.
 */

const prefixes: Partial<Record<NodeJS.Platform, string>> = { linux: '\0', win32: '\\\\.\\pipe\\' };
const prefix = prefixes[process.platform];

const addressOf = (token: string): string => `${prefix}zoodeck-${token}`;

/** Returns null if this process cannot listen. */
export function announcePresence(token: string): { close(): void } | null {
  if (prefix === undefined) return null;
  const listener = createServer((socket) => socket.destroy()).on('error', () => undefined);
  return listener.listen(addressOf(token)).unref().listening ? listener : null;
}

/** Node cannot wait for a connection in a blocking call, so a child process does. */
export function isPresent(token: string): boolean {
  const script = 'require("net").connect(JSON.parse(process.argv[1]), () => process.exit(0))';
  const address = JSON.stringify(addressOf(token));
  return prefix !== undefined && runCommand(process.execPath, '-e', script, address) !== null;
}
