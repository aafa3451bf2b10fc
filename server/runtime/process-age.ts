import { spawnSync } from 'node:child_process';
import fs from 'node:fs';

/** `ps` reports whole seconds, and some file systems store times with a resolution of two seconds. */
const toleranceSeconds = 3;
const timeoutMs = 10_000;
/** A list of processes includes the class path of every JVM. */
const outputBytesMax = 64 << 20;

/** Returns a command's output, or null if the command is missing, fails or times out. */
export type RunCommand = (command: string, ...args: string[]) => string | null;

export const runCommand: RunCommand = (command, ...args) => {
  const options = {
    encoding: 'utf8',
    timeout: timeoutMs,
    maxBuffer: outputBytesMax,
    windowsHide: true,
  } as const;
  const { status, stdout } = spawnSync(command, args, options);
  return status === 0 ? stdout : null;
};

export const runPowerShell = (script: string, run: RunCommand): string | null =>
  run('powershell.exe', '-NoProfile', '-NonInteractive', '-Command', script);

/**
 * Whether a process already existed when `file` was written, for systems without /proc. A process that started later
 * has only reused the pid. Returns null if the age of the process is unknown.
 */
export function isAsOldAs(
  pid: number,
  file: string,
  platform: string = process.platform,
  run: RunCommand = runCommand,
): boolean | null {
  const writtenMs = fs.statSync(file, { throwIfNoEntry: false })?.mtimeMs;
  if (writtenMs === undefined) return false;
  const seconds = platform === 'win32' ? secondsOnWindows(pid, run) : secondsByPs(pid, run);
  return seconds === null ? null : seconds + toleranceSeconds >= (Date.now() - writtenMs) / 1000;
}

/** Parses POSIX's `etime` format: `[[days-]hours:]minutes:seconds`. */
export function secondsByPs(pid: number, run: RunCommand): number | null {
  const answer = run('ps', '-o', 'etime=', '-p', String(pid)) ?? '';
  const [, days, hours, minutes, seconds] = /^\s*(?:(?:(\d+)-)?(\d+):)?(\d+):(\d+)\s*$/.exec(answer) ?? [];
  if (seconds === undefined) return null;
  return ((Number(days ?? 0) * 24 + Number(hours ?? 0)) * 60 + Number(minutes)) * 60 + Number(seconds);
}

function secondsOnWindows(pid: number, run: RunCommand): number | null {
  // Cast to an integer, because fractions are printed with the locale's decimal separator.
  const script = `[int64]((Get-Date) - (Get-Process -Id ${pid}).StartTime).TotalSeconds`;
  const answer = runPowerShell(script, run)?.trim() ?? '';
  return /^\d+$/.test(answer) ? Number(answer) : null;
}
