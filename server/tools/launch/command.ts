import fs from 'node:fs';
import path from 'node:path';
import { isatty } from 'node:tty';
import { fileURLToPath } from 'node:url';
import { printError } from '@/lib/command/output';
import { runMain } from '@/lib/command/run';
import { beginSearch, type Caller } from './config-search';
import { handOver } from './hand-over';
import { nodeCommand } from './node-command';

/**
 * The package's command `zkServer`, and zkServer.cmd. Where there is a shell, the script server/bin/zkServer does the
 * work, because the bash files beside a zoo.cfg can also set the limits and the umask of the server's process.
 */

const bundles = path.dirname(fileURLToPath(import.meta.url));
const script = path.resolve(bundles, '../../server/bin/zkServer');

/** npm installs the command as a symbolic link, and `conf` is searched beside the link's folder. */
function binDir(): string {
  const called = process.argv[1]!;
  return process.env.ZOOBINDIR || path.dirname(fs.lstatSync(called).isSymbolicLink() ? called : script);
}

function runScript(shell: string, args: readonly string[]): Promise<number> {
  const env = { ...process.env, ZOOBINDIR: binDir(), ZOODECK_COMMAND_PID: String(process.pid) };
  return handOver(shell, [script, ...args], env);
}

function runOnWindows(args: readonly string[]): Promise<number> | number {
  const isGitBash = Boolean(process.env.MSYSTEM);
  const caller: Caller = {
    binDir: binDir(),
    hasApacheName: false,
    pid: String(process.pid),
    hasTerminal: isatty(0) || isatty(2),
    printError,
  };
  // Apache's zkServer.cmd takes no command, and runs the server in its window.
  const words = args.length === 0 && !isGitBash ? ['start-foreground'] : args;
  const step = beginSearch(words, process.env, caller);
  if (step.kind === 'fail') return step.exitCode;
  if (step.kind === 'run') {
    const command = nodeCommand(step.words, process.env, bundles);
    return handOver(process.execPath, command.args, { ...process.env, ...command.variables });
  }
  if (isGitBash) return runScript('sh', words);
  printError(
    `${path.resolve(step.envFile)} is a bash script, which cmd.exe and PowerShell cannot load. Nothing is started, because a setting in it may be missing.`,
  );
  printError('Set its variables, such as JVMFLAGS, in your terminal and rename the file, or use Git Bash.');
  return 1;
}

const given = process.argv.slice(2);
void runMain(() => (process.platform === 'win32' ? runOnWindows(given) : runScript('/bin/sh', given)));
