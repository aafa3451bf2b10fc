import { createReadStream, statSync } from 'node:fs';
import { open } from 'node:fs/promises';
import path from 'node:path';
import { Command, Option } from 'commander';
import { formatBytes } from '@/lib/base/format';
import { archiveKeysError, archiveKeysOf, parseArchiveKeys } from '@/lib/config/resolve-archive';
import type { Secret } from '@/lib/config/secret';
import { readTextFile } from '@/lib/store/files/text-file';
import { print, printError } from '@/lib/command/output';
import { isTrialFolder, trialNote } from '../archive/trial';
import { configInputs, resolvePart } from '../read-config';
import { StartupError } from '../startup-error';
import { becomeOwner, command, readCliConfig, formatUtcMinute, type CliContext } from './accounts';
import { askIsTrial, canAsk } from './restore-question';

/** `zoodeck backup`, `restore` and `archive-key`. Their modules load only when they run, so that the console starts without them. */

interface Options {
  readonly config?: string;
  readonly data?: string;
  readonly force?: boolean;
  readonly key?: string;
  readonly trial?: boolean;
  readonly takeover?: boolean;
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
    .argument('<file>', 'an archive of the command backup, or a scheduled one')
    .option('--key <file>', 'the key of an encrypted archive (default: that of the configuration)')
    .option('--force', 'restore although the data folder has data, which is then moved aside')
    .option('--trial', 'the restored console always starts as a read-only rehearsal')
    .addOption(
      new Option(
        '--takeover',
        'the restored console replaces the current one (default without a terminal)',
      ).conflicts('trial'),
    )
    .action((file: string, options: Options) =>
      run('restore', (signal) => restore(context, path.resolve(context.workingDir, file), options, signal)),
    );
}

export function archiveKeyCommand(): Command {
  return new Command('archive-key')
    .description('prints a new key for scheduled archives; keep a copy of it outside this machine')
    .action(async () => print(await (await import('age-encryption')).generateX25519Identity()));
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
    printError(`These entries of the data folder are not in the archive: ${leftOut.join(', ')}.`);
}

async function restore(
  context: CliContext,
  file: string,
  options: Options,
  signal: AbortSignal,
): Promise<void> {
  const [{ Archive }, { restoreArchive }, { decryptTo, encryptedStart }] = await Promise.all([
    import('../archive/read'),
    import('../archive/restore'),
    import('../archive/encryption'),
  ]);
  const { dataDir, hasArchives } = readCliConfig(context, options);
  const isDecided = options.trial === true || options.takeover === true;
  // The owner of the data folder may not be allowed to open the archive and its key.
  let openArchive: Parameters<typeof restoreArchive>[0];
  const isEncrypted = await beginsWith(file, encryptedStart);
  if (isEncrypted) {
    const keys = keysOf(context, file, options);
    const source = await open(file);
    openArchive = async (copy) => {
      await decryptTo(copy, source.createReadStream(), { label: file, keys, signal });
      return Archive.open(copy, file);
    };
  } else {
    const archive = await Archive.open(file);
    openArchive = () => Promise.resolve(archive);
  }
  becomeOwner(dataDir);
  const { manifest, kept } = await restoreArchive(openArchive, {
    dataDir,
    force: options.force === true,
    keepsLogins: !isEncrypted,
    // Only a console with archives takes over. The data counts too, because this command often gets no configuration.
    isTrial: (hasUsedArchives) =>
      !isDecided && canAsk() && (hasArchives || hasUsedArchives)
        ? askIsTrial(signal)
        : options.trial === true,
    signal,
  });
  print(`Restored the data of ${formatUtcMinute(Date.parse(manifest.at))} UTC to ${dataDir}.`);
  if (kept !== null) print(`The data that was there before is in ${kept}.`);
  if (isTrialFolder(dataDir)) print(trialNote);
}

async function beginsWith(file: string, text: string): Promise<boolean> {
  if (statSync(file, { throwIfNoEntry: false })?.isFile() !== true) return false;
  const chunks = (await createReadStream(file, { end: text.length - 1 }).toArray()) as Buffer[];
  return Buffer.concat(chunks).toString() === text;
}

function keysOf(context: CliContext, file: string, { key, config }: Options): Secret[] {
  if (key !== undefined) {
    const text = readTextFile(path.resolve(context.workingDir, key));
    const error = archiveKeysError(text);
    if (error !== null) throw new StartupError(`${key} ${error}.`);
    return parseArchiveKeys(text);
  }
  const keys = resolvePart((collect) =>
    archiveKeysOf(configInputs({ config }, process.env, context.workingDir), collect),
  );
  if (keys.length > 0) return keys;
  throw new StartupError(`${file} is encrypted. Name the file with its key with --key.`);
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
