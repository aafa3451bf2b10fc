import type { ChildProcess } from 'node:child_process';
import fs from 'node:fs';
import path from 'node:path';
import { ConfigError } from '@/server/config/errors';
import { loadConfig } from '@/server/config/load';
import { createLog } from '@/server/runtime/log';
import { diskError } from '@/server/storage/errors';
import { loggedPurgeAtStart } from '@/server/storage/purge-log';
import { isUsedByApache } from './running-servers';
import type { Environment, ServerFiles } from './server-process';

/** The files that `zkServer start` itself writes, on a disk that may be full. */

/** Runs the server's first purge. Returns its lines for the server's log, or '' if it removed nothing. */
export async function purgeBeforeWriting(files: ServerFiles, env: Environment): Promise<string> {
  let lines = '';
  try {
    const { config } = loadConfig([files.configFile], env);
    await loggedPurgeAtStart(
      config,
      createLog((line) => void (lines += line)),
      (folders) => isUsedByApache(folders, env),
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

/** Removes the pid file, and the log if it is empty. */
export function removeStartFiles({ pidFile, outFile }: ServerFiles): void {
  for (const file of [pidFile, outFile]) {
    // Either may be a link, or a device such as /dev/null.
    const found = fs.lstatSync(file, { throwIfNoEntry: false });
    if (found?.isFile() && (file === pidFile || found.size === 0)) fs.rmSync(file, { force: true });
  }
}

/** If the file cannot be written, this ends the new server, which `stop` could not find, and returns the reason. */
export function writePid(files: ServerFiles, server: ChildProcess): string | null {
  try {
    fs.writeFileSync(files.pidFile, `${server.pid}\n`);
    return null;
  } catch (error) {
    server.kill('SIGKILL');
    removeStartFiles(files);
    return fatalLine(files.pidFile, error);
  }
}
