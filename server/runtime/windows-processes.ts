import fs from 'node:fs';
import path from 'node:path';
import { runCommand, runPowerShell, type RunCommand } from './process-age';
import type { ProcessEntry, ProcessTable } from './process-table';

/** Lists the JVMs on Windows, which reveals neither their working directories nor their open files. */

interface Jvm extends ProcessEntry {
  readonly startedMs: number | null;
}

/** Base64 keeps the console's code page away from the paths. */
const script = [
  "$ErrorActionPreference = 'Stop';",
  "Get-CimInstance Win32_Process | Where-Object Name -In 'java.exe', 'javaw.exe' | ForEach-Object {",
  '$line = [Convert]::ToBase64String([Text.Encoding]::UTF8.GetBytes([string]$_.CommandLine));',
  "'{0} {1} {2}' -f $_.ProcessId, [int64]((Get-Date) - $_.CreationDate).TotalSeconds, $line }",
].join(' ');

const wordsOf = (line: string): string[] =>
  (line.match(/(?:"[^"]*"|[^\s"])+/g) ?? []).map((word) => word.replaceAll('"', ''));

function listJvms(run: RunCommand): Jvm[] | null {
  // PowerShell needs about a second to start, so it is asked only if there may be a JVM.
  const tasks = run('tasklist.exe', '/FO', 'CSV', '/NH');
  const named = [...(tasks ?? '').matchAll(/^"javaw?\.exe","(\d+)"/gim)];
  if (tasks !== null && named.length === 0) return [];
  const answer = runPowerShell(script, run);
  if (answer === null)
    return tasks === null
      ? null
      : named.map(([, pid]) => ({ pid: Number(pid), words: ['java'], startedMs: null }));
  return [...answer.matchAll(/^(\d+) (\d+) (\S*)/gm)].map(([, pid, seconds, line]) => ({
    pid: Number(pid),
    words: ['java', ...wordsOf(Buffer.from(line!, 'base64').toString()).slice(1)],
    startedMs: Date.now() - Number(seconds) * 1000,
  }));
}

export function windowsTable(run: RunCommand = runCommand): ProcessTable {
  let jvms: Jvm[] | null | undefined;
  const list = (): Jvm[] | null => (jvms === undefined ? (jvms = listJvms(run)) : jvms);
  const find = (pid: number): Jvm | undefined => list()?.find((one) => one.pid === pid);
  const hasDrive = (name: string): boolean => /^([a-z]:[\\/]|\\\\)/i.test(name);
  return {
    list,
    listeners: () => [],
    fileOf(pid, name) {
      if (hasDrive(name)) return path.win32.resolve(name);
      // Apache's sample has dataDir=/tmp/zookeeper. That is on the current drive, which is usually that of the zoo.cfg.
      const config = find(pid)?.words.at(-1) ?? '';
      const file = /^[\\/]/.test(name) && hasDrive(config) ? path.win32.resolve(config, name) : null;
      return file !== null && fs.existsSync(file) ? file : null;
    },
    detailsOf: (pid) => ({
      uid: null,
      startedMs: find(pid)?.startedMs ?? null,
      isPrivate: find(pid)?.words.length === 1,
    }),
    openLogs: () => [],
  };
}

/** libuv's UV_FS_O_EXLOCK, which shares the file with nobody. */
const openExclusively = 0x1000_0000;

/** Whether any process has the file open. Always false on other systems. */
export function isOpenOnWindows(file: string): boolean {
  if (process.platform !== 'win32') return false;
  try {
    fs.closeSync(fs.openSync(file, fs.constants.O_RDONLY | openExclusively));
    return false;
  } catch (error) {
    return (error as NodeJS.ErrnoException).code === 'EBUSY';
  }
}
