import { statSync } from 'node:fs';
import path from 'node:path';
import type { Command } from 'commander';
import { formatBytes } from '@/lib/base/format';
import { StartupError } from '../startup-error';
import {
  becomeOwner,
  command,
  readCliConfig,
  formatUtcMinute,
  print,
  printToStderr,
  type CliContext,
} from './accounts';

/** `zoodeck backup` and `zoodeck restore`. Their modules load only when they run, so that the console starts without them. */

interface Options {
  readonly config?: string;
  readonly data?: string;
  readonly force?: boolean;
}

export function backupCommand(context: CliContext): Command {
  return command('backup', "writes the console's data to one archive, also while the console runs")
    .argument('<file>', 'the archive to write, a zip file')
    .option('--force', 'replace the file if it exists')
    .action((file: string, options: Options) =>
      run('backup', (signal) => backUp(context, path.resolve(context.workingDir, file), options, signal)),
    );
}

export function restoreCommand(context: CliContext): Command {
  return command('restore', "restores the console's data from an archive; stop the console first")
    .argument('<file>', 'an archive that the command backup wrote')
    .option('--force', 'restore although the data folder has data, which is then moved aside')
    .action((file: string, options: Options) =>
      run('restore', (signal) => restore(context, path.resolve(context.workingDir, file), options, signal)),
    );
}

async function backUp(
  context: CliContext,
  file: string,
  options: Options,
  signal: AbortSignal,
): Promise<void> {
  const { writeArchive } = await import('../archive/write');
  const { dataDir } = readCliConfig(context, options);
  const { manifest, leftOut } = await writeArchive({ dataDir, file, force: options.force === true, signal });
  const size = formatBytes(statSync(file).size, 'en');
  print(`Backed up ${manifest.files.length} files of ${dataDir} to ${file} (${size}).`);
  if (leftOut.length > 0)
    printToStderr(`These entries of the data folder are not in the archive: ${leftOut.join(', ')}.`);
}

async function restore(
  context: CliContext,
  file: string,
  options: Options,
  signal: AbortSignal,
): Promise<void> {
  const [{ Archive }, { restoreArchive }] = await Promise.all([
    import('../archive/read'),
    import('../archive/restore'),
  ]);
  const { dataDir } = readCliConfig(context, options);
  // The owner of the data folder may not be allowed to open the archive.
  const archive = await Archive.open(file);
  try {
    becomeOwner(dataDir);
    const kept = await restoreArchive(archive, { dataDir, force: options.force === true, signal });
    print(`Restored the data of ${formatUtcMinute(Date.parse(archive.manifest.at))} UTC to ${dataDir}.`);
    if (kept !== null) print(`The data that was there before is in ${kept}.`);
  } finally {
    archive.close();
  }
}

/** A signal cancels the work gracefully, so that it removes its temporary files. */
async function run(name: string, work: (signal: AbortSignal) => Promise<void>): Promise<void> {
  const stop = new AbortController();
  for (const signal of ['SIGINT', 'SIGTERM'] as const) process.on(signal, () => stop.abort());
  try {
    await work(stop.signal);
  } catch (cause) {
    if (stop.signal.aborted)
      throw new StartupError(`The ${name} was cancelled. Nothing was changed.`, { cause });
    const { syscall, message } = cause as NodeJS.ErrnoException;
    throw syscall === undefined ? cause : new StartupError(`The ${name} failed: ${message}.`, { cause });
  }
}
