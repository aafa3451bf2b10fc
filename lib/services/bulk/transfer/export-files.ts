import 'server-only';
import { Zip, ZipDeflate } from 'fflate';
import { ApiError } from '@/lib/api/errors';
import { ownValueName } from '@/lib/base/file-trees';
import { pathBelow } from '@/lib/data/backup/write';
import { isEphemeral } from '@/lib/protocol/owners';
import { nearest } from '@/lib/data/subtree/roots';
import type { Walked } from '@/lib/data/subtree/walk';
import type { ExportRun } from './exports';

/**
 * Subtrees as a zip of files, such as a configuration set for Solr: a znode with children is a folder, and its own value is a file
 * `.znode` in it. Ephemerals are left out, since they belong to their sessions.
 */

/** What every program reads: more of either needs a later form of the format. */
const filesMax = 65_535;
const bytesMax = 0xffff_ffff;

/**
 * A leaf without a value is an empty folder. Folders are deflated too: Java refuses what is stored and has its size behind it, as
 * everything has that is written as a stream.
 */
function addTo(zip: Zip, name: string, { stat, data }: Walked): number {
  const isFolder = (stat?.numChildren ?? 0) > 0 || data === null;
  if (isFolder && name !== '') {
    const folder = new ZipDeflate(`${name}/`);
    zip.add(folder);
    folder.push(new Uint8Array(), true);
  }
  if (isFolder && (data === null || data.byteLength === 0)) return 1;
  const file = new ZipDeflate(isFolder ? `${name}/${ownValueName}`.replace(/^\//, '') : name || ownValueName);
  zip.add(file);
  file.push(data ?? new Uint8Array(), true);
  return isFolder ? 2 : 1;
}

export async function exportFiles(run: ExportRun, emit: (part: Uint8Array) => Promise<void>): Promise<void> {
  const root = nearest(run.roots);
  let parts: Uint8Array[] = [];
  let bytes = 0;
  const send = async (): Promise<void> => {
    const ready = parts;
    parts = [];
    for (const part of ready) {
      bytes += part.byteLength;
      if (bytes > bytesMax)
        throw new ApiError('TOO_MANY', `A zip holds at most ${bytesMax} bytes. Export a backup instead.`);
      if (part.byteLength > 0) await emit(part);
    }
  };
  const zip = new Zip((error, part) => {
    if (error !== null) throw error;
    parts.push(part);
  });
  let files = 0;
  for await (const found of run.nodes({ data: true })) {
    for (const node of found) {
      if (!node.readable || isEphemeral(node.stat?.ephemeralOwner ?? 0n)) continue;
      files += addTo(zip, pathBelow(node.path, root).slice(1), node);
      if (files > filesMax)
        throw new ApiError('TOO_MANY', `A zip holds at most ${filesMax} files. Export a backup instead.`);
      await send();
    }
  }
  zip.end();
  await send();
}
