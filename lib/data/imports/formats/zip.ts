import { isUtf8 } from 'node:buffer';
import { buffer } from 'node:stream/consumers';
import { crc32 } from 'node:zlib';
import { fromBufferPromise, getFileNameLowLevel, type Entry, type ZipFile } from 'yauzl';
import { isJunk, ownValueName, topFolderOf } from '@/lib/base/file-trees';
import { checkCount, checkedPath, importError, type ImportNode, type ParsedImport } from '../imported';

// Zip files need three libraries. yauzl reads foreign ones without trusting their sizes, yazl writes those above 4 GB,
// and fflate packs both in the browser and on the server.

/** Imports a zip, such as a Solr configuration set: each file becomes a znode with a value, and each folder a parent. */

const unpackedBytesMax = 128 * 1_048_576;

const utf8Flag = 0x800;
const unicodeNameField = 0x7075;
/** File names as Chinese Windows encodes them. Names in other languages rarely match. */
const chinese = /^(?:[\0-\x7f]|[\xa1-\xf7][\xa1-\xfe])*$/;
const fileKinds = 0o170000;
const symbolicLink = 0o120000;

export function isZip(file: Uint8Array): boolean {
  return file[0] === 0x50 && file[1] === 0x4b && (file[2] === 3 || file[2] === 5);
}

/** Many programs use an encoding other than the one that they declare. */
function nameOf({ fileNameRaw: raw, generalPurposeBitFlag: flags, extraFields }: Entry): string {
  const isDeclared = (flags & utf8Flag) !== 0 || extraFields.some(({ id }) => id === unicodeNameField);
  const name = isDeclared
    ? getFileNameLowLevel(flags, raw, extraFields, false)
    : isUtf8(raw)
      ? raw.toString('utf8')
      : chinese.test(raw.toString('latin1'))
        ? new TextDecoder('gb18030').decode(raw)
        : getFileNameLowLevel(flags, raw, extraFields, false);
  return name.replaceAll('\\', '/').replace(/^(\.?\/)+/, '');
}

async function bytesOf(zip: ZipFile, entry: Entry, name: string): Promise<Buffer> {
  const shown = name.slice(0, 200);
  if (entry.isEncrypted()) throw importError(`${shown} is encrypted; pack the files without a password`);
  if (!entry.canDecodeFileData())
    throw importError(
      `${shown} is packed by method ${entry.compressionMethod}; pack the files as a plain zip`,
    );
  const data = await buffer(await zip.openReadStreamPromise(entry));
  if (crc32(data) !== entry.crc32) throw importError(`${shown} is damaged`);
  return data;
}

async function entriesOf(zip: ZipFile): Promise<Map<string, Entry>> {
  const entries = new Map<string, Entry>();
  let bytes = 0;
  for await (const entry of zip.eachEntry()) {
    const name = nameOf(entry);
    if (name === '') continue;
    if (entries.has(name)) throw importError(`${name.slice(0, 200)} appears twice`);
    entries.set(name, entry);
    checkCount(entries.size);
    bytes += entry.uncompressedSize;
  }
  if (bytes > unpackedBytesMax)
    throw importError(
      `it has ${bytes} bytes when decompressed, and at most ${unpackedBytesMax} can be imported`,
    );
  return entries;
}

async function read(zip: ZipFile, keepTop: boolean): Promise<ParsedImport> {
  const entries = await entriesOf(zip);
  if (entries.has('[Content_Types].xml'))
    throw importError('it is an Excel or Word file; save it as CSV UTF-8, with the columns path and value');
  if (entries.has('mimetype') && entries.has('content.xml'))
    throw importError('it is a LibreOffice file; save it as CSV in UTF-8, with the columns path and value');
  const wanted = [...entries].filter(([name]) => !isJunk(name));
  if (wanted.length === 0) throw importError('it has no files');
  const top = keepTop ? null : topFolderOf(wanted.map(([name]) => name));
  const pathOf = (name: string): string =>
    `/${top === null ? name : name.slice(top.length + 1)}`.replace(/\/+$/, '');
  const nodes: ImportNode[] = [];
  const left = [...entries.keys()].filter(isJunk).map((name) => ({ path: `/${name}`, why: 'junk' as const }));
  const links: { path: string; why: 'link' }[] = [];
  const ownValue = new RegExp(`(^|/)\\${ownValueName}$`);
  const valued = new Set(
    wanted.filter(([name]) => ownValue.test(name)).map(([name]) => pathOf(name.replace(ownValue, ''))),
  );
  for (const [name, entry] of wanted) {
    const path = checkedPath(pathOf(name.replace(ownValue, '')));
    const isLink = ((entry.externalFileAttributes >>> 16) & fileKinds) === symbolicLink;
    if (isLink) links.push({ path, why: 'link' });
    else if (name.endsWith('/') && valued.has(path)) continue;
    else if (name.endsWith('/')) nodes.push({ path, data: null, acl: null, isFolder: true });
    else nodes.push({ path, data: await bytesOf(zip, entry, name), acl: null });
  }
  return { format: 'files', nodes, deletes: [], unread: [], left: [...left, ...links] };
}

/** A single top-level folder becomes a znode only if `keepTop` is set. */
export async function parseZip(file: Buffer, keepTop: boolean): Promise<ParsedImport> {
  try {
    const zip = await fromBufferPromise(file, { lazyEntries: true, decodeStrings: false, autoClose: false });
    return await read(zip, keepTop);
  } catch (error) {
    if (!(error instanceof Error) || error.name === 'ApiError') throw error;
    throw importError(`it is not a readable zip file: ${error.message.replace(/\.$/, '')}`);
  }
}
