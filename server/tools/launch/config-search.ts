import fs from 'node:fs';
import path from 'node:path';
import { isStream } from '@/lib/command/file-names';
import { defaultConfig, findNamedConfig, type Invocation } from '../default-config';
import type { Environment } from '../server-process';

/**
 * Finds the zoo.cfg of a zkServer command, on every system. A configuration folder may have bash files, which can
 * change the result. Only a shell can load them, so the search pauses at such a folder, and resumes afterwards.
 */

export interface Caller {
  /** The folder of the command as it was called. Apache's layout has `conf` beside it. */
  readonly binDir: string;
  /** zkServer.sh looks for a bare file name in the current folder last, as Apache's does. */
  readonly hasApacheName: boolean;
  readonly pid: string;
  readonly hasTerminal: boolean;
  readonly printError: (text: string) => void;
}

/** The state of a search. It passes through the shell as JSON. */
export interface ConfigSearchState {
  /** The command and its arguments, without `--config`. */
  readonly words: readonly string[];
  /** Whether an argument or a variable named a configuration. */
  readonly isNamed: boolean;
  readonly isFolderNamed: boolean;
  /** The file that the only argument means. Null for other numbers of arguments. */
  readonly file: string | null;
  /** Whether the fallbacks for a missing file have been tried. */
  readonly isSettled: boolean;
}

export interface Pause {
  readonly kind: 'load';
  /** The first of the bash files that exists. */
  readonly envFile: string;
  /** The values of ZOOCFGDIR and ZOOCFG for zkEnv.sh. */
  readonly folder: string;
  readonly name: string;
  readonly progress: ConfigSearchState;
}

export type SearchStep =
  | Pause
  | { readonly kind: 'run'; readonly words: readonly string[] }
  | { readonly kind: 'fail'; readonly exitCode: number };

const envFileNames = ['zookeeper-env.sh', 'java.env'];
const commandsWithConfig = ['start', 'start-foreground', 'stop', 'restart', 'status', 'print-cmd'];

/** Unlike `path.join`, this keeps `..`, which may follow a symbolic link. */
const below = (folder: string, ...names: string[]): string => [folder, ...names].join(path.sep);

function isFile(file: string): boolean {
  try {
    return fs.statSync(file).isFile();
  } catch {
    return false;
  }
}

const installedConf = ({ binDir }: Caller): string => below(binDir, '..', 'conf');

/** The same default as that of zkEnv.sh, which other scripts source. */
function defaultFolder(env: Environment, caller: Caller): string {
  const folder = installedConf(caller);
  const names = [env.ZOOCFG || 'zoo.cfg', ...envFileNames];
  return names.some((name) => isFile(below(folder, name))) ? folder : 'conf';
}

/** Returns the file that an argument means, and the folder whose bash files apply to it. */
function locate(named: string, namedFolder: string, caller: Caller): { file: string; folder: string } {
  const installed = installedConf(caller);
  if (path.basename(named) !== named) {
    const nearest = isFile(below(installed, 'java.env')) ? installed : path.dirname(named);
    return { file: named, folder: namedFolder || nearest };
  }
  const folders = caller.hasApacheName ? [installed, 'conf', '.'] : ['.', installed, 'conf'];
  const folder = namedFolder || (folders.find((one) => isFile(below(one, named))) ?? folders.at(-1)!);
  return { file: below(folder, named), folder };
}

function enter(folder: string, progress: ConfigSearchState, env: Environment, caller: Caller): SearchStep {
  const name = env.ZOOCFG ?? '';
  const envFile = envFileNames.map((one) => below(folder, one)).find(isFile);
  if (envFile !== undefined) return { kind: 'load', envFile, folder, name, progress };
  const ZOOCFG = path.isAbsolute(name) ? name : below(folder, name || 'zoo.cfg');
  return resumeSearch(progress, { ...env, ZOOCFG }, caller);
}

export function beginSearch(args: readonly string[], env: Environment, caller: Caller): SearchStep {
  const hasOption = args[0] === '--config' && args.length > 1;
  const words = hasOption ? args.slice(2) : args;
  // A server reads its file again, and a reconfig writes it.
  const isStreamed = words[1] === '-' || (/^(re)?start$/.test(words[0] ?? '') && isStream(words[1] ?? ''));
  if (words.length === 2 && isStreamed) {
    caller.printError(`${words[1]} cannot be used: zkServer needs its zoo.cfg as a plain file.`);
    return { kind: 'fail', exitCode: 2 };
  }
  const namedFolder = (hasOption ? args[1] : env.ZOOCFGDIR) ?? '';
  // Two or more arguments are PORT DATADIR, or begin with -D.
  const located = words.length === 2 ? locate(words[1]!, namedFolder, caller) : null;
  const progress: ConfigSearchState = {
    words,
    isNamed: args.length > 1 || Boolean(env.ZOOCFG || env.ZOOCFGDIR),
    isFolderNamed: namedFolder !== '',
    file: located?.file ?? null,
    isSettled: words.length > 2,
  };
  if (words.length > 2 && namedFolder === '') return resumeSearch(progress, env, caller);
  return enter(located?.folder ?? (namedFolder || defaultFolder(env, caller)), progress, env, caller);
}

/** Returns the default zoo.cfg, or a copy beside it that has the given name. Null if the missing file has no substitute. */
function fallbackFor(progress: ConfigSearchState, env: Environment, caller: Caller): string | null {
  const { words, isNamed, isFolderNamed, file } = progress;
  const [command = '', named = ''] = words;
  const invocation: Invocation = {
    command,
    env,
    searched: [path.resolve(caller.binDir, '..'), process.cwd()],
    scriptPid: caller.pid,
    hasTerminal: caller.hasTerminal,
  };
  let found: string | null = null;
  if (!isNamed && !fs.existsSync(env.ZOOCFG ?? '')) {
    const config = defaultConfig(invocation);
    found = config.file;
    if (config.isNew) {
      caller.printError(`No zoo.cfg was found. Wrote ${found} for a standalone server at 127.0.0.1:2181.`);
      return found;
    }
  } else if (file !== null && command !== '' && !fs.existsSync(file)) {
    found = findNamedConfig(isFolderNamed ? file : named, invocation);
  }
  // The other commands always print this line.
  if (found !== null && command === 'start-foreground') caller.printError(`Using config: ${found}`);
  return found;
}

function finish({ words }: ConfigSearchState, file: string): SearchStep {
  return { kind: 'run', words: words.length > 2 ? words : [words[0] ?? '', file.replace(/^\.[\\/]/, '')] };
}

/** `env` has the variables as zkEnv.sh left them, so ZOOCFG includes its folder. */
export function resumeSearch(progress: ConfigSearchState, env: Environment, caller: Caller): SearchStep {
  const [command = ''] = progress.words;
  const file = progress.file ?? env.ZOOCFG ?? '';
  const needsConfig = command === '' || commandsWithConfig.includes(command);
  if (progress.isSettled || !needsConfig) return finish(progress, file);
  let found: string | null;
  try {
    found = fallbackFor(progress, env, caller);
  } catch (error) {
    caller.printError((error as Error).message);
    // Without a command, the usage follows.
    if (command === '') return finish(progress, '');
    return { kind: 'fail', exitCode: command === 'start-foreground' ? 2 : 1 };
  }
  if (found === null || command === '') return finish(progress, found ?? file);
  const settled = { ...progress, file: progress.file === null ? null : found, isSettled: true };
  return enter(path.dirname(found), settled, { ...env, ZOOCFG: found }, caller);
}
