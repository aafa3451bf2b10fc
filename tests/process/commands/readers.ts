import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import fs from 'node:fs';
import { Socket } from 'node:net';
import path from 'node:path';
import { buffer } from 'node:stream/consumers';
import { consoleEnv } from '../../support/console-env';
import { root } from '../../support/member';
import { until } from '../../support/wait';
import type { Scene, Staged } from './scene';

/** Runs a command with its output going to real files, pipes and devices. */

export type Condition =
  | 'a file'
  | 'a slow reader'
  | 'a closed pipe'
  | 'two closed pipes'
  | 'a full disk'
  | 'SIGTERM';

export interface Ran {
  /** The exit code, or the signal. */
  readonly code: number | string;
  readonly output: Buffer;
  readonly messages: string;
}

const { O_RDONLY, O_WRONLY, O_NONBLOCK } = fs.constants;
/** A command counts as waiting when it has not run for this long. Any other moment must give the same result. */
const quietMs = 150;

interface Target {
  readonly fd: number;
  read(): Promise<Buffer>;
}

const file = (name: string): Target => ({
  fd: fs.openSync(name, 'w'),
  read: () => fs.promises.readFile(name),
});

function pipeEnds(name: string): { reader: number; fd: number } {
  execFileSync('mkfifo', [name]);
  const reader = fs.openSync(name, O_RDONLY | O_NONBLOCK);
  return { reader, fd: fs.openSync(name, O_WRONLY) };
}

function closedPipe(name: string): Target {
  const { reader, fd } = pipeEnds(name);
  fs.closeSync(reader);
  return { fd, read: async () => Buffer.alloc(0) };
}

/** The pipe is full from the start, so that even the shortest answer has to wait. */
function fullPipe(name: string): Target {
  const { reader, fd } = pipeEnds(name);
  const filler = fs.openSync(name, O_WRONLY | O_NONBLOCK);
  const filled = fs.writeSync(filler, Buffer.alloc(4 << 20));
  fs.closeSync(filler);
  const read = async () => (await buffer(new Socket({ fd: reader, writable: false }))).subarray(filled);
  return { fd, read };
}

const fullDisk = (): Target => ({ fd: fs.openSync('/dev/full', 'w'), read: async () => Buffer.alloc(0) });

const targets: Record<Condition, readonly ((name: string) => Target)[]> = {
  'a file': [file, file],
  'a slow reader': [fullPipe, fullPipe],
  'a closed pipe': [closedPipe, file],
  'two closed pipes': [closedPipe, closedPipe],
  'a full disk': [fullDisk, file],
  SIGTERM: [fullPipe, file],
};

/** Returns the CPU time of a process and its descendants as text, or null if one of them is running. */
function restOf(pid: string): string | null {
  const fields = fs.readFileSync(`/proc/${pid}/stat`, 'utf8').split(') ')[1]!.split(' ');
  const children = fs.readFileSync(`/proc/${pid}/task/${pid}/children`, 'utf8').match(/\d+/g) ?? [];
  const others = children.map(restOf);
  return fields[0] !== 'S' || others.includes(null) ? null : [fields[11], fields[12], ...others].join();
}

function untilWaiting(pid: number, isOver: () => boolean): Promise<true> {
  let before: string | null = null;
  let since = 0;
  return until('it waits', () => {
    if (isOver()) return true;
    const now = restOf(`${pid}`);
    if (now === null || now !== before) since = Date.now();
    before = now;
    return Date.now() - since > quietMs || undefined;
  });
}

function hasEnded(group: number): true | undefined {
  try {
    process.kill(-group, 0);
    return undefined;
  } catch {
    return true;
  }
}

/**
 * SIGTERM arrives when the command first changes the scene's folder, or when it waits for its reader, who never reads.
 * A service gets it once it serves.
 */
export async function runWith(condition: Condition, staged: Staged, scene: Scene): Promise<Ran> {
  const streams = fs.mkdtempSync(path.join(scene.home, 'streams-'));
  const [output, messages] = targets[condition].map((make, index) => make(path.join(streams, `${index}`)));
  fs.writeFileSync(path.join(streams, 'input'), staged.input ?? '');
  const stdio = [fs.openSync(path.join(streams, 'input'), 'r'), output!.fd, messages!.fd];
  const [name, ...args] = staged.words;
  const child = spawn(path.join(root, 'server/bin', name!), args, {
    cwd: scene.folder,
    detached: true,
    stdio,
    env: { ...process.env, ...consoleEnv, ...scene.env } as unknown as NodeJS.ProcessEnv,
  });
  for (const fd of stdio) fs.closeSync(fd);
  const exited = once(child, 'exit').then(([code, signal]) => (code ?? signal) as number | string);
  const isOver = () => child.exitCode !== null || child.signalCode !== null;
  const stop = () => void (child.killed || child.kill('SIGTERM'));
  const watcher =
    condition === 'SIGTERM' && staged.serves === undefined
      ? fs.watch(scene.folder, { recursive: true })
      : undefined;
  watcher?.once('change', stop).on('error', () => {});
  try {
    if (staged.serves !== undefined)
      await until('it serves', async () => isOver() || (await staged.serves!()) || undefined);
    else if (condition === 'SIGTERM' || condition === 'a slow reader')
      await untilWaiting(child.pid!, () => isOver() || child.killed);
    if (staged.serves !== undefined || condition === 'SIGTERM') stop();
    const reading = condition === 'a slow reader' ? Promise.all([output!.read(), messages!.read()]) : null;
    await until('it ends', () => isOver() || undefined);
    await until('its children end', () => hasEnded(child.pid!));
    const [printed, said] = await (reading ?? Promise.all([output!.read(), messages!.read()]));
    return { code: await exited, output: printed, messages: said.toString() };
  } finally {
    watcher?.close();
    child.kill('SIGKILL');
  }
}
