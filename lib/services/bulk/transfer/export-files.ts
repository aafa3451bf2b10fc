import 'server-only';
import { once } from 'node:events';
import { ZipFile } from 'yazl';
import { ApiError } from '@/lib/api/errors';
import { jobNodesMax } from '@/lib/api/jobs';
import type { LeftOutZnode } from '@/lib/api/transfer';
import { ownValueName } from '@/lib/api/file-trees';
import { isReadAsWritten } from '@/lib/data/imports/formats/zip';
import { FileNames } from '@/lib/data/imports/zip-export/file-names';
import { manifestName, manifestText } from '@/lib/data/imports/zip-export/manifest';
import { TimeSlice } from '@/lib/data/subtree/time-slice';
import type { WalkedZnode } from '@/lib/data/subtree/walk';
import { absolutePath, pathSuffix } from '@/lib/protocol/path';
import { reasonToLeaveOut } from './export-text';
import type { ExportContent } from './exports';

/**
 * Exports subtrees as a zip, such as a Solr configuration set. A znode with children becomes a folder, with its own
 * value in the file `.znode`. Ephemerals are skipped, because they belong to their sessions. A manifest names the znodes
 * that could not be read, and those whose files have other names.
 */

/** Larger archives need ZIP64, which not every program reads. */
const filesMax = 65_535;
const bytesMax = 0xffff_ffff;

type ZipEntry = readonly [name: string, data: Uint8Array];

/** A leaf without a value becomes an empty folder. */
function entriesOf(name: string, { stat, data }: WalkedZnode): ZipEntry[] {
  if (data !== null && (stat?.numChildren ?? 0) === 0) return [[name || ownValueName, data]];
  const folder = name === '' ? '' : `${name}/`;
  const entries: ZipEntry[] = folder === '' ? [] : [[folder, new Uint8Array()]];
  return data === null || data.byteLength === 0 ? entries : [...entries, [folder + ownValueName, data]];
}

const tooMany = (limit: string): ApiError =>
  new ApiError('TOO_MANY', `A zip holds at most ${limit}. Export a backup instead.`);

/** Nothing has been sent yet, so the caller gets this error instead of an empty zip. */
function requireNoneUnread(root: string, [unread]: readonly LeftOutZnode[]): void {
  if (unread === undefined) return;
  const path = absolutePath(root, unread.path);
  throw new ApiError('NO_AUTH', `The zip would be empty, because ${path} is masked or may not be read.`, {
    path,
  });
}

export async function exportFiles(
  content: ExportContent,
  emit: (part: Uint8Array) => Promise<void>,
): Promise<void> {
  const { root } = content;
  const zip = new ZipFile();
  const parts: Uint8Array[] = [];
  zip.outputStream.on('data', (part: Buffer) => parts.push(part));
  let bytes = 0;
  const send = async (): Promise<void> => {
    for (const part of parts.splice(0)) {
      bytes += part.byteLength;
      if (bytes > bytesMax) throw tooMany(`${bytesMax} bytes`);
      await emit(part);
    }
  };
  const written: string[] = [];
  // yazl queues entries without a limit, so each one is written before the next is added.
  const add = async ([name, data]: ZipEntry): Promise<void> => {
    if (written.push(name) > filesMax) throw tooMany(`${filesMax} files`);
    const output = once(zip.outputStream, 'data');
    if (name.endsWith('/')) zip.addEmptyDirectory(name);
    else zip.addBuffer(Buffer.from(data), name);
    await output;
  };
  const names = new FileNames();
  const leftOut: LeftOutZnode[] = [];
  const slice = new TimeSlice();
  for await (const found of content.nodes({ data: true })) {
    for (const node of found) {
      const path = pathSuffix(root, node.path);
      const why = reasonToLeaveOut(node);
      if (why === undefined) for (const entry of entriesOf(names.fileOf(path), node)) await add(entry);
      else if (why === 'ephemeral') content.noteLeftOut({ path: node.path, why }, node.data?.byteLength ?? 0);
      else if (leftOut.push({ path: path || '/', why }) > jobNodesMax)
        throw tooMany(`the names of ${jobNodesMax} unreadable znodes`);
      await send();
      await slice.yieldIfDue();
    }
  }
  if (written.length === 0) requireNoneUnread(root, leftOut);
  const coversOnly = content.coversOnly();
  if (names.renamed.size > 0 || leftOut.length > 0 || coversOnly !== undefined || !isReadAsWritten(written)) {
    const renamed = Object.fromEntries(names.renamed);
    await add([manifestName, Buffer.from(manifestText({ coversOnly, leftOut, renamed }))]);
  }
  const ended = once(zip.outputStream, 'end');
  zip.end();
  await ended;
  await send();
}
