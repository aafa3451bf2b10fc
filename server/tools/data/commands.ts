import fs from 'node:fs';
import path from 'node:path';
import { Command, InvalidArgumentError } from 'commander';
import { readStreamTexts } from '@/lib/command/input-file';
import { refuseDash, requireOneStandardInput } from '@/lib/command/file-names';
import { onlyPrints, out, printError } from '@/lib/command/output';
import { pathError } from '@/lib/protocol/path';
import { formatZxid } from '@/lib/protocol/zxid';
import { listSegments } from '@/lib/data/history/segments';
import { crcThread } from '@/server/storage/crc-thread';
import { StorageError } from '@/server/storage/errors';
import { addBackupCommands } from './backup-commands';
import { parseCredential, type Credential } from './cluster-client';
import { addCompareCommand } from './compare-command';
import { printHistory } from './history-print';
import { chopLog, repairLog, type CopyOptions } from './log-copy';
import { printLog } from './log-print';
import { dataLocationOf, logFiles, snapshotFile, withData, withPrinted } from './data-location';
import type { PrintRecorded } from './recorded-history';
import { runPurge } from './run-purge';
import { printSnapshot } from './snapshot-print';
import { verify, type VerifyFinding } from './verify';
import { zxidMax, zxidOf } from './zxid-option';
import { assumeStoppedOption, guardLogCopy } from '../folder-guard';
import { addRecoverCommands } from '../recover/command';

/** The subcommands of zkData. */

const exitFailed = 1;
/** A side of a comparison could be read only partially. */
const exitPartial = 3;
const retainCountMin = 3;

function countOf(text: string): number {
  if (!/^\d{1,9}$/.test(text) || Number(text) < retainCountMin)
    throw new InvalidArgumentError(`It must be a number of snapshots, ${retainCountMin} or more.`);
  return Number(text);
}

function authOf(text: string, before: readonly Credential[]): Credential[] {
  const credential = parseCredential(text);
  // An InvalidArgumentError would repeat the text, which may be a password.
  if (credential === null)
    throw new StorageError('--auth must be scheme:auth, such as digest:user:password.');
  return [...before, credential];
}

interface LogDirOption {
  readonly logDir?: string;
}

const logDirOption = ['--log-dir <dir>', 'the dataLogDir, if it is a separate folder'] as const;
const locationHelp = 'a dataDir, its version-2, or a zoo.cfg';

/** `bundle` is the running program, which also serves as the thread that computes checksums. */
export function zkDataCommands(bundle: URL): Command {
  const zkData = new Command('zkData').description(
    'Prints, verifies, compares, repairs and purges the data files of a ZooKeeper server. Backs up and recovers clusters.',
  );
  zkData
    .command('log')
    .description("print transaction logs, one entry per line, as Apache's TxnLogToolkit does")
    .argument('<file...>', 'log files, or folders: all their logs; - is standard input')
    .option('--json', 'one JSON object per line')
    .option('--from <zxid>', 'the first transaction to print', zxidOf)
    .option('--to <zxid>', 'the last one', zxidOf)
    .action(async (files: string[], options: { json?: boolean; from?: bigint; to?: bigint }) => {
      onlyPrints();
      const shape = { isJson: options.json === true, from: options.from ?? 0n, to: options.to ?? zxidMax };
      // A wrong name is reported before anything is printed.
      files.forEach(logFiles);
      for (const file of files)
        await withPrinted(file, ({ path: place, named }) => {
          for (const log of logFiles(place))
            if (!printLog(log, shape, out, (text) => printError(named(text)))) process.exitCode = exitFailed;
        });
    });
  zkData
    .command('history')
    .description('show who changed a znode or its descendants, when, and the previous values')
    .argument('<place>', `${locationHelp}, or the folder of a console's recorder`)
    .argument('<path>', 'a znode, such as /config')
    .option(...logDirOption)
    .option('--from <zxid>', 'the first transaction to print', zxidOf)
    .option('--to <zxid>', 'the last one', zxidOf)
    .option(
      '--json',
      'one JSON object per line, with values as base64 and ACLs; "before" is omitted if it is unknown',
    )
    .action(runHistory);
  zkData
    .command('snapshot')
    .description("print a snapshot, as Apache's SnapshotFormatter does")
    .argument('<file>', 'a snapshot, or a folder: its newest; - is standard input')
    .option('-d, --data', 'the data too, as base64')
    .option('--json', 'one JSON object per line, with ACLs')
    .action(async (file: string, options: { json?: boolean; data?: boolean }) => {
      onlyPrints();
      const shape = { isJson: options.json === true, hasData: options.data === true };
      await withPrinted(file, (input) => printSnapshot(snapshotFile(input.path), shape, out));
    });
  zkData
    .command('verify')
    .description('read everything: checksums, digests, order, gaps, epochs, myid; one line per finding')
    .argument('<place>', locationHelp)
    .option(...logDirOption)
    .option('--checksums-only', 'keep no tree in memory: digests are not checked')
    .option('--json', 'one JSON object per line')
    .action(runVerify);
  const shell = { out, printError, markFailed: () => (process.exitCode = exitFailed) };
  addCompareCommand(zkData, authOf, { ...shell, markPartial: () => (process.exitCode = exitPartial) });
  zkData
    .command('purge')
    .description("remove old snapshots and the logs that only they need, as Apache's zkCleanup does")
    .argument('<place>', locationHelp)
    .requiredOption('-n <count>', `snapshots to keep, ${retainCountMin} or more`, countOf)
    .option(...logDirOption)
    .option('--dry-run', 'only print what would be removed')
    .action(async (location: string, options: LogDirOption & { n: number; dryRun?: boolean }) => {
      await runPurge(
        dataLocationOf(location, options.logDir),
        options.n,
        options.dryRun === true,
        out,
        printError,
      );
    });
  addLogCopies(zkData);
  addBackupCommands(zkData, authOf, shell);
  addRecoverCommands(zkData, authOf, shell, crcThread(bundle));
  return zkData.hook('preAction', (_, command) => prepareFiles(command));
}

/** Refuses a `-` that can have no meaning, and reads piped credentials, before any work begins. */
function prepareFiles(command: Command): void {
  const given = command.opts<Record<string, string | string[] | undefined>>();
  const valuesOf = (...keys: string[]): string[] => keys.flatMap((key) => given[key] ?? []);
  for (const folder of valuesOf('logDir')) refuseDash('--log-dir', folder, 'a folder');
  for (const folder of valuesOf('folder')) refuseDash('--folder', folder, 'a folder');
  // A side of a comparison can name a subtree, as in `-:/app`.
  const files = command.args.map((word) => word.replace(/:\/.*/, ''));
  requireOneStandardInput([...files, ...valuesOf('authFile', 'clientConfiguration', 'against')]);
  readStreamTexts(valuesOf('authFile', 'clientConfiguration'));
}

interface CopyGiven {
  readonly out?: string;
  readonly inPlace?: boolean;
  readonly assumeStopped?: boolean;
}

const copyOptions = ({ out: file, inPlace }: CopyGiven): CopyOptions => {
  if (file !== undefined && inPlace) throw new StorageError('--out and --in-place cannot be used together.');
  return { out: file ?? null, isInPlace: inPlace === true };
};

async function guardedOptions(file: string, given: CopyGiven): Promise<CopyOptions> {
  const options = copyOptions(given);
  await guardLogCopy(file, options, given.assumeStopped === true);
  return options;
}

function addLogCopies(zkData: Command): void {
  const outOption = ['--out <file>', 'the new file, which must not exist yet; - is standard output'] as const;
  const inPlaceOption = [
    '--in-place',
    'replace the log with the copy, and keep the original under another name',
  ] as const;
  zkData
    .command('repair')
    .description("copy a log with checksums that match, as Apache's TxnLogToolkit -r does")
    .argument('<file>', 'a log file; the copy is <file>.repaired by default')
    .option(...outOption)
    .option(...inPlaceOption)
    .option(...assumeStoppedOption)
    .action(async (file: string, given: CopyGiven) =>
      repairLog(file, await guardedOptions(file, given), out, printError),
    );
  zkData
    .command('chop')
    .description("copy a log up to and including a transaction, as Apache's LogChopper does")
    .argument('<file>', 'a log file; the copy is <file>.chopped by default')
    .argument('<zxid>', 'the last transaction to keep', zxidOf)
    .option(...outOption)
    .option(...inPlaceOption)
    .option(...assumeStoppedOption)
    .action(async (file: string, last: bigint, given: CopyGiven) => {
      if (!(await chopLog(file, last, await guardedOptions(file, given), out, printError)))
        process.exitCode = exitFailed;
    });
}

/** Returns the folder with a recorder's history, or null if there is none. */
function recordedIn(location: string): string | null {
  if (fs.statSync(location, { throwIfNoEntry: false })?.isDirectory() !== true) return null;
  return [location, path.join(location, 'changes')].find((folder) => listSegments(folder).length > 0) ?? null;
}

/** Loaded from a separate bundle, because only this command needs SQLite. */
const recordedHistory = (): Promise<{ readonly printRecorded: PrintRecorded }> =>
  import(new URL('recorded-history.js', import.meta.url).href) as Promise<{
    readonly printRecorded: PrintRecorded;
  }>;

async function runHistory(
  location: string,
  znode: string,
  options: LogDirOption & { readonly from?: bigint; readonly to?: bigint; readonly json?: boolean },
): Promise<void> {
  onlyPrints();
  const fault = pathError(znode);
  if (fault !== null) throw new StorageError(`${znode} is not a valid znode path: ${fault}.`);
  const { from = 0n, to = zxidMax, json = false } = options;
  const wanted = { path: znode, from, to, isJson: json };
  const recorded = recordedIn(location);
  if (recorded !== null) return (await recordedHistory()).printRecorded(recorded, wanted, out, printError);
  if (!(await printHistory(dataLocationOf(location, options.logDir), wanted, out, printError)))
    process.exitCode = exitFailed;
}

async function runVerify(
  location: string,
  options: LogDirOption & { readonly checksumsOnly?: boolean; readonly json?: boolean },
): Promise<void> {
  const counts = { error: 0, warning: 0, note: 0 };
  const found = ({ level, message }: VerifyFinding): void => {
    counts[level] += 1;
    out.line(options.json ? JSON.stringify({ level, message }) : `${level}: ${message}`);
    out.flush();
  };
  const result = await verify(
    withData(dataLocationOf(location, options.logDir)),
    options.checksumsOnly === true,
    found,
  );
  if (counts.error > 0) process.exitCode = exitFailed;
  const digest = result.digest === null ? null : formatZxid(result.digest);
  if (options.json) {
    out.line(JSON.stringify({ level: 'end', ...result, zxid: formatZxid(result.zxid), digest, ...counts }));
    return;
  }
  out.line(
    `snapshots ${result.snapshots}, logs ${result.logs}, transactions ${result.transactions} up to ${formatZxid(result.zxid)}${digest === null ? '' : `, digest ${digest}`}: errors ${counts.error}, warnings ${counts.warning}`,
  );
}
