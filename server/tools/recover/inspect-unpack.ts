import { spawn } from 'node:child_process';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { pipeline } from 'node:stream/promises';
import { createGunzip } from 'node:zlib';
import { onInterrupt } from '@/lib/command/interrupt';
import { temporaryFolder } from '@/lib/command/temporary-folder';
import { isGzip } from '@/lib/data/backup/text-lines';
import {
  beginsWith,
  headOf,
  isLoadable,
  magicOf,
  unpackers,
  type FoundFile,
} from '@/server/source/data-files';
import { neededPacked, type Layout } from '@/server/source/layout';
import { logFileName, snapshotFileName, type DataFile } from '@/server/storage/files';

/** Unpacks compressed logs and snapshots into a temporary folder, so that a report can describe their data. */

/** A folder may have years of compressed logs that no server needs. */
const oldFilesMax = 8;

/** The message is a sentence for users. */
export class UnreadError extends Error {}

interface Unpacked {
  readonly snapshots: readonly DataFile[];
  readonly logs: readonly DataFile[];
  /** Replaces the temporary paths in a text. */
  readonly original: (text: string) => string;
}

export const unpackedNameOf = ({ kind, zxid }: FoundFile): string =>
  kind === 'log' ? logFileName(zxid) : snapshotFileName(zxid, 'none');

export const unpackerOf = ({ format }: FoundFile): readonly string[] | null =>
  format in unpackers ? unpackers[format as keyof typeof unpackers] : null;

/** Leaves holes for zeros, because most of a log is preallocated space. */
function sparseWriter(target: string) {
  return async (chunks: AsyncIterable<Buffer>): Promise<void> => {
    const fd = fs.openSync(target, 'wx');
    try {
      let size = 0;
      for await (const chunk of chunks) {
        const isHole = chunk.equals(Buffer.alloc(chunk.length));
        for (let at = 0; !isHole && at < chunk.length;)
          at += fs.writeSync(fd, chunk, at, chunk.length - at, size + at);
        size += chunk.length;
      }
      fs.ftruncateSync(fd, size);
    } finally {
      fs.closeSync(fd);
    }
  };
}

async function runInto([program, ...words]: readonly string[], target: string): Promise<void> {
  const child = spawn(program!, words, { stdio: ['ignore', 'pipe', 'ignore'] });
  using _guard = onInterrupt(() => child.kill());
  const failure = new Promise<string | null>((resolve) => {
    child.once('error', () => resolve(`${program} is not installed`));
    child.once('close', (code) => resolve(code === 0 ? null : `${program} failed`));
  });
  await sparseWriter(target)(child.stdout).finally(() => child.stdout.destroy());
  const reason = await failure;
  if (reason !== null) throw new Error(reason);
}

async function unpack(file: FoundFile, target: string): Promise<void> {
  const command = unpackerOf(file);
  const isGz = isGzip(headOf(file.path)) && file.format === 'gz';
  try {
    if (command === null) throw new Error('its format is unknown');
    if (!isGz) await runInto([...command, file.path], target);
    else
      await pipeline(
        fs.createReadStream(file.path),
        createGunzip({ chunkSize: 1 << 20 }),
        sparseWriter(target),
      );
    if (!beginsWith(headOf(target), magicOf(file))) throw new Error(`its content is not a ${file.kind}`);
  } catch (error) {
    throw new UnreadError(
      `${file.path} cannot be unpacked in ${os.tmpdir()}: ${(error as Error).message}. Unpack it yourself as ${unpackedNameOf(file)}, or move it out of this folder if it has no data.`,
    );
  }
  const { atime, mtime } = fs.statSync(file.path);
  fs.utimesSync(target, atime, mtime);
}

/** Throws an UnreadError if a file that the last state needs cannot be unpacked. */
export async function withUnpacked<Result>(
  layout: Layout,
  use: (files: Unpacked) => Promise<Result>,
): Promise<Result> {
  const packed = [...layout.snapshots, ...layout.logs].filter((file) => !isLoadable(file));
  const needed = neededPacked(layout);
  const old = packed.filter((file) => !needed.includes(file)).slice(-oldFilesMax);
  using folder = packed.length === 0 ? null : temporaryFolder(path.join(os.tmpdir(), 'zkdata-'));
  const copies = new Map<FoundFile, string>();
  const readable = (files: readonly FoundFile[]): DataFile[] =>
    files
      .filter((file) => isLoadable(file) || copies.has(file))
      .map((file) => ({ path: copies.get(file) ?? file.path, zxid: file.zxid }));
  // The longest first, because log.1 is a part of log.10.
  const original = (text: string): string =>
    [...copies]
      .sort(([, a], [, b]) => b.length - a.length)
      .reduce((result, [file, copy]) => result.replaceAll(copy, () => file.path), text);
  for (const file of [...needed, ...old]) {
    const copy = path.join(folder!.path, unpackedNameOf(file));
    try {
      await unpack(file, copy);
      copies.set(file, copy);
    } catch (error) {
      if (needed.includes(file) || !(error instanceof UnreadError)) throw error;
    }
  }
  return await use({ snapshots: readable(layout.snapshots), logs: readable(layout.logs), original });
}
