import { isApiError } from '@/lib/api/errors';
import { markdownFenceFault } from '@/lib/base/markdown-fence';
import { decodeFile, type DecodeOptions } from './decode';
import { parseJson } from './formats/json';
import { parseProperties } from './formats/properties';
import { parseText } from './formats/text';
import { rejectToml } from './formats/toml';
import { parseYaml } from './formats/yaml';
import { isZip, parseZip } from './formats/zip';
import { checkedPath, importError, storeInsteadError, type ParsedImport } from './imported';
import { exportedFormatOf, parseExported } from './text-export/notes';

/** Parses other programs' files without blocking the event loop. Backups are streamed (`file-parts.ts`). */

export interface ParseOptions extends DecodeOptions {
  /** The file name. Its extension helps to detect text formats. */
  readonly name?: string | undefined;
  /** Whether the single top-level folder of a zip becomes a znode too. */
  readonly keepTop?: boolean;
  /** Whether the file is stored unparsed, as one znode with the file's name. */
  readonly asItIs?: boolean | undefined;
}

const ownHead = /^\{"format":"zoodeck(-plan)?",/;
const section = /^\[[A-Za-z][^\]\r\n]*\][ \t]*[\r\n]/;
/** Leading comments, which handwritten JSON may have. */
const comments = /^(?:\s+|\/\/.*|\/\*[^]*?\*\/)*/;

export async function parseImport(
  file: Uint8Array,
  { name = '', keepTop = false, asItIs = false, ...decoding }: ParseOptions = {},
): Promise<ParsedImport> {
  if (asItIs) {
    const node = {
      path: checkedPath(`/${name.replace(/^.*[\\/]/, '')}`),
      data: Buffer.from(file),
      acl: null,
    };
    return { format: 'files', nodes: [node], deletes: [], unread: [] };
  }
  if (isZip(file)) return parseZip(Buffer.from(file), keepTop, decoding);
  const { text, ...read } = decodeFile(file, decoding);
  // Backups and plans are streamed, which takes no `encoding`.
  if ((decoding.encoding ?? 'utf-8') !== 'utf-8' && ownHead.test(text))
    throw importError('it is a backup or a plan, which must be UTF-8; save it as UTF-8');
  try {
    return { ...(await parseAnyText(text, name)), ...read };
  } catch (error) {
    const fence = isApiError(error, 'BAD_REQUEST') ? markdownFenceFault(text) : null;
    throw fence === null ? error : storeInsteadError(fence.reason, fence.line);
  }
}

function parseAnyText(text: string, name: string): ParsedImport | Promise<ParsedImport> {
  if (text.trim() === '') throw importError('it is empty');
  const exported = exportedFormatOf(text);
  if (exported !== undefined) return parseExported(text, exported === 'yaml' ? parseYaml : parseProperties);
  rejectToml(text, name);
  const start = text.replace(comments, '');
  // A leading quote means a list or an object whose bracket is missing.
  const isJson = (/^[[{]/.test(start) && !section.test(start)) || (/^"/.test(start) && /\.json$/i.test(name));
  return isJson && !/\.ya?ml(\.gz)?$/i.test(name) ? parseJson(text) : parseText(text, name);
}
