import fs from 'node:fs';
import path from 'node:path';
import { ConfigError } from '@/server/config/errors';
import { loadConfig } from '@/server/config/load';
import { createLog } from '@/server/runtime/log';
import { isAsOldAs } from '@/server/runtime/process-age';
import { diskError } from '@/server/storage/errors';
import { loggedPurgeAtStart } from '@/server/storage/purge-log';
import { runningServers, type ServerProcess } from './running-servers';
import { livePid, type Environment, type ServerFiles } from './server-process';

/** The files that `zkServer start` itself writes, on a disk that may be full. */

/** Runs the server's first purge. Returns its lines for the server's log, or '' if it removed nothing. */
export async function purgeBeforeWriting(files: ServerFiles, env: Environment): Promise<string> {
  let lines = '';
  try {
    const { config } = loadConfig([files.configFile], env);
    await loggedPurgeAtStart(
      config,
      createLog((line) => void (lines += line)),
    );
  } catch (error) {
    // The server reports an invalid configuration.
    if (!(error instanceof ConfigError)) throw error;
  }
  return lines.includes('Removing file') ? lines : '';
}

/** A line like those of the server's fatal errors, which the console recognizes. */
function fatalLine(file: string, cause: unknown): string {
  const { exception = 'IOException', message } = diskError('Writing', file, cause);
  let line = '';
  createLog((text) => void (line = text)).error(
    `Unexpected exception, exiting abnormally: ${exception}. ${message}`,
  );
  return line.trimEnd();
}

/** Opens the server's log for appending, and adds `lines` if there is room. Returns the reason if it cannot be opened. */
export function openOutput({ outFile, pidFile }: ServerFiles, lines: string): number | string {
  let out: number;
  try {
    for (const file of [outFile, pidFile]) fs.mkdirSync(path.dirname(file), { recursive: true });
    out = fs.openSync(outFile, 'a');
  } catch (error) {
    return fatalLine((error as NodeJS.ErrnoException).path ?? outFile, error);
  }
  try {
    fs.writeSync(out, lines);
  } catch {
    // A server also runs if its log cannot be written.
  }
  return out;
}

/** The log and the pid file may each be a link, or a device such as /dev/null. */
function plainFile(file: string): fs.Stats | undefined {
  const found = fs.lstatSync(file, { throwIfNoEntry: false });
  return found?.isFile() ? found : undefined;
}

export function removePidFile({ pidFile }: ServerFiles): void {
  if (plainFile(pidFile) !== undefined) fs.rmSync(pidFile, { force: true });
}

/** Returns the reason if a server that has logged nothing could not write its log. Leaves no empty log. */
export function noteSilentExit({ outFile }: ServerFiles, ending: string): string {
  const line = `The server ended with ${ending}, and logged nothing.`;
  try {
    fs.appendFileSync(outFile, `${line}\n`);
    return line;
  } catch (error) {
    if (plainFile(outFile)?.size === 0) fs.rmSync(outFile, { force: true });
    return fatalLine(outFile, error);
  }
}

/**
 * Returns the server for which ZOOPIDFILE was written, whatever folder it uses. The pid file in a dataDir needs no such
 * care: if it names another folder's server, it was copied from there, or its pid was reused.
 */
export function serverInPidFile(files: ServerFiles): ServerProcess | null {
  const pid = process.env.ZOOPIDFILE === undefined ? null : livePid(files);
  if (pid === null || isAsOldAs(pid, files.pidFile) === false) return null;
  return runningServers().find((server) => server.pid === pid) ?? null;
}

/** Returns the reason if the file cannot be written. A server that has taken a shared file in the meantime keeps it. */
export function writePid(files: ServerFiles, pid: number): string | null {
  const other = serverInPidFile(files)?.pid ?? pid;
  if (other !== pid)
    return `ZOOPIDFILE=${files.pidFile} belongs to process ${other}. Give each server its own.`;
  try {
    fs.writeFileSync(files.pidFile, `${pid}\n`);
    return null;
  } catch (error) {
    if (plainFile(files.pidFile)?.size === 0) removePidFile(files);
    return fatalLine(files.pidFile, error);
  }
}
