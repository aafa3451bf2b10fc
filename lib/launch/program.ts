import { spawn, type ChildProcess, type SerializationType } from 'node:child_process';
import path from 'node:path';

/**
 * Starts `dist/<name>.js` as a child process with an IPC channel. The program must exit when the channel closes. It is
 * detached, so Ctrl-C reaches only the console, which then stops it.
 */
export function startProgram(
  root: string,
  name: string,
  args: readonly string[],
  heapMb = 128,
  serialization: SerializationType = 'json',
): ChildProcess {
  const file = path.join(root, 'dist', `${name}.js`);
  return spawn(process.execPath, [`--max-old-space-size=${heapMb}`, file, ...args], {
    stdio: ['ignore', 'ignore', 'pipe', 'ipc'],
    serialization,
    detached: true,
    windowsHide: true,
  });
}
