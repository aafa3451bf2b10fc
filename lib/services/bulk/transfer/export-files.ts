import 'server-only';
import { Zip, ZipDeflate } from 'fflate';
import { ApiError } from '@/lib/api/errors';
import { ownValueName } from '@/lib/base/file-trees';
import { isEphemeral } from '@/lib/protocol/owners';
import { TimeSlice } from '@/lib/data/subtree/time-slice';
import type { WalkedZnode } from '@/lib/data/subtree/walk';
import { pathSuffix } from '@/lib/protocol/path';
import type { ExportContent } from './exports';

/**
 * Exports subtrees as a zip, such as a Solr configuration set. A znode with children becomes a folder, with its own
 * value in the file `.znode`. Ephemerals are skipped, because they belong to their sessions.
 */

/** Larger archives need ZIP64, which not every program reads. */
const filesMax = 65_535;
const bytesMax = 0xffff_ffff;

/**
 * A leaf without a value becomes an empty folder. Folders are deflated too, because Java rejects uncompressed entries
 * whose size follows their data, as it does in every streamed zip.
 */
function addTo(zip: Zip, name: string, { stat, data }: WalkedZnode): number {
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

export async function exportFiles(
  content: ExportContent,
  emit: (part: Uint8Array) => Promise<void>,
): Promise<void> {
  const { root } = content;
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
  const slice = new TimeSlice();
  for await (const found of content.nodes({ data: true })) {
    for (const node of found) {
      if (!node.readable || isEphemeral(node.stat?.ephemeralOwner ?? 0n)) continue;
      files += addTo(zip, pathSuffix(root, node.path).slice(1), node);
      if (files > filesMax)
        throw new ApiError('TOO_MANY', `A zip holds at most ${filesMax} files. Export a backup instead.`);
      await send();
      await slice.yieldIfDue();
    }
  }
  zip.end();
  await send();
}
