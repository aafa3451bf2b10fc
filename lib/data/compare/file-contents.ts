import { createReadStream } from 'node:fs';
import { BackupError } from '@/lib/data/backup/error';
import type { BackupNode } from '@/lib/data/backup/format';
import { isBackup, openBackup, type Backup } from '@/lib/data/backup/read';
import type { BackupScope } from '@/lib/data/backup/scope';
import { isApiError } from '@/lib/api/errors';
import type { DecodeOptions } from '@/lib/data/imports/decode';
import { wholeOf } from '@/lib/data/imports/file-parts';
import { scopeOfImport, storeHint, type ImportNode, type ParsedImport } from '@/lib/data/imports/imported';
import { parseImport } from '@/lib/data/imports/parse';
import { aclOf } from '@/lib/protocol/acl';
import { parentPath, relativePathIfWithin } from '@/lib/protocol/path';
import type { Content, ContentKind } from './contents';
import { ChunkBuilder, type SortedChunk } from './store/records';

/** Reads a backup, or another program's file, as one side of a comparison. Throws a BackupError if it is not valid. */

export interface FilePart {
  readonly contents: readonly Content[];
  /** The roots of subtrees that could not be read when the file was made. */
  readonly unread: readonly string[];
}

export interface FileSide {
  /** The path that the znodes came from, or null if the file does not record it. */
  readonly root: string | null;
  /** Most other programs' files have no ACLs. */
  readonly hasAcls: boolean;
  /** Whether its values are texts, held as UTF-8, and not stored bytes. Its fields in base64 keep their bytes. */
  readonly holdsText: boolean;
  readonly parts: AsyncIterable<FilePart> | Iterable<FilePart>;
  /** What the file covers. Valid after reading all parts. */
  readonly scope: () => BackupScope;
}

const headBytes = 65_536;
const nodesPerPart = 500;
const silenceMaxMs = 1_000;

function kindOfBackup({ ephemeral, container, ttlMs }: BackupNode): Content['kind'] {
  if (ephemeral === true) return 'ephemeral';
  if (container === true) return 'container';
  // Members report containers and TTL znodes as plain ones, so a backup does not know the kind either.
  return ttlMs === undefined ? null : 'ttl';
}

async function* partsOfBackup({ batches }: Backup): AsyncGenerator<FilePart> {
  // Neighbours with the same ACL share one array.
  let last: Pick<BackupNode, 'acl'> & { readonly converted: Content['acl'] } = { acl: null, converted: null };
  const backupContentOf = ({ node }: { readonly node: BackupNode }): Content => {
    if (node.acl !== last.acl) last = { acl: node.acl, converted: node.acl && aclOf(node.acl) };
    const kind = kindOfBackup(node);
    return {
      // In a backup, the root has an empty path.
      path: node.path || '/',
      data: node.data === null ? null : Buffer.from(node.data, 'base64'),
      acl: last.converted,
      kind,
      ttlMs: kind === 'ttl' ? node.ttlMs : undefined,
    };
  };
  for await (const { nodes, unread } of batches)
    yield { contents: nodes.map(backupContentOf), unread: unread.map((path) => path || '/') };
}

function contentOf({ path, data, acl, kind, isNot, isFolder }: ImportNode): Content {
  const known: ContentKind | null = isNot === 'ephemeral' ? 'ephemeral' : (kind?.kind ?? null);
  return {
    path: path || '/',
    data,
    acl: acl && aclOf(acl),
    kind: known,
    ...(kind?.kind === 'ttl' && { ttlMs: kind.ttlMs }),
    ...((isNot === 'masked' || isNot === 'damaged') && { isUnknown: true as const }),
    ...(isFolder === true && { isImplied: true as const }),
  };
}

/** Also yields the ancestors that the file does not list. */
function* partsOf({ nodes, unread }: ParsedImport): Generator<FilePart> {
  const known = new Set(nodes.map(({ path }) => path || '/'));
  const implied = new Set<string>(known.has('/') ? [] : ['/']);
  for (const path of known)
    for (let at = path; at !== '/' && !known.has((at = parentPath(at))) && !implied.has(at);) implied.add(at);
  const ancestors = [...implied].map((path): Content => ({
    path,
    data: null,
    acl: null,
    kind: null,
    isImplied: true,
  }));
  for (let at = 0; at < ancestors.length; at += nodesPerPart)
    yield { contents: ancestors.slice(at, at + nodesPerPart), unread: [] };
  yield { contents: [], unread: (unread ?? ['/']).map((path) => path || '/') };
  for (let at = 0; at < nodes.length; at += nodesPerPart)
    yield { contents: nodes.slice(at, at + nodesPerPart).map(contentOf), unread: [] };
}

async function parsed(file: string, name: string, options: DecodeOptions): Promise<ParsedImport> {
  try {
    return await parseImport(await wholeOf(file), { name, ...options });
  } catch (error) {
    if (!isApiError(error)) throw error;
    const { reason, line } = error.details;
    const words = typeof reason === 'string' ? reason.replace(`. ${storeHint}`, '') : error.message;
    throw new BackupError(words, typeof line === 'number' ? line : undefined);
  }
}

/** The extension of `name`, such as `.properties`, helps to detect the format. The caller must read the parts. */
export async function openFileSide(
  file: string,
  name = file,
  options: DecodeOptions = {},
): Promise<FileSide> {
  if (await isBackup(createReadStream(file, { end: headBytes - 1 }))) {
    const backup = await openBackup(createReadStream(file));
    return {
      root: backup.head.root,
      hasAcls: true,
      holdsText: false,
      parts: partsOfBackup(backup),
      scope: backup.scope,
    };
  }
  const found = await parsed(file, name, options);
  const hasAcls = found.nodes.some(({ acl }) => acl !== null);
  const holdsText = found.nodes.some(({ isText }) => isText === true);
  return { root: null, hasAcls, holdsText, parts: partsOf(found), scope: () => scopeOfImport(found) };
}

export async function* partsWithin(parts: FileSide['parts'], root: string): AsyncGenerator<FilePart> {
  for await (const { contents, unread } of parts)
    yield {
      contents:
        root === '/'
          ? contents
          : contents.flatMap((one) => {
              const path = relativePathIfWithin(root, one.path);
              return path === null ? [] : [{ ...one, path }];
            }),
      unread: unread.flatMap(
        (path) => relativePathIfWithin(root, path) ?? (relativePathIfWithin(path, root) === null ? [] : '/'),
      ),
    };
}

/** Also yields null now and then, because the parser process must answer while it skips the znodes outside a subtree. */
export async function* sortedChunksOf(parts: AsyncIterable<FilePart>): AsyncGenerator<SortedChunk | null> {
  const builder = new ChunkBuilder();
  let answeredAt = performance.now();
  for await (const { contents, unread } of parts) {
    for (const content of contents) {
      builder.add(content);
      if (builder.isFull) yield builder.take();
    }
    for (const path of unread) {
      builder.add({ path, data: null, acl: null, kind: null, isUnknown: true, isClosed: true });
      if (builder.isFull) yield builder.take();
    }
    if (performance.now() - answeredAt < silenceMaxMs) continue;
    yield null;
    answeredAt = performance.now();
  }
  yield builder.take();
}
