import type { AclEntry } from '@/lib/api/common';
import { ApiError } from '@/lib/api/errors';
import type { PlanSkipReason } from '@/lib/api/job-reasons';
import { jobNodesMax } from '@/lib/api/jobs';
import type { Encoding } from '@/lib/base/encodings';
import { BackupScope, ScopeFinder } from '@/lib/data/backup/scope';
import type { NodeKind } from '@/lib/protocol/owners';
import { pathError } from '@/lib/protocol/path';

/** The content of an import file, independent of its format. It is untrusted until validated. */

export interface ImportNode {
  /** Relative to the target: empty for the target itself, otherwise `/…`. */
  readonly path: string;
  readonly data: Buffer | null;
  /** Set if `data` is a text, held as UTF-8. It is written in the encoding of its target, and other values as they are. */
  readonly isText?: true;
  /** Null if the file has none. Then a new znode gets the open ACL, and an existing one keeps its ACL. */
  readonly acl: readonly AclEntry[] | null;
  /** Why the value is not imported: an ephemeral belongs to its session, or the file does not have the real value. */
  readonly isNot?: 'ephemeral' | 'masked' | 'damaged';
  /** Absent for a plain persistent znode. */
  readonly kind?: NodeKind;
  /** The text of its quota's limits. */
  readonly quota?: string;
  /** The cversion of the saved znode, which numbered its sequential children. */
  readonly cversion?: number;
  /** A folder is created if it is missing, and never changed. */
  readonly isFolder?: true;
}

export interface ParsedImport {
  readonly format:
    | 'zoodeck'
    | 'zoonavigator'
    | 'zkui'
    | 'zk_shell'
    | 'zoocreeper'
    | 'nifi'
    | 'properties'
    | 'env'
    | 'yaml'
    | 'json'
    | 'csv'
    | 'files';
  readonly nodes: readonly ImportNode[];
  readonly deletes: readonly string[];
  /** The roots of subtrees that the export could not read. Null if some are missing and the file does not list them. */
  readonly unread: readonly string[] | null;
  /** The subtrees that an export covers. Without it, the file covers everything below its root. */
  readonly covers?: readonly string[];
  /** Entries of the file that are skipped, such as .DS_Store. */
  readonly left?: readonly { readonly path: string; readonly why: PlanSkipReason }[];
  /** The encoding in which the text, or the unmarked names of a zip, were read. Absent if they are ASCII. */
  readonly encoding?: Encoding | undefined;
}

export const scopeOfImport = ({ covers }: ParsedImport): BackupScope =>
  covers === undefined
    ? BackupScope.whole
    : new BackupScope({ root: '/', paths: covers.map((path) => path || '/'), exclude: [] });

/** Derives `covers` for an export that lists every znode of its subtrees. */
export function coversOfListed(paths: Iterable<string>): Pick<ParsedImport, 'covers'> {
  const finder = new ScopeFinder({ root: '/' });
  for (const path of paths) finder.add(path);
  return finder.scope.covers('') ? {} : { covers: finder.scope.roots };
}

export interface FileText extends Pick<ParsedImport, 'encoding'> {
  readonly text: string;
}

interface ErrorContext {
  readonly line?: number | undefined;
  readonly file?: string;
  /** Whether the whole file can be imported as one znode. */
  readonly storable?: boolean;
}

/** Appended to an error if the file can be stored as one znode. */
export const storeHint = 'To keep the whole file in one znode, choose “Store the file as it is”';

/** `message` is a clause about the file without a full stop, such as `it is empty`. */
export function importError(message: string, line?: number): ApiError {
  return errorOf(message, { line });
}

/** Creates the error for a file that cannot be converted to znodes, but can be stored as one. */
export function storeInsteadError(message: string, line?: number): ApiError {
  return errorOf(`${message}. ${storeHint}`, { line, storable: true });
}

function errorOf(message: string, { line, file = 'The file', storable = false }: ErrorContext): ApiError {
  const where = line === undefined ? 'cannot be imported' : `has an error in line ${line}`;
  return new ApiError('BAD_REQUEST', `${file} ${where}: ${message}.`, {
    line: line ?? null,
    reason: message,
    storable,
  });
}

/** Adds the file name to import errors, because the parsers do not know it. */
export async function withFileNameInErrors<Read>(
  file: string | undefined,
  read: Promise<Read>,
): Promise<Read> {
  try {
    return await read;
  } catch (error) {
    const { reason, line, storable } = error instanceof ApiError ? error.details : {};
    if (file === undefined || file === '' || typeof reason !== 'string') throw error;
    throw errorOf(reason, {
      file,
      line: typeof line === 'number' ? line : undefined,
      storable: storable === true,
    });
  }
}

/** Validates a path relative to the target. An empty path is the target itself. */
export function checkedPath(path: string, line?: number): string {
  const error = path === '' ? null : pathError(path);
  if (error !== null || path === '/') {
    throw importError(
      `${JSON.stringify(path.slice(0, 200))} is not a valid path${error === null ? '' : `: ${error}`}`,
      line,
    );
  }
  return path;
}

export function checkCount(count: number): void {
  if (count > jobNodesMax) throw importError(`it has more than ${jobNodesMax} znodes`);
}
