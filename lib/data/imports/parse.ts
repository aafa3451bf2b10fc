import { textOf } from './decode';
import { parseJson } from './formats/json';
import { parseText } from './formats/text';
import { isZip, parseZip } from './formats/zip';
import { checkedPath, importFault, type ParsedImport } from './imported';

/** Reads what other programs wrote; backups are read as a stream (`stage.ts`). Others are answered while a long file is read. */

export interface ParseOptions {
  /** The file's name, whose extension tells texts apart. */
  readonly name?: string | undefined;
  /** Whether the one folder that holds all others of a zip becomes a znode too. */
  readonly keepTop?: boolean;
  /** Whether the file is not read, but becomes a znode with its name. */
  readonly asItIs?: boolean | undefined;
}

/** A section of an INI file. */
const section = /^\[[A-Za-z][^\]\r\n]*\][ \t]*[\r\n]/;
/** As people write them into JSON. */
const comments = /^(?:\s+|\/\/.*|\/\*[^]*?\*\/)*/;

export async function parseImport(
  file: Uint8Array,
  { name = '', keepTop = false, asItIs = false }: ParseOptions = {},
): Promise<ParsedImport> {
  if (asItIs) {
    const node = {
      path: checkedPath(`/${name.replace(/^.*[\\/]/, '')}`),
      data: Buffer.from(file),
      acl: null,
    };
    return { format: 'files', nodes: [node], deletes: [], unread: [] };
  }
  if (isZip(file)) return parseZip(Buffer.from(file), keepTop);
  const text = textOf(file, name);
  if (text.trim() === '') throw importFault('it is empty');
  const start = text.replace(comments, '');
  // A quote first is a list or an object whose bracket is missing.
  const isJson = (/^[[{]/.test(start) && !section.test(start)) || (/^"/.test(start) && /\.json$/i.test(name));
  return isJson && !/\.ya?ml(\.gz)?$/i.test(name) ? parseJson(text) : parseText(text, name);
}
