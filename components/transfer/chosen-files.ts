import type { Zippable } from 'fflate';
import { isJunk, topFolderOf } from '@/lib/api/file-trees';
import { decodeAs } from '@/lib/base/decode-text';
import type { Encoding } from '@/lib/base/encodings';

/** The server parses a single import file. Several files, a folder or a zip become one znode per file. */

export interface ChosenFile {
  /** The relative path, including the selected folder: `conf/lang/stopwords.txt`. An empty folder ends with a slash. */
  readonly name: string;
  /** Null for a folder. */
  readonly file: File | null;
}

export interface FileSelection {
  readonly files: readonly ChosenFile[];
  /** The names of the files that become znodes, to be shown with `zipName`. Null for a single file that the server parses. */
  readonly names: readonly string[] | null;
  /** The single top-level folder, if all files are in one. */
  readonly top: string | null;
}

export function listedFiles(list: FileList | null): ChosenFile[] {
  return [...(list ?? [])].map((file) => ({ name: file.webkitRelativePath || file.name, file }));
}

async function filesOf(entry: FileSystemEntry, prefix: string): Promise<ChosenFile[]> {
  const name = `${prefix}${entry.name}`;
  if (entry.isFile) {
    const file = await new Promise<File>((resolve, reject) =>
      (entry as FileSystemFileEntry).file(resolve, reject),
    );
    return [{ name, file }];
  }
  const reader = (entry as FileSystemDirectoryEntry).createReader();
  const found: ChosenFile[] = [];
  // `readEntries` returns batches of up to 100, and an empty one at the end.
  for (;;) {
    const batch = await new Promise<FileSystemEntry[]>((resolve, reject) =>
      reader.readEntries(resolve, reject),
    );
    if (batch.length === 0) break;
    for (const child of batch) for (const file of await filesOf(child, `${name}/`)) found.push(file);
  }
  return found.length === 0 ? [{ name: `${name}/`, file: null }] : found;
}

/** Takes all entries before the first `await`, because the browser clears the dropped items after the event. */
export async function droppedFiles({ items, files }: DataTransfer): Promise<ChosenFile[]> {
  const entries = [...items].map((item) => item.webkitGetAsEntry()).filter((entry) => entry !== null);
  // Files dropped from another page or program may have no file system entries.
  if (entries.length === 0) return listedFiles(files);
  return (await Promise.all(entries.map((entry) => filesOf(entry, '')))).flat();
}

/** fflate returns one character for each byte of a name that the zip does not mark as UTF-8. */
export function zipName(name: string, encoding: Encoding): string {
  const bytes = Uint8Array.from(name, (character) => character.charCodeAt(0));
  return (/^[\0-\xff]*$/.test(name) ? decodeAs(bytes, encoding) : null) ?? name;
}

/** Returns null if the file is not a zip or cannot be listed here. The server then handles it. */
async function zipNames(file: File): Promise<string[] | null> {
  const [first, second] = new Uint8Array(await file.slice(0, 2).arrayBuffer());
  if (first !== 0x50 || second !== 0x4b) return null;
  const { unzipSync } = await import('fflate');
  const names: string[] = [];
  try {
    unzipSync(new Uint8Array(await file.arrayBuffer()), {
      filter: ({ name }) => {
        names.push(name);
        return false;
      },
    });
  } catch {
    return null;
  }
  return names;
}

export async function fileSelectionOf(files: readonly ChosenFile[]): Promise<FileSelection | null> {
  const [only] = files;
  if (only === undefined) return null;
  const isOne = files.length === 1 && only.file !== null && !only.name.includes('/');
  const all = isOne ? await zipNames(only.file!) : files.map(({ name }) => name);
  const names = all?.filter((name) => !isJunk(name)) ?? null;
  return { files, names, top: names && topFolderOf(names) };
}

/** Junk files are included without content, so that the plan can list them as skipped. */
export async function zipChosenFiles(files: readonly ChosenFile[], name: string): Promise<File> {
  const { zipSync } = await import('fflate');
  const contents: Zippable = {};
  for (const one of files) {
    const bytes = one.file === null || isJunk(one.name) ? new ArrayBuffer(0) : await one.file.arrayBuffer();
    contents[one.name] = new Uint8Array(bytes);
  }
  return new File([zipSync(contents, { level: 1 })], name, { type: 'application/zip' });
}
