import type { AclEntry } from '@/lib/api/common';
import { ApiError } from '@/lib/api/errors';
import { jobNodesMax, type LeftWhy } from '@/lib/api/jobs';
import type { NodeKind } from '@/lib/protocol/owners';
import { pathFault } from '@/lib/protocol/path';

/** What a file says that is to be imported, whatever its format. Nothing in it is believed before it is checked. */

export interface ImportNode {
  /** Below the target: `` for the target itself, else `/…`. */
  readonly path: string;
  readonly data: Buffer | null;
  /** Null where the file has none: the open ACL for what is new, and no change for what is there. */
  readonly acl: readonly AclEntry[] | null;
  /** Why its value is not to be written: an ephemeral goes with its session, and the file may not have the value. */
  readonly isNot?: 'ephemeral' | 'masked' | 'damaged';
  /** What it is, where it is no plain persistent znode. */
  readonly kind?: NodeKind;
  /** Of the znode that was saved, by which the names of its sequential children went on. */
  readonly cversion?: number;
  /** A folder: created where missing, so that it can hold the others, and never changed. */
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
  /** What the export could not read, and what is below it; null where it could not read something and does not say what. */
  readonly unread: readonly string[] | null;
  /** What the file has and nobody wants as a znode, such as .DS_Store. */
  readonly left?: readonly { readonly path: string; readonly why: LeftWhy }[];
}

interface FaultPlace {
  readonly line?: number | undefined;
  readonly file?: string;
  /** Whether it can be imported as one znode. */
  readonly storable?: boolean;
}

/** Advice at the end of a refusal, where the file can be one znode. */
export const storeAsItIs = 'To keep the whole file in one znode, choose “Store the file as it is”';

/** `message` is a sentence about the file without its end, such as `it is empty`. */
export function importFault(message: string, line?: number): ApiError {
  return faultOf(message, { line });
}

/** For a valid file that znodes cannot keep as it is. */
export function storeInstead(message: string, line?: number): ApiError {
  return faultOf(`${message}. ${storeAsItIs}`, { line, storable: true });
}

function faultOf(message: string, { line, file = 'The file', storable = false }: FaultPlace): ApiError {
  const where = line === undefined ? 'cannot be imported' : `has an error in line ${line}`;
  return new ApiError('BAD_REQUEST', `${file} ${where}: ${message}.`, {
    line: line ?? null,
    reason: message,
    storable,
  });
}

/** A refusal says which file it is about: whoever reads the file does not know its name. */
export async function namingFile<Read>(file: string | undefined, read: Promise<Read>): Promise<Read> {
  try {
    return await read;
  } catch (error) {
    const { reason, line, storable } = error instanceof ApiError ? error.details : {};
    if (file === undefined || file === '' || typeof reason !== 'string') throw error;
    throw faultOf(reason, {
      file,
      line: typeof line === 'number' ? line : undefined,
      storable: storable === true,
    });
  }
}

/** A path below the target that ZooKeeper would take; `` stands for the target. */
export function checkedPath(path: string, line?: number): string {
  const wrong = path === '' ? null : pathFault(path);
  if (wrong !== null || path === '/') {
    throw importFault(
      `${JSON.stringify(path.slice(0, 200))} is no path${wrong === null ? '' : `: ${wrong}`}`,
      line,
    );
  }
  return path;
}

export function checkCount(count: number): void {
  if (count > jobNodesMax) throw importFault(`it has more than ${jobNodesMax} znodes`);
}
