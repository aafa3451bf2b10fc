import fs from 'node:fs';
import path from 'node:path';
import { pipeline } from 'node:stream/promises';
import { ZipFile } from 'yazl';
import { archiveFileName, type ArchiveFailure, type ArchiveTask } from '@/lib/data/history/archive-messages';
import { readSpan, readSpans, spanFiles, spansWith, type HistorySpan } from '@/lib/data/history/spans';
import { epochOf } from '@/lib/protocol/zxid';
import { build, type BuildPlan } from '@/server/recover/build';
import type { LoadOptions } from '@/server/source/source';
import { transactionAt } from '@/server/recover/restore-point';
import { freeBytes, reservedBytes, sizedBases } from './span-folders';

/** Builds the members' data folders from a span of a running recorder, and packs them into a ZIP file. */

const attemptsMax = 3;
const fileMode = 0o100640;

export class ArchiveError extends Error {
  constructor(
    readonly kind: ArchiveFailure['kind'],
    message: string,
  ) {
    super(message);
  }
}

const mebibytes = (bytes: number): string => `${Math.ceil(bytes / 1_048_576)} MiB`;

const isSameSpan = (one: HistorySpan, other: HistorySpan): boolean =>
  one.bases.some((base) => other.bases.some(({ zxid, atMs }) => zxid === base.zxid && atMs === base.atMs));

/** Returns false if the file is gone. */
function link(file: string, folder: string): boolean {
  const target = path.join(folder, path.basename(file));
  try {
    fs.linkSync(file, target);
  } catch {
    if (!fs.existsSync(file)) return false;
    // Some file systems have no hard links.
    fs.copyFileSync(file, target);
  }
  return true;
}

/** The recorder gives up old files when the disk gets full, so a build must leave its reserve alone. */
function requireSpace(span: HistorySpan, { folder, ids }: ArchiveTask): void {
  const bases = sizedBases(span);
  const treeBytes = Math.max(...bases.map(({ snapshotBytes }) => snapshotBytes));
  const needed = treeBytes * (ids.length + 1) + reservedBytes(treeBytes);
  const free = freeBytes(folder);
  if (free < needed)
    throw new ArchiveError(
      'disk',
      `The build needs ${mebibytes(needed)} in ${folder}, and ${mebibytes(free)} are free.`,
    );
}

/** Links the span's files into `folder`, where the recorder cannot remove or move them. */
function pin(task: ArchiveTask, folder: string): HistorySpan {
  for (let attempt = 1; attempt <= attemptsMax; attempt += 1) {
    const spans = readSpans(task.tree);
    // A folder of an earlier release has no description until its recorder starts.
    const span = spans.length === 0 ? task.span : spans.find((one) => isSameSpan(one, task.span));
    if (span === undefined || spansWith([span], task.point).length === 0) break;
    requireSpace(span, task);
    fs.rmSync(folder, { recursive: true, force: true });
    fs.mkdirSync(folder);
    const files = [...spanFiles(span.folder, 'snapshot'), ...spanFiles(span.folder, 'log')];
    if (!files.every((file) => link(file.path, folder))) continue;
    // The recorder changes the description before the files.
    const after = spans.length === 0 ? span : readSpan(span.folder);
    if (after !== null && isSameSpan(after, span) && spansWith([after], task.point).length > 0)
      return { ...after, folder };
  }
  throw new ArchiveError('gone', 'The recorder has just removed the files of this point in time.');
}

/** Members' folders differ only in `myid`, so one on disk is enough. A ZIP file that is cut off cannot be opened. */
async function pack(member: string, ids: readonly string[], file: string): Promise<void> {
  const zip = new ZipFile();
  const names = fs.readdirSync(path.join(member, 'version-2'));
  for (const id of ids) {
    zip.addBuffer(Buffer.from(`${id}\n`), `${id}/myid`, { mode: fileMode });
    for (const name of names)
      zip.addFile(path.join(member, 'version-2', name), `${id}/version-2/${name}`, {
        mode: fileMode,
        compressionLevel: 1,
      });
  }
  const output = fs.createWriteStream(file, { mode: 0o600 });
  zip.once('error', (error: Error) => output.destroy(error));
  zip.end();
  await pipeline(zip.outputStream, output);
}

/** Returns the size of the archive. The plan's time is by the console's clock. */
export async function writeArchive(
  task: ArchiveTask,
  onPlan: (plan: BuildPlan) => void,
  options: Pick<LoadOptions, 'crcHelper' | 'onProgress'>,
): Promise<number> {
  const [source, out] = ['source', 'out'].map((name) => path.join(task.folder, name)) as [string, string];
  const span = pin(task, source);
  const { zxid, atMs } = transactionAt(span, task.point);
  for (const file of spanFiles(source, 'snapshot'))
    if (!span.bases.some((base) => base.snapshot === file.zxid && base.zxid <= zxid)) fs.rmSync(file.path);
  const { folders } = await build({
    source,
    out,
    at: { zxid },
    ids: [1],
    isCommitted: true,
    nowMs: task.nowMs,
    seenEpoch: epochOf(task.newestZxid),
    onPlan: (plan) => onPlan({ ...plan, at: atMs }),
    ...options,
  });
  fs.rmSync(source, { recursive: true });
  const file = path.join(task.folder, archiveFileName);
  await pack(folders[0]!, task.ids, file);
  fs.rmSync(out, { recursive: true });
  return fs.statSync(file).size;
}
