import { createHash } from 'node:crypto';
import { statSync } from 'node:fs';
import { openPromise, type Entry, type ZipFile } from 'yauzl';
import { StartupError } from '../startup-error';
import {
  archiveVersion,
  isSafeName,
  manifestHead,
  manifestName,
  manifestSchema,
  type ArchivedFile,
  type Manifest,
} from './format';

const manifestBytesMax = 64 * 1_048_576;

const quoted = (name: string): string => JSON.stringify(name.slice(0, 200));

/** The archive itself is at fault, so an older one may work. */
export class UnusableArchive extends StartupError {}

/** An archive whose manifest and names are valid. Contents are checked as they are read. */
export class Archive {
  private constructor(
    /** Names the archive in errors. */
    readonly file: string,
    private readonly zip: ZipFile,
    private readonly entries: ReadonlyMap<string, Entry>,
    readonly manifest: Manifest,
  ) {}

  /** `file` names the archive if `source` is only a decrypted copy of it. */
  static async open(source: string, file = source): Promise<Archive> {
    const found = statSync(source, { throwIfNoEntry: false });
    if (found === undefined) throw new StartupError(`${file} does not exist.`);
    if (!found.isFile()) throw new StartupError(`${file} is not a file.`);
    const zip = await openPromise(source, { autoClose: false, decodeStrings: false }).catch(
      (cause: unknown) => {
        if ((cause as NodeJS.ErrnoException).syscall !== undefined) throw cause;
        throw new UnusableArchive(
          `${file} is truncated, or is not an archive of "zoodeck backup". ` +
            'To restore a backup of znodes, use "zkData restore".',
          { cause },
        );
      },
    );
    try {
      const entries = await entriesOf(file, zip);
      const manifest = await manifestOf(file, zip, entries.get(manifestName));
      checkNames(file, entries, manifest);
      return new Archive(file, zip, entries, manifest);
    } catch (error) {
      zip.close();
      throw asDamage(file, error);
    }
  }

  /** Throws after the last chunk if the content does not match the manifest. */
  async *read({ name, sha256 }: ArchivedFile): AsyncGenerator<Buffer> {
    const hash = createHash('sha256');
    try {
      for await (const chunk of await this.zip.openReadStreamPromise(this.entries.get(name)!)) {
        hash.update(chunk as Buffer);
        yield chunk as Buffer;
      }
    } catch (error) {
      throw asDamage(this.file, error);
    }
    if (hash.digest('hex') !== sha256) throw damaged(this.file, `the checksum of ${name} is wrong`);
  }

  /** Where the file begins in the zip file. Reading it needs nothing that belongs to later files. */
  offsetOf({ name }: ArchivedFile): number {
    return this.entries.get(name)!.relativeOffsetOfLocalHeader;
  }

  close(): void {
    this.zip.close();
  }
}

export const damaged = (file: string, reason: string): StartupError =>
  new UnusableArchive(`The archive ${file} is damaged: ${reason}. Use another copy of it.`);

/** Operating system errors do not mean that the archive is damaged. */
const asDamage = (file: string, error: unknown): unknown =>
  error instanceof StartupError || (error as NodeJS.ErrnoException).syscall !== undefined
    ? error
    : damaged(file, (error as Error).message);

async function entriesOf(file: string, zip: ZipFile): Promise<Map<string, Entry>> {
  const entries = new Map<string, Entry>();
  for await (const entry of zip.eachEntry()) {
    const name = entry.fileNameRaw.toString('utf8');
    if (entries.has(name)) throw damaged(file, `it has ${quoted(name)} twice`);
    entries.set(name, entry);
  }
  return entries;
}

async function manifestOf(file: string, zip: ZipFile, entry: Entry | undefined): Promise<Manifest> {
  const foreign = new UnusableArchive(`${file} is not an archive of "zoodeck backup".`);
  if (entry === undefined || entry.uncompressedSize > manifestBytesMax) throw foreign;
  const chunks = (await (await zip.openReadStreamPromise(entry)).toArray()) as Buffer[];
  const json = JSON.parse(Buffer.concat(chunks).toString('utf8')) as unknown;
  const head = manifestHead.safeParse(json);
  if (!head.success) throw foreign;
  if (head.data.version > archiveVersion)
    throw new UnusableArchive(
      `${file} has format version ${head.data.version}, and this Zoodeck reads up to ${archiveVersion}. Upgrade Zoodeck first.`,
    );
  const manifest = manifestSchema.safeParse(json);
  if (manifest.success) return manifest.data;
  throw damaged(file, `${manifest.error.issues[0]!.path.join('.')} in ${manifestName} is not valid`);
}

function checkNames(file: string, entries: ReadonlyMap<string, Entry>, { files }: Manifest): void {
  const listed = new Set([manifestName]);
  for (const { name, bytes } of files) {
    if (!isSafeName(name))
      throw new UnusableArchive(`The archive ${file} has the unsafe entry name ${quoted(name)}.`);
    if (listed.has(name)) throw damaged(file, `its manifest lists ${name} twice`);
    listed.add(name);
    const size = entries.get(name)?.uncompressedSize;
    if (size === undefined) throw damaged(file, `${name} is missing`);
    if (size !== bytes) throw damaged(file, `${name} has ${size} bytes instead of ${bytes}`);
  }
  for (const name of entries.keys())
    if (!listed.has(name)) throw damaged(file, `its manifest does not list ${quoted(name)}`);
}
