import { spawn, type ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import fs from 'node:fs';
import path from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { onInterrupt } from '@/lib/command/interrupt';
import { attempt } from '@/server/runtime/proc-files';
import { lockHolder, removeLockDrafts } from '@/server/storage/lock';
import { inUseText } from './folder-refusal';
import { folderUse, usersOf } from './folder-use';
import { sharedPidFile } from './other-server';
import { pidIn, type ServerFiles } from './server-process';
import {
  noteSilentExit,
  openOutput,
  purgeBeforeWriting,
  removePidFile,
  serverInPidFile,
  writePid,
} from './start-files';

/**
 * `zkServer start`. Several may run at once, and share the log and the pid file. So a start writes the pid file only
 * when its own server has the folder's lock, and removes it only if it names that server.
 */

export interface StartResult {
  readonly isStarted: boolean;
  /** The end of Apache's line "Starting zookeeper ... ". */
  readonly summary: string;
  readonly notes: readonly string[];
}

const waitMsMax = 15_000;
const pollMs = 50;
const linesMax = 20;

const failure = (summary: string, ...notes: string[]): StartResult => ({ isStarted: false, summary, notes });
const isAlive = (child: ChildProcess): boolean => child.exitCode === null && child.signalCode === null;

function alreadyRunning(files: ServerFiles): StartResult | null {
  const [user] = usersOf(folderUse([files.dataDir, files.dataLogDir]));
  if (user?.server === null) return failure('FAILED TO START', inUseText(user));
  const server = user?.server ?? serverInPidFile(files);
  if (server === null) return null;
  const notes = [user && inUseText(user), sharedPidFile(files, server.pid, process.env)];
  return failure(`already running as process ${server.pid}.`, ...notes.flatMap((note) => note ?? []));
}

function lockOwner({ dataDir }: ServerFiles): number | null {
  const holder = lockHolder(path.join(dataDir, 'version-2'));
  return holder?.state === 'running' ? holder.pid : null;
}

/** A member that cannot bind its election port tries again for a few seconds, and then exits. */
const isServing = (output: string): boolean =>
  output.includes('Serving clients at ') && !output.includes(' is not bound yet ');

async function followStart(
  files: ServerFiles,
  child: ChildProcess,
  output: () => string,
): Promise<StartResult> {
  const pid = child.pid!;
  // As in Apache, a server that is still loading a large snapshot after this time counts as started.
  const stopMs = Date.now() + waitMsMax;
  const waitFor = async (isReached: () => boolean): Promise<void> => {
    while (isAlive(child) && Date.now() < stopMs && !isReached()) await delay(pollMs);
  };
  const kill = (): void => {
    child.kill('SIGKILL');
    for (const folder of [files.dataDir, files.dataLogDir])
      removeLockDrafts(path.join(folder, 'version-2'), pid);
  };
  {
    // Without its pid file, the server must not outlive this command.
    using _ = onInterrupt(kill);
    await waitFor(() => lockOwner(files) === pid);
    const owner = lockOwner(files) ?? pid;
    if (owner !== pid) {
      kill();
      return failure(`already running as process ${owner}.`);
    }
    const reason = isAlive(child) ? writePid(files, pid) : null;
    if (reason !== null) {
      child.ref();
      child.kill();
      await once(child, 'exit');
      return failure('FAILED TO WRITE PID', reason);
    }
  }
  // If the port is in use, another server would answer a probe.
  await waitFor(() => isServing(output()));
  if (isAlive(child)) {
    // The other members may not be started yet.
    const warnings = output().match(/(?<=^\S+ )WARN (?!Cannot open channel).*/gm) ?? [];
    return { isStarted: true, summary: 'STARTED', notes: warnings.slice(-linesMax) };
  }
  if (pidIn(files) === pid) removePidFile(files);
  const text = output().trimEnd() || noteSilentExit(files, child.signalCode ?? `code ${child.exitCode}`);
  return failure('FAILED TO START', ...text.split('\n').slice(-linesMax));
}

export async function startInBackground(
  files: ServerFiles,
  commandLine: readonly string[],
): Promise<StartResult> {
  const refusal = alreadyRunning(files);
  if (refusal !== null) return refusal;
  const out = openOutput(files, await purgeBeforeWriting(files, process.env));
  if (typeof out === 'string') return failure('FAILED TO START', out);
  const from = fs.fstatSync(out).size;
  const [command = '', ...args] = commandLine;
  const env = { ...process.env, ZOODECK_IN_BACKGROUND: '1' };
  const child = spawn(command, args, { detached: true, windowsHide: true, stdio: ['ignore', out, out], env });
  child.unref();
  fs.closeSync(out);
  if (child.pid === undefined) return failure('SERVER DID NOT START');
  const output = (): string => attempt(() => fs.readFileSync(files.outFile).subarray(from).toString()) ?? '';
  return followStart(files, child, output);
}
