import { spawn } from 'node:child_process';
import fs from 'node:fs';
import path from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import { print as say, printError } from '@/lib/command/output';
import { runMain } from '@/lib/command/run';
import { versionText } from '@/server/admin/version';
import { processLabel } from '@/server/config/jvm-flags';
import { requestStop } from '@/server/runtime/stop-pipe';
import { keyOptions } from '@/server/transport/tls-stores';
import { askFourLetterWord } from './ask';
import { apacheInPidFile, otherServerAnswered, sharedPidFile } from './other-server';
import { isRunning, locateServer, runningPid, type ServerFiles } from './server-process';
import { openOutput, purgeBeforeWriting, removeStartFiles, writePid } from './start-files';

/**
 * The commands of server/bin/zkServer except start-foreground, with the wording and exit codes of Apache's zkServer.sh:
 * 0 for success, 1 for failure, and 2 for invalid arguments.
 */

const usage =
  'Usage: zkServer [--config <conf-dir>] {start|start-foreground|stop|version|restart|status|print-cmd} [zoo.cfg]';

const startWaitMsMax = 15_000;
const stopWaitMsMax = 60_000;
const pollMs = 50;
const askTimeoutMs = 5_000;

function serverCommand(files: ServerFiles): string[] {
  const flags = (process.env.SERVER_NODE_FLAGS ?? '').split(/\s+/).filter((flag) => flag !== '');
  const program = fileURLToPath(new URL('./main.js', import.meta.url));
  return [process.execPath, ...flags, program, processLabel, files.configFile];
}

/** Returns '' if nothing answers. */
async function askSrvr({ host, keyStore }: ServerFiles, clientPort: number): Promise<string> {
  try {
    const keys = keyStore === null ? null : keyOptions('ssl.', keyStore);
    return await askFourLetterWord(host, clientPort, 'srvr', askTimeoutMs, keys);
  } catch {
    return '';
  }
}

/** Returns whether the process was started with another file. */
function noteSharedPidFile(files: ServerFiles, pid: number): boolean {
  const note = sharedPidFile(files, pid, process.env);
  if (note !== null) printError(note);
  return note !== null;
}

/** Returns the server's output from the byte offset `from` on. */
function outputSince(files: ServerFiles, from: number): string {
  return fs.readFileSync(files.outFile).subarray(from).toString('utf8');
}

/** Returns the last lines of the output, to show why a server did not start. */
function lastLines(text: string): string {
  const linesMax = 20;
  return text.trimEnd().split('\n').slice(-linesMax).join('\n');
}

async function start(files: ServerFiles): Promise<number> {
  const running = runningPid(files);
  if (running !== null) {
    say(`Starting zookeeper ... already running as process ${running}.`);
    noteSharedPidFile(files, running);
    return 1;
  }
  const apache = apacheInPidFile(files, process.env);
  if (apache !== null) {
    say(`Starting zookeeper ... already running as process ${apache.pid}.`);
    printError(apache.note);
    return 1;
  }
  const purged = await purgeBeforeWriting(files, process.env);
  const out = openOutput(files, purged);
  if (typeof out === 'string') {
    say('Starting zookeeper ... FAILED TO START');
    printError(out);
    return 1;
  }
  const outFrom = fs.fstatSync(out).size;
  const [command = '', ...args] = serverCommand(files);
  const env = { ...process.env, ZOODECK_IN_BACKGROUND: '1' };
  const child = spawn(command, args, {
    detached: true,
    windowsHide: true,
    stdio: ['ignore', out, out],
    env,
  });
  child.unref();
  fs.closeSync(out);
  if (child.pid === undefined) {
    say('Starting zookeeper ... SERVER DID NOT START');
    return 1;
  }
  const pidFailure = writePid(files, child);
  if (pidFailure !== null) {
    say('Starting zookeeper ... FAILED TO WRITE PID');
    printError(pidFailure);
    return 1;
  }
  const stopMs = Date.now() + startWaitMsMax;
  // As in Apache, a server that is still loading a large snapshot after this time counts as started.
  while (Date.now() < stopMs && child.exitCode === null && child.signalCode === null) {
    // Check the server's own output: if the port is in use, another server would answer a probe.
    const output = outputSince(files, outFrom);
    // A member that cannot bind its election port tries again for a few seconds, and then exits.
    if (output.includes('Serving clients at ') && !output.includes(' is not bound yet ')) break;
    await delay(pollMs);
  }
  if (child.exitCode === null && child.signalCode === null) {
    // The other members may not be started yet.
    const warnings = outputSince(files, outFrom).match(/(?<=^\S+ )WARN (?!Cannot open channel).*/gm);
    if (warnings !== null) printError(lastLines(warnings.join('\n')));
    say('Starting zookeeper ... STARTED');
    return 0;
  }
  say('Starting zookeeper ... FAILED TO START');
  printError(lastLines(outputSince(files, outFrom)));
  removeStartFiles(files);
  return 1;
}

async function stop(files: ServerFiles): Promise<number> {
  const pid = runningPid(files);
  if (pid === null) {
    say(
      `Stopping zookeeper ... no zookeeper to stop (could not find a running process in file ${files.pidFile})`,
    );
    const apache = apacheInPidFile(files, process.env);
    if (apache === null) fs.rmSync(files.pidFile, { force: true });
    else printError(apache.note);
    return 0;
  }
  noteSharedPidFile(files, pid);
  // On Windows a signal kills at once. That is left for a server that has no pipe yet, or is from an earlier release.
  const isRequested = process.platform === 'win32' && (await requestStop(pid));
  if (!isRequested) process.kill(pid, 'SIGTERM');
  const stopMs = Date.now() + stopWaitMsMax;
  while (isRunning(pid) && Date.now() < stopMs) await delay(pollMs);
  if (isRunning(pid)) {
    say(`Stopping zookeeper ... process ${pid} still runs after ${stopWaitMsMax / 1000} s`);
    return 1;
  }
  fs.rmSync(files.pidFile, { force: true });
  say('Stopping zookeeper ... STOPPED');
  return 0;
}

async function status(files: ServerFiles): Promise<number> {
  if (files.clientPort === null) {
    say('Unable to find either secure or unsecure client port in any configs. Terminating.');
    return 1;
  }
  const isSecure = files.keyStore !== null;
  say(`Client port found: ${files.clientPort}. Client address: ${files.host}. Client SSL: ${isSecure}.`);
  const answer = await askSrvr(files, files.clientPort);
  const mode = /^Mode: (.*)$/m.exec(answer)?.[1] ?? null;
  const other = answer === '' ? null : await otherServerAnswered(files, files.clientPort, mode, process.env);
  if (other === null && mode !== null) {
    say(`Mode: ${mode}`);
    return 0;
  }
  say(other ?? whyNoMode(files, answer));
  return 1;
}

function whyNoMode(files: ServerFiles, answer: string): string {
  if (answer.includes('not currently serving requests') && files.isMember === true)
    return 'Error contacting service: the member runs, but does not serve clients. It needs a leader, so more than half of the voters must run.';
  const pid = runningPid(files);
  const notRunning = 'Error contacting service. It is probably not running.';
  if (pid === null)
    return fs.existsSync(files.outFile)
      ? `${notRunning}\nSee the end of its log: ${files.outFile}`
      : notRunning;
  return noteSharedPidFile(files, pid)
    ? notRunning
    : `Error contacting service: process ${pid} runs, but does not answer srvr.`;
}

function printCommand(files: ServerFiles): number {
  const quoted = serverCommand(files).map((word) => `"${word}"`);
  say(
    `${quoted.join(' ')} > "${files.outFile}" 2>&1 < ${process.platform === 'win32' ? 'NUL' : '/dev/null'}`,
  );
  return 0;
}

async function main(argv: readonly string[]): Promise<number> {
  const [command = '', named = ''] = argv;
  if (command === 'version') {
    say(`ZooKeeper server of Zoodeck, version: ${versionText}`);
    return 0;
  }
  if (!['start', 'stop', 'restart', 'status', 'print-cmd'].includes(command)) {
    if (command === '' && named !== '')
      printError(`Using config: ${path.resolve(named)}${fs.existsSync(named) ? '' : ' (does not exist)'}`);
    printError(usage);
    return 2;
  }
  const configFile = path.resolve(named);
  printError(`Using config: ${configFile}`);
  const files = locateServer(configFile, process.env);
  switch (command) {
    case 'start':
      return start(files);
    case 'stop':
      return stop(files);
    case 'restart': {
      const stopped = await stop(files);
      return stopped === 0 ? start(files) : stopped;
    }
    case 'status':
      return status(files);
    default:
      return printCommand(files);
  }
}

void runMain(() => main(process.argv.slice(2)));
