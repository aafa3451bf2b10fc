import { readFileSync } from 'node:fs';
import { isNohup } from '@/lib/command/interrupt';

/**
 * Detects when the npm that started this process exits. npm forwards SIGTERM and SIGINT only to its shell, which does
 * not pass them on, and a killed npm forwards nothing. So the launcher polls all processes from its parent up to npm.
 */

export interface ProcessFacts {
  readonly parent: number;
  readonly session: number;
}

export interface ProcessTable {
  readonly pid: number;
  /** The current parent pid. On Windows it never changes. */
  parent(): number;
  /** Returns null if the process has exited, or the system does not report it. */
  facts(pid: number): ProcessFacts | null;
  /** Reads a variable from the process's initial environment. Returns null if it is unset or unavailable. */
  variable(pid: number, name: string): string | null;
  isRunning(pid: number): boolean;
}

type Environment = Readonly<Record<string, string | undefined>>;

/**
 * Returns a function that checks whether npm or a shell in between has exited. Returns null if this process should
 * outlive npm: npm did not start it, it was detached, or the script runs it in the background.
 */
export function npmWatch(
  env: Environment,
  table: ProcessTable = systemProcesses,
  platform: string = process.platform,
): (() => boolean) | null {
  if (env.npm_lifecycle_event === undefined || isInBackground(env.npm_lifecycle_script ?? '')) return null;
  if (platform === 'linux') return watchLinux(table);
  const parent = table.parent();
  // On Windows, the shell exits with npm.
  if (platform === 'win32') return () => !table.isRunning(parent);
  // On macOS, the shell has exec'd this process. A daemonized process has pid 1 as its parent.
  return parent === 1 ? null : () => table.parent() !== parent;
}

/** Whether `nohup` started this process or its npm, so that closing the terminal must not stop it. */
export function isUnderNohup(
  env: Environment,
  table: ProcessTable = systemProcesses,
  platform: string = process.platform,
): boolean {
  if (isNohup(env._)) return true;
  if (env.npm_lifecycle_event === undefined || platform !== 'linux') return false;
  // The script's shell may have overwritten `_`, so check npm's too.
  return isNohup(table.variable(linksToNpm(table).at(-1)?.parent ?? table.pid, '_'));
}

/** With `zoodeck &`, the shell exits immediately and the console must keep running. */
function isInBackground(script: string): boolean {
  return /(?<![&>])&(?![&>\d])/.test(script);
}

interface Link {
  readonly child: number;
  readonly parent: number;
}

/** Returns the chain from this process up to npm, which is the first ancestor without the script's variables. */
function linksToNpm(table: ProcessTable): Link[] {
  const scriptOf = (pid: number) =>
    ['npm_lifecycle_event', 'npm_lifecycle_script'].map((name) => table.variable(pid, name)).join('\n');
  const own = scriptOf(table.pid);
  const links: Link[] = [];
  let child = table.pid;
  for (;;) {
    const parent = table.facts(child)?.parent ?? 0;
    if (parent === 0) return links;
    links.push({ child, parent });
    if (scriptOf(parent) !== own) return links;
    child = parent;
  }
}

function watchLinux(table: ProcessTable): (() => boolean) | null {
  const self = table.facts(table.pid);
  // A session leader was detached on purpose, for example by setsid.
  if (self === null || self.session === table.pid) return null;
  const links = linksToNpm(table);
  const between = links.slice(0, -1).map(({ parent }) => parent);
  // This runs in a terminal opened by a program under npm, such as an editor, and is not npm's script.
  if (between.includes(self.session)) return null;
  const sessions = links.map(({ parent }) => table.facts(parent)?.session);
  // Other users' processes can be hidden.
  if (sessions.includes(undefined)) return null;
  if (sessions.some((session) => session !== self.session)) {
    // The process was orphaned. Daemon tools do that on purpose, and their session leader exits too.
    return table.facts(self.session) === null ? null : () => true;
  }
  return () => links.some(({ child, parent }) => table.facts(child)?.parent !== parent);
}

const systemProcesses: ProcessTable = {
  pid: process.pid,
  parent: () => process.ppid,
  facts(pid) {
    const stat = readProc(pid, 'stat');
    // The program's name is in parentheses and may contain spaces.
    const [state, parent, , session] = stat.slice(stat.lastIndexOf(')') + 2).split(' ');
    if (session === undefined || state === 'Z') return null;
    return { parent: Number(parent), session: Number(session) };
  },
  variable(pid, name) {
    const found = readProc(pid, 'environ')
      .split('\0')
      .find((entry) => entry.startsWith(`${name}=`));
    return found?.slice(name.length + 1) ?? null;
  },
  isRunning(pid) {
    try {
      process.kill(pid, 0);
      return true;
    } catch (error) {
      return (error as NodeJS.ErrnoException).code === 'EPERM';
    }
  },
};

function readProc(pid: number, name: string): string {
  try {
    return readFileSync(`/proc/${pid}/${name}`, 'latin1');
  } catch {
    return '';
  }
}
