import { createReadStream, statSync } from 'node:fs';
import { open } from 'node:fs/promises';
import path from 'node:path';
import { Command, Option } from 'commander';
import { formatBytes } from '@/lib/base/format';
import { archiveKeysError, archiveKeysOf, parseArchiveKeys } from '@/lib/config/resolve-archive';
import type { Secret } from '@/lib/config/secret';
import { requireOneStandardInput } from '@/lib/command/file-names';
import {
  inputNameOf,
  readInputText,
  readStreamTexts,
  withInput,
  type InputFile,
} from '@/lib/command/input-file';
import { stopSignals } from '@/lib/command/interrupt';
import { out, print, printError } from '@/lib/command/output';
import { hasUsedArchives, trialNote } from '../archive/trial';
import { configInputs, resolvePart } from '../read-config';
import { StartupError } from '../startup-error';
import { becomeOwner, command, readCliConfig, formatUtcMinute, type CliContext } from './accounts';

/** `zoodeck backup`, `restore` and `archive-key`. Their modules load only when they run, so that the console starts without them. */

interface Options {
  readonly config?: string;
  readonly data?: string;
  readonly force?: boolean;
  readonly key?: string;
  readonly trial?: boolean;
  readonly takeover?: boolean;
}

const takeoverNote =
  'When this console starts, it takes over. Any other console that uses its archives becomes read-only, and makes no more backups.';
const waitingNote =
  'When this console starts, it takes over only if the current console has stopped or is gone. Otherwise it refuses to start, ' +
  'unless you add --takeover to replace that console, or --rehearsal to run beside it.';

const resolved = ({ workingDir }: CliContext, file: string): string =>
  file === '-' ? file : path.resolve(workingDir, file);

export function backupCommand(context: CliContext): Command {
  return command('backup', "writes the console's data to one archive, also while the console runs")
    .argument('<file>', 'the archive to write, a zip file; - is standard output')
    .option('--force', 'replace the file if it exists')
    .action((file: string, options: Options) =>
      backUp(context, resolved(context, file), options).catch(failureOf('backup')),
    );
}

export function restoreCommand(context: CliContext): Command {
  return command('restore', "restores the console's data from an archive; stop the console first")
    .argument('<file>', 'an archive of the command backup, or a scheduled one; - is standard input')
    .option('--key <file>', 'the key of an encrypted archive (default: that of the configuration)')
    .option('--force', 'restore although the data folder has data, which is then moved aside')
    .option('--trial', 'the restored console always starts as a read-only rehearsal')
    .addOption(
      new Option(
        '--takeover',
        'the restored console replaces the current one, even if that is running',
      ).conflicts('trial'),
    )
    .action((file: string, options: Options) => {
      const texts = [options.key, options.config].map((name) => name && resolved(context, name));
      requireOneStandardInput([file, ...texts]);
      readStreamTexts(texts);
      return withInput(resolved(context, file), (input) =>
        cancellable((signal) => restore(context, input, options, signal)).catch(failureOf('restore')),
      );
    });
}

export function archiveKeyCommand(): Command {
  return new Command('archive-key')
    .description('prints a new key for scheduled archives; keep a copy of it outside this machine')
    .action(async () => out.deliver(`${await (await import('age-encryption')).generateX25519Identity()}\n`));
}

async function backUp(context: CliContext, file: string, options: Options): Promise<void> {
  const { writeArchive } = await import('../archive/write');
  const { dataDir } = readCliConfig(context, options);
  const { manifest, output, bytes, leftOut } = await writeArchive({
    dataDir,
    file,
    force: options.force === true,
  });
  const size = formatBytes(bytes, 'en');
  output
    .messages(out)
    .line(`Backed up ${manifest.files.length} files of ${dataDir} to ${output.name} (${size}).`);
  if (leftOut.length > 0)
    printError(`These entries of the data folder are not in the archive: ${leftOut.join(', ')}.`);
}

async function restore(
  context: CliContext,
  { path: readable, name: file }: InputFile,
  options: Options,
  signal: AbortSignal,
): Promise<void> {
  const [{ Archive }, { restoreArchive }, { decryptTo, encryptedStart }] = await Promise.all([
    import('../archive/read'),
    import('../archive/restore'),
    import('../archive/encryption'),
  ]);
  const { dataDir, hasArchives } = readCliConfig(context, options);
  const mode = (['trial', 'takeover'] as const).find((name) => options[name] === true);
  // The owner of the data folder may not be allowed to open the archive and its key.
  let openArchive: Parameters<typeof restoreArchive>[0];
  await using files = new AsyncDisposableStack();
  const isEncrypted = await beginsWith(readable, encryptedStart);
  if (isEncrypted) {
    const keys = keysOf(context, file, options);
    const source = files.use(await open(readable));
    openArchive = async (copy) => {
      await decryptTo(copy, source.createReadStream(), { label: file, keys, signal });
      return Archive.open(copy, file);
    };
  } else {
    const archive = await Archive.open(readable, file);
    openArchive = () => Promise.resolve(archive);
  }
  // The copy of a stream belongs to the user who ran the command.
  const user = process.geteuid?.() ?? 0;
  using cleanUp = new DisposableStack();
  if (readable !== file) cleanUp.defer(() => process.seteuid?.(user));
  becomeOwner(dataDir);
  const { manifest, kept, accountNotes } = await restoreArchive(openArchive, {
    dataDir,
    force: options.force === true,
    keepsLogins: !isEncrypted,
    mode,
    signal,
  });
  print(`Restored the data of ${formatUtcMinute(Date.parse(manifest.at))} UTC to ${dataDir}.`);
  if (kept !== null) print(`The data that was there before is in ${kept}.`);
  for (const line of accountNotes) print(line);
  if (mode === 'trial') print(trialNote);
  // Only a console with archives takes over. The data counts too, because this command often gets no configuration.
  else if (hasArchives || hasUsedArchives(dataDir)) print(mode === 'takeover' ? takeoverNote : waitingNote);
}

async function beginsWith(file: string, text: string): Promise<boolean> {
  if (statSync(file, { throwIfNoEntry: false })?.isFile() !== true) return false;
  const chunks = (await createReadStream(file, { end: text.length - 1 }).toArray()) as Buffer[];
  return Buffer.concat(chunks).toString() === text;
}

function keysOf(context: CliContext, file: string, { key, config }: Options): Secret[] {
  if (key !== undefined) {
    const text = readInputText(resolved(context, key));
    const error = archiveKeysError(text);
    if (error !== null) throw new StartupError(`${inputNameOf(key)} ${error}.`);
    return parseArchiveKeys(text);
  }
  const keys = resolvePart((collect) =>
    archiveKeysOf(configInputs({ config }, process.env, context.workingDir), collect),
  );
  if (keys.length > 0) return keys;
  throw new StartupError(`${file} is encrypted. Name the file with its key with --key.`);
}

const failureOf =
  (name: string) =>
  (cause: unknown): never => {
    const { syscall, message } = cause as NodeJS.ErrnoException;
    throw syscall === undefined ? cause : new StartupError(`The ${name} failed: ${message}.`, { cause });
  };

/** A signal cancels a restore gracefully, so that it removes its temporary files and releases the folder. */
async function cancellable(work: (signal: AbortSignal) => Promise<void>): Promise<void> {
  const stop = new AbortController();
  const abort = (): void => stop.abort();
  using listeners = new DisposableStack();
  for (const signal of stopSignals()) {
    process.on(signal, abort);
    listeners.defer(() => process.off(signal, abort));
  }
  try {
    await work(stop.signal);
  } catch (cause) {
    if (!stop.signal.aborted) throw cause;
    throw new StartupError('The restore was cancelled. Nothing was changed.', { cause });
  }
}
