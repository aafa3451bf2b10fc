import path from 'node:path';
import type { Command } from 'commander';
import { refuseDash } from '@/lib/command/file-names';
import { withInput, type InputFile } from '@/lib/command/input-file';
import { onInterrupt } from '@/lib/command/interrupt';
import { spanFileName } from '@/lib/data/history/spans';
import { formatZxid } from '@/lib/protocol/zxid';
import { build } from '@/server/recover/build';
import { RecoverError } from '@/server/recover/error';
import { namesIn } from '@/server/runtime/proc-files';
import { placeOfSource } from '@/server/source/find';
import type { CrcHelper } from '@/server/storage/snapshot-reader';
import type { CommandShell } from '../data/backup-commands';
import { holdData } from '../data/hold-data';
import { counted, Progress } from '../data/progress';
import { refusalFor } from '../folder-refusal';
import { folderUse } from '../folder-use';
import { epochFrom, membersOf, pointOf } from './build-options';
import { planLines, resultLines } from './build-text';

interface BuildGiven {
  readonly out?: string;
  readonly members?: string;
  readonly ids?: string;
  readonly at?: string;
  readonly epoch?: string;
  readonly logDir?: string;
  readonly ignoreDigests?: boolean;
  readonly includeDropped?: boolean;
  readonly dryRun?: boolean;
  readonly json?: boolean;
}

/** A server may still run on a member's folder that was removed, or on one that a killed build has left. */
function refuseOutInUse(out: string, ids: readonly number[]): void {
  const members = [...ids.map(String), ...namesIn(out)].map((name) => path.join(out, name));
  const refusal = refusalFor([out, ...members]);
  if (refusal !== null) throw new RecoverError('out', refusal);
}

/** A recorder lists its own files, and `build` starts again if it has removed one. */
async function holdSource(source: string, { logDir }: BuildGiven): Promise<Disposable | null> {
  const place = placeOfSource(source, { logDir });
  const isRecorder = typeof place !== 'string' && namesIn(place.logDir).includes(spanFileName);
  return isRecorder ? null : await holdData(place);
}

function isInUse(source: string, { logDir }: BuildGiven): boolean {
  const place = placeOfSource(source, { logDir });
  return typeof place !== 'string' && folderUse([place.snapDir, place.logDir]).state === 'used';
}

async function runBuild(
  { path: source, name, named }: InputFile,
  given: BuildGiven,
  { out, printError }: CommandShell,
  crcHelper: CrcHelper,
): Promise<void> {
  const progress = new Progress();
  const print = (lines: readonly string[]): void => {
    progress.clear();
    for (const line of lines) out.line(named(line));
    out.flush();
  };
  try {
    const members = membersOf(source, given);
    if (given.out && !given.dryRun) refuseOutInUse(given.out, members.ids);
    using held = await holdSource(source, given);
    const result = await build({
      source,
      logDir: given.logDir,
      out: given.out,
      ...members,
      at: given.at === undefined ? undefined : pointOf(given.at),
      epoch: given.epoch === undefined ? undefined : epochFrom(given.epoch),
      ignoresDigests: given.ignoreDigests,
      includesDropped: given.includeDropped,
      isDryRun: given.dryRun,
      isSourceUsed: held !== null && isInUse(source, given),
      nowMs: Date.now(),
      crcHelper,
      onInterrupt,
      onProgress: (_, znodes, transactions) =>
        progress.show(`Reading: ${counted(znodes, 'znode')}, ${counted(transactions, 'transaction')}`),
      onPlan: (plan) => print(given.json ? [] : planLines(plan)),
    });
    print(given.json ? [JSON.stringify({ ...result, source: name })] : resultLines(result));
  } catch (error) {
    progress.clear();
    if (!(error instanceof RecoverError)) throw error;
    const { code, lastReachableZxid: last, isUncertain } = error;
    const message = named(error.message);
    process.exitCode = code === 'unreachable' || code === 'verification' ? 1 : 2;
    const lastReachableZxid = last === null ? null : formatZxid(last);
    if (given.json) print([JSON.stringify({ error: { code, message, lastReachableZxid, isUncertain } })]);
    printError(message);
  }
}

export function addBuild(recover: Command, shell: CommandShell, crcHelper: CrcHelper): void {
  recover
    .command('build')
    .description('write fresh data folders for all members, with the state at a point in time')
    .argument('<source>', "a data folder, a zoo.cfg, a snapshot, or the console's recorder/CLUSTER folder")
    .option('--out <dir>', 'a new or empty folder, which gets one folder per member')
    .option('--members <count>', 'write the members 1 to count (default: those that the source lists, or 3)')
    .option('--ids <ids>', 'write the members with these server ids, such as 1,2,5')
    .option('--at <point>', 'the last transaction to keep: 0x100000007, or 2026-01-31T14:02:00Z')
    .option('--epoch <number>', "the new epoch (default: at least 10,000 above the source's)")
    .option('--log-dir <dir>', 'the dataLogDir, if it is a separate folder')
    .option('--ignore-digests', 'continue if the digests stop matching at an election')
    .option('--include-dropped', 'also apply logged transactions that a later snapshot lacks')
    .option('--dry-run', 'only print what would be lost')
    .option('--json', 'print one JSON object')
    .action((source: string, given: BuildGiven) => {
      refuseDash('--out', given.out, 'a folder');
      return withInput(source, (input) => runBuild(input, given, shell, crcHelper));
    });
}
