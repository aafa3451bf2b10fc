import { createHash } from 'node:crypto';
import { isJunk, ownValueName } from '@/lib/api/file-trees';
import { nodeName, parentPath } from '@/lib/protocol/path';
import { manifestName } from './manifest';

/** Gives znodes file names that Windows, macOS and Linux can unpack side by side, and that the import does not skip. */

const nameBytesMax = 255;
/** macOS allows 1,024 bytes, including the folder into which the zip is unpacked. */
const pathBytesMax = 768;
const keptBytes = 64;

const forbidden = /[\\:*?"<>|]|[. ]$/g;
const device = /^(con|prn|aux|nul|conin\$|conout\$|(com|lpt)[\d¹²³]) *(\.|$)/i;

const escaped = (character: string): string => `%${Buffer.from(character).toString('hex').toUpperCase()}`;

/** File systems that ignore case and Unicode normalization take two names with the same key for one. */
const keyOf = (name: string): string => name.normalize('NFD').toUpperCase().toLowerCase();

function portableName(name: string): string {
  const plain = name.replace(forbidden, escaped).replace(/~$/, escaped);
  const isReserved =
    device.test(plain) || isJunk(plain) || [ownValueName, manifestName].includes(keyOf(plain));
  return isReserved ? plain.replace(/^./u, escaped) : plain;
}

function distinctName(name: string, seed: string): string {
  // Streaming drops a character that was cut in two.
  const start = new TextDecoder().decode(Buffer.from(name).subarray(0, keptBytes), { stream: true });
  return `${start}-${createHash('sha256').update(seed).digest('hex').slice(0, 8)}`;
}

export class FileNames {
  private readonly files = new Map([['/', '']]);
  private readonly taken = new Set<string>();
  /** The znode of each file or folder that has another name. */
  readonly renamed = new Map<string, string>();

  /** Takes a path below the exported znode. Returns a path in the zip, which is empty for that znode itself. */
  fileOf(path: string): string {
    const known = this.files.get(path || '/');
    if (known !== undefined) return known;
    const parent = this.fileOf(parentPath(path));
    const own = nodeName(path);
    const name = portableName(own);
    const folder = parent === '' ? '' : `${parent}/`;
    const isFree = (file: string): boolean =>
      Buffer.byteLength(file) <= pathBytesMax && !this.taken.has(keyOf(file));
    let file = folder + name;
    if (Buffer.byteLength(name) > nameBytesMax || !isFree(file)) file = folder + distinctName(name, path);
    // A znode that is too deep starts again at the top.
    while (!isFree(file)) file = distinctName(name, file);
    this.files.set(path, file);
    this.taken.add(keyOf(file));
    if (file !== folder + own) this.renamed.set(file, path);
    return file;
  }
}
