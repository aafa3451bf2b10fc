import { createReadStream } from 'node:fs';
import { readFile, stat } from 'node:fs/promises';
import { buffer } from 'node:stream/consumers';
import type { BackupPart } from '@/lib/api/backups';
import { missingPartsOf, noteParts, type BackupNode } from '@/lib/data/backup/format';
import { isBackup, openBackup } from '@/lib/data/backup/read';
import { isExcludedIn, type ScopeFacts } from '@/lib/data/backup/scope';
import type { Chunks } from '@/lib/data/backup/text-lines';
import { isTtlMs } from '@/lib/protocol/owners';
import { checkedPath, importError, scopeOfImport, type ImportNode, type ParsedImport } from './imported';
import { parseImport, type ParseOptions } from './parse';

/** Only backups are read as a stream; other programs' files are held in memory. */
const wholeBytesMax = 64 * 1_048_576;
/** The first line identifies a backup or a plan, and is shorter than this. */
const headBytes = 65_536;
const nodesPerPart = 500;

/** The bytes of a file, or its path on this machine. */
export type ImportFile = Uint8Array | string;

export interface ImportPart extends Partial<Pick<ParsedImport, 'deletes' | 'left' | 'encoding'>> {
  readonly nodes: readonly { readonly node: ImportNode; readonly line?: number }[];
  readonly unread?: readonly string[];
  /** Only in the last part. */
  readonly end?: {
    readonly isBackup: boolean;
    readonly isUnreadKnown: boolean;
    readonly scope: ScopeFacts;
    readonly missing?: readonly BackupPart[];
  };
}

export const chunksOf = (file: ImportFile): Chunks =>
  typeof file === 'string' ? createReadStream(file) : [file];

export const headOf = async (file: ImportFile): Promise<Buffer> =>
  typeof file === 'string'
    ? buffer(createReadStream(file, { end: headBytes - 1 }))
    : Buffer.from(file.subarray(0, headBytes));

export async function wholeOf(file: ImportFile): Promise<Uint8Array> {
  if (typeof file !== 'string') return file;
  const { size } = await stat(file);
  if (size <= wholeBytesMax) return readFile(file);
  throw importError(`it has ${size} bytes, and only a backup may have more than ${wholeBytesMax}`);
}

function kindOf({ ephemeral, container, ttlMs }: BackupNode, line: number): Partial<ImportNode> {
  if (ephemeral === true) return { isNot: 'ephemeral' };
  if (container === true) return { kind: { kind: 'container' } };
  if (ttlMs === undefined) return {};
  if (!isTtlMs(BigInt(ttlMs))) throw importError(`a znode cannot have a TTL of ${ttlMs} ms`, line);
  return { kind: { kind: 'ttl', ttlMs } };
}

function* inParts(nodes: ImportPart['nodes']): Generator<ImportPart> {
  for (let at = 0; at < nodes.length; at += nodesPerPart) yield { nodes: nodes.slice(at, at + nodesPerPart) };
}

async function* backupParts(file: ImportFile): AsyncGenerator<ImportPart> {
  const backup = await openBackup(chunksOf(file));
  const parts = new Set<BackupPart>();
  for await (const { nodes, unread } of backup.batches) {
    for (const { node } of nodes) noteParts(node, parts);
    yield* inParts(
      nodes.map(({ node, line }) => ({
        line,
        node: {
          path: checkedPath(node.path, line),
          data: node.data === null ? null : Buffer.from(node.data, 'base64'),
          acl: node.acl,
          ...(node.cversion !== undefined && { cversion: node.cversion }),
          ...(node.quota !== undefined && { quota: node.quota }),
          ...kindOf(node, line),
        },
      })),
    );
    const gaps = unread.filter((one) => !isExcludedIn(backup.head, one));
    if (gaps.length > 0) yield { nodes: [], unread: gaps.map((one) => checkedPath(one)) };
  }
  const missing = missingPartsOf(backup.head, parts);
  const scope = backup.scope().facts;
  yield { nodes: [], end: { isBackup: true, isUnreadKnown: backup.unlistedUnread() === 0, scope, missing } };
}

export async function* importParts(file: ImportFile, options: ParseOptions): AsyncGenerator<ImportPart> {
  if (options.asItIs !== true && (await isBackup([await headOf(file)]))) return yield* backupParts(file);
  const parsed = await parseImport(await wholeOf(file), options);
  const { nodes, unread, deletes, left = [], encoding } = parsed;
  yield* inParts(nodes.map((node) => ({ node })));
  const end = { isBackup: false, isUnreadKnown: unread !== null, scope: scopeOfImport(parsed).facts };
  yield { nodes: [], unread: unread ?? [], deletes, left, encoding, end };
}
