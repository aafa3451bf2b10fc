import { spawn, type ChildProcess, type SerializationType } from 'node:child_process';
import path from 'node:path';

/**
 * Starts `dist/<name>.js` as a process beside the console, with a channel to it. The program must end when the channel closes.
 * Ctrl-C in the terminal reaches the console alone, which then ends the others.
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
