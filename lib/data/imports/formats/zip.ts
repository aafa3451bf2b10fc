import { isAscii } from 'node:buffer';
import { buffer } from 'node:stream/consumers';
import { crc32 } from 'node:zlib';
import { fromBufferPromise, getFileNameLowLevel, type Entry, type ZipFile } from 'yauzl';
import { isJunk, ownValueName, topFolderOf } from '@/lib/api/file-trees';
import { decodeAs } from '@/lib/base/decode-text';
import { encodingName } from '@/lib/base/encodings';
import { encodingAdvice, type DecodeOptions } from '../decode';
import { checkCount, checkedPath, importError, type ImportNode, type ParsedImport } from '../imported';
import { manifestName, parseManifest, znodeOfFile } from '../zip-export/manifest';

// Zip files need three libraries. yauzl reads foreign ones without trusting their sizes, yazl writes ours,
// and fflate packs and unpacks in the browser.

/** Imports a zip, such as a Solr configuration set: each file becomes a znode with a value, and each folder a parent. */

const unpackedBytesMax = 128 * 1_048_576;

const utf8Flag = 0x800;
const unicodeNameField = 0x7075;
const fileKinds = 0o170000;
const symbolicLink = 0o120000;

export function isZip(file: Uint8Array): boolean {
  return file[0] === 0x50 && file[1] === 0x4b && (file[2] === 3 || file[2] === 5);
}

/** Returns null unless the name is ASCII, or the zip marks it as UTF-8 and it is. */
function markedNameOf({ fileNameRaw: raw, generalPurposeBitFlag: flags, extraFields }: Entry): string | null {
  const isMarked = (flags & utf8Flag) !== 0 || extraFields.some(({ id }) => id === unicodeNameField);
  const name = getFileNameLowLevel(utf8Flag, raw, extraFields, false);
  return (isMarked || isAscii(raw)) && !name.includes('\ufffd') ? name : null;
}

/** macOS and Info-ZIP write UTF-8 without marking it, and Windows writes the encoding of its language. */
function nameOf(entry: Entry, options: DecodeOptions): string {
  const { encoding = 'utf-8' } = options;
  const name = markedNameOf(entry) ?? decodeAs(entry.fileNameRaw, encoding);
  if (name !== null) return name.replaceAll('\\', '/').replace(/^(\.?\/)+/, '');
  const shown = entry.fileNameRaw.toString('latin1', 0, 200).replace(/[^ -~]/g, '?');
  throw importError(
    `the file name ${shown} is not ${encodingName(encoding)}; ${encodingAdvice(options)}, or pack the files with UTF-8 names`,
  );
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

async function entriesOf(zip: ZipFile, options: DecodeOptions): Promise<Map<string, Entry>> {
  const entries = new Map<string, Entry>();
  let bytes = 0;
  for await (const entry of zip.eachEntry()) {
    const name = nameOf(entry, options);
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

function refusalOf(names: readonly string[]): string | null {
  if (names.includes(manifestName)) return null;
  if (names.includes('[Content_Types].xml'))
    return 'it is an Excel or Word file; save it as CSV UTF-8, with the columns path and value';
  if (names.includes('mimetype') && names.includes('content.xml'))
    return 'it is a LibreOffice file; save it as CSV in UTF-8, with the columns path and value';
  return names.length === 0 ? 'it has no files' : null;
}

/** Whether a zip with these entries and no manifest is accepted, and keeps its top-level folder. */
export const isReadAsWritten = (names: readonly string[]): boolean =>
  refusalOf(names) === null && topFolderOf(names) === null;

async function read(zip: ZipFile, keepTop: boolean, options: DecodeOptions): Promise<ParsedImport> {
  const entries = await entriesOf(zip, options);
  const names = [...entries.keys()].filter((name) => !isJunk(name));
  const refusal = refusalOf(names);
  if (refusal !== null) throw importError(refusal);
  const top = topFolderOf(names);
  const folder = top === null ? '' : `${top}/`;
  const base = keepTop && top !== null ? `/${top}` : '';
  // An export that was unpacked and packed again has its manifest in the top-level folder.
  const own = entries.get(folder + manifestName);
  const manifest = own && parseManifest(await bytesOf(zip, own, manifestName));
  const wanted = [...entries].filter(([name, entry]) => !isJunk(name) && entry !== own);
  const pathOf = (name: string): string => {
    const file = `/${name.slice(folder.length)}`.replace(/\/+$/, '');
    return base + (manifest === undefined ? file : znodeOfFile(manifest, file));
  };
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
  const inBase = (path: string): string => (path === '/' ? base : base + path);
  const unread = (manifest?.leftOut ?? []).map(({ path }) => inBase(path));
  const covers = manifest?.coversOnly?.map(inBase);
  const hasUnmarked = entries.values().some((entry) => markedNameOf(entry) === null);
  const encoding = hasUnmarked ? (options.encoding ?? 'utf-8') : undefined;
  return { format: 'files', nodes, deletes: [], unread, covers, encoding, left: [...left, ...links] };
}

async function withZip<Result>(file: Buffer, use: (zip: ZipFile) => Promise<Result>): Promise<Result> {
  try {
    const zip = await fromBufferPromise(file, { lazyEntries: true, decodeStrings: false, autoClose: false });
    return await use(zip);
  } catch (error) {
    if (!(error instanceof Error) || error.name === 'ApiError') throw error;
    throw importError(`it is not a readable zip file: ${error.message.replace(/\.$/, '')}`);
  }
}

/** A single top-level folder becomes a znode only if `keepTop` is set. */
export const parseZip = (file: Buffer, keepTop: boolean, options: DecodeOptions): Promise<ParsedImport> =>
  withZip(file, (zip) => read(zip, keepTop, options));

/** Returns the names to which `encoding` applies, one in each line. */
export const unmarkedNames = (file: Buffer): Promise<Buffer> =>
  withZip(file, async (zip) => {
    checkCount(zip.entryCount);
    const lines: Buffer[] = [];
    for await (const entry of zip.eachEntry())
      if (markedNameOf(entry) === null) lines.push(entry.fileNameRaw, Buffer.from('\n'));
    return Buffer.concat(lines);
  });
