import fs from 'node:fs';
import path from 'node:path';
import { fileURLToPath } from 'node:url';
import { print as say, printError } from '@/lib/command/output';
import { runMain } from '@/lib/command/run';
import { versionText } from '@/server/admin/version';
import { processLabel } from '@/server/config/jvm-flags';
import { keyOptions } from '@/server/transport/tls-stores';
import { askFourLetterWord } from './ask';
import { folderUse, usersOf } from './folder-use';
import { otherServerAnswered, sharedPidFile } from './other-server';
import { locateServer, type ServerFiles } from './server-process';
import { serverInPidFile } from './start-files';
import { startInBackground } from './start-server';
import { stopServer, type StopResult } from './stop-server';

/**
 * The commands of server/bin/zkServer except start-foreground, with the wording and exit codes of Apache's zkServer.sh:
 * 0 for success, 1 for failure, and 2 for invalid arguments.
 */

const usage =
  'Usage: zkServer [--config <conf-dir>] {start|start-foreground|stop|version|restart|status|print-cmd} [zoo.cfg]';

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

async function start(files: ServerFiles): Promise<number> {
  const { isStarted, summary, notes } = await startInBackground(files, serverCommand(files));
  // Warnings come before the last line, and reasons after it.
  if (isStarted) notes.forEach(printError);
  say(`Starting zookeeper ... ${summary}`);
  if (!isStarted) notes.forEach(printError);
  return isStarted ? 0 : 1;
}

async function stop(files: ServerFiles): Promise<StopResult['state']> {
  const { state, summary, notes } = await stopServer(files);
  say(`Stopping zookeeper ... ${summary}`);
  notes.forEach(printError);
  return state;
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
  const user = usersOf(folderUse([files.dataDir])).find(({ server }) => server !== null);
  const pid = user?.pid ?? serverInPidFile(files)?.pid;
  const notRunning = 'Error contacting service. It is probably not running.';
  if (pid === undefined)
    return fs.existsSync(files.outFile)
      ? `${notRunning}\nSee the end of its log: ${files.outFile}`
      : notRunning;
  const note = sharedPidFile(files, pid, process.env);
  if (note !== null) printError(note);
  return note === null
    ? `Error contacting service: process ${pid} runs, but does not answer srvr.`
    : notRunning;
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
      return (await stop(files)) === 'stopped' ? 0 : 1;
    case 'restart':
      // As for `start`, a doubt is no reason to stay down.
      return (await stop(files)) === 'running' ? 1 : start(files);
    case 'status':
      return status(files);
    default:
      return printCommand(files);
  }
}

void runMain(() => main(process.argv.slice(2)));
