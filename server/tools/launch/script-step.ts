import path from 'node:path';
import { isatty } from 'node:tty';
import { fileURLToPath } from 'node:url';
import { shellLine, shellWord } from '@/lib/base/shell-line';
import { print, printError } from '@/lib/command/output';
import { runMain } from '@/lib/command/run';
import {
  beginSearch,
  resumeSearch,
  type Caller,
  type ConfigSearchState,
  type SearchStep,
} from './config-search';
import { nodeCommand } from './node-command';

/**
 * `zk-server-step.js PID PROGRESS ARGUMENT…` prints the shell code for the next step of server/bin/zkServer. The code
 * either sets `zoodeck_progress` and the variables for zkEnv.sh, or it sets the arguments for Node.
 */

function codeFor(step: SearchStep): string[] {
  if (step.kind === 'fail') return [`exit ${step.exitCode}`];
  const assignments = (variables: Readonly<Record<string, string>>): string[] =>
    Object.entries(variables).map(([name, value]) => `${name}=${shellWord(value)}`);
  if (step.kind === 'load') {
    const { folder, name, progress } = step;
    const variables = { ZOOCFGDIR: folder, ZOOCFG: name, zoodeck_progress: JSON.stringify(progress) };
    return [...assignments(variables), `set -- ${shellLine(progress.words)}`];
  }
  const { args, variables } = nodeCommand(
    step.words,
    process.env,
    path.dirname(fileURLToPath(import.meta.url)),
  );
  return [...assignments(variables), 'zoodeck_progress=', `set -- ${shellLine(args)}`];
}

const [pid = '', progress = '', ...args] = process.argv.slice(2);
const caller: Caller = {
  binDir: process.env.ZOOBINDIR ?? '.',
  hasApacheName: Boolean(process.env.ZOODECK_APACHE_NAME),
  pid,
  hasTerminal: isatty(0) || isatty(2),
  printError,
};
void runMain(() => {
  const step =
    progress === ''
      ? beginSearch(args, process.env, caller)
      : resumeSearch(JSON.parse(progress) as ConfigSearchState, process.env, caller);
  print(codeFor(step).join('\n'));
});
