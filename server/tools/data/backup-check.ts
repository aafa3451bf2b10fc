import { createReadStream } from 'node:fs';
import { stat } from 'node:fs/promises';
import path from 'node:path';
import { withInput, type InputFile } from '@/lib/command/input-file';
import type { DataLoss } from '@/lib/api/backups';
import { hourMs } from '@/lib/base/duration';
import { BackupError } from '@/lib/data/backup/error';
import { listBackups, parseBackupName, toFolderError } from '@/lib/data/backup/folder';
import { missingPartsOf } from '@/lib/data/backup/format';
import { checkBackup, incompleteCountOf, type CheckedBackup } from '@/lib/data/backup/make';
import { compareFiles } from '@/lib/data/backup/series';
import { notedLossOf } from './backup-retention';
import { gapsText, lossText, partsText } from './backup-text';
import type { LineOutput } from '@/lib/command/output';
import { counted } from './progress';

/** `zkData check-backup`. An intact file is not good if it is incomplete, or if the cluster had lost its data when it was made. */

export interface CheckOptions {
  readonly maxAgeHours?: number;
  readonly failOnDeletions?: boolean;
}

interface IntactFile extends CheckedBackup {
  readonly file: string;
  /** Identifies the backups of the same server and paths. */
  readonly mark: string | undefined;
  /** The loss between this backup and the next one. */
  readonly loss: DataLoss | null;
}

/** Newest first. */
async function filesOf(location: string): Promise<string[]> {
  try {
    if (!(await stat(location)).isDirectory()) return [location];
    return (await listBackups(location, null)).map(({ name }) => path.join(location, name));
  } catch (error) {
    throw toFolderError(error, location);
  }
}

async function readIntact(file: string, newer: readonly IntactFile[]): Promise<IntactFile> {
  const checked = await checkBackup(file);
  const mark = parseBackupName(path.basename(file))?.mark;
  const next = newer.findLast((one) => one.mark === mark);
  const noted = await notedLossOf(file);
  const loss = noted ?? (next ? await compareFiles({ open: createReadStream }, file, next.file) : null);
  return { ...checked, file, mark, loss };
}

/** An earlier backup from before a loss, with at least twice the znodes. */
interface Shortfall {
  readonly file: string;
  /** Clients deleted the znodes. The tree was not emptied, replaced or set back. */
  readonly isDeletion: boolean;
}

function shortfallOf(backup: IntactFile, all: readonly IntactFile[]): Shortfall | undefined {
  const earlier = all.slice(all.indexOf(backup) + 1).filter(({ mark }) => mark === backup.mark);
  const lastReset = earlier.findIndex(({ loss }) => loss !== null && loss.kind !== 'deleted');
  const sinceReset = earlier.slice(0, Math.max(0, lastReset));
  const found = earlier.flatMap(({ file, head, loss }) => {
    if (loss === null || backup.nodes * 2 > loss.nodesBefore) return [];
    const wasRepaired = sinceReset.some(({ nodes }) => nodes * 2 > loss.nodesBefore);
    // After the repair, further exclusions explain the smaller file.
    if (wasRepaired && backup.head.exclude?.some((one) => !head.exclude?.includes(one))) return [];
    return { file, isDeletion: loss.kind === 'deleted' || wasRepaired };
  });
  return found.find(({ isDeletion }) => !isDeletion) ?? found[0];
}

function describe({ file, head, nodes, unread, masked, loss }: IntactFile): string {
  const missing = missingPartsOf(head);
  return [
    `${file}: ${counted(nodes, 'znode')} of ${head.cluster}:${(head.paths ?? [head.root]).join(' ')}, made ${head.at}`,
    ...(head.zxid === undefined ? [] : [`consistent at ${head.zxid}`]),
    ...(unread === 0 ? [] : [`${counted(unread, 'znode')} could not be read`]),
    ...(masked === 0 ? [] : [`the digests in the ACL of ${counted(masked, 'znode')} could not be read`]),
    ...(head.exclude === undefined ? [] : [`excluding ${head.exclude.join(' ')}`]),
    ...(nodes + unread === 1 && head.root === '/' && head.exclude === undefined ? ['the tree is empty'] : []),
    ...(missing.length === 0 ? [] : [`without ${partsText(missing)}`]),
    ...(loss === null ? [] : [`the last one before ${lossText(loss)}`]),
  ].join(', ');
}

const isComplete = (backup: IntactFile): boolean => incompleteCountOf(backup) === 0;

/** Prints the intact files. Returns the number of series whose newest backup is incomplete, or still lacks the lost data. */
function report(intact: readonly IntactFile[], failOnDeletions: boolean, out: LineOutput): number {
  const fails = (shortfall: Shortfall | undefined): boolean =>
    shortfall !== undefined && (failOnDeletions || !shortfall.isDeletion);
  for (const backup of intact) {
    const verdict = fails(shortfallOf(backup, intact))
      ? 'suspect'
      : isComplete(backup)
        ? 'good'
        : 'incomplete';
    out.line(`${verdict} ${describe(backup)}`);
  }
  const newest = intact.filter((backup) => intact.find(({ mark }) => mark === backup.mark) === backup);
  const shortfalls = newest.flatMap((backup) => shortfallOf(backup, intact) ?? []);
  for (const shortfall of shortfalls)
    out.line(
      fails(shortfall)
        ? `The newest backup lacks most of the data in ${shortfall.file}. Restore that file. If the loss was intended, move it out of the folder, with any older ones.`
        : `warning: Most of the znodes in ${shortfall.file} have been deleted. If that was not intended, restore that file. Use --fail-on-deletions to exit with 1.`,
    );
  const incomplete = newest.filter((backup) => !isComplete(backup));
  for (const backup of incomplete)
    out.line(
      `${backup.file} is incomplete${gapsText(backup.gaps, incompleteCountOf(backup))}. Back up with credentials that have READ and ADMIN, or exclude the subtrees that they may not read.`,
    );
  return shortfalls.filter(fails).length + incomplete.length;
}

async function checkLocation(
  input: InputFile,
  { maxAgeHours, failOnDeletions = false }: CheckOptions,
  out: LineOutput,
): Promise<number> {
  const files = await filesOf(input.path);
  const intact: IntactFile[] = [];
  for (const file of files) {
    try {
      intact.push({ ...(await readIntact(file, intact)), file: input.named(file) });
    } catch (error) {
      if (!(error instanceof BackupError)) throw error;
      out.line(`damaged ${input.named(file)}: ${error.message}`);
    }
  }
  const faults = files.length - intact.length + report(intact, failOnDeletions, out);
  if (files.length === 0) out.line(`${input.name} has no backup.`);
  const newest = intact
    .filter(isComplete)
    .reduce((most, { head }) => Math.max(most, Date.parse(head.at) || 0), 0);
  const isOld = maxAgeHours !== undefined && Date.now() - newest > maxAgeHours * hourMs;
  if (isOld && files.length > 0)
    out.line(`${input.name} has no good backup of the last ${maxAgeHours} hours.`);
  return faults + Number(files.length === 0 || isOld);
}

/** Reads backups completely. Returns the number of damaged files, incomplete series, unrepaired losses and locations without a recent backup. */
export async function runCheckBackup(
  locations: readonly string[],
  options: CheckOptions,
  out: LineOutput,
): Promise<number> {
  let faults = 0;
  for (const location of locations)
    faults += await withInput(location, (input) => checkLocation(input, options, out));
  return faults;
}
