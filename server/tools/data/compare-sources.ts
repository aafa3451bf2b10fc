import fs from 'node:fs';
import { withInput, type InputFile } from '@/lib/command/input-file';
import { isStream } from '@/lib/command/file-names';
import { parseConnectionString } from '@/lib/base/connection-string';
import type { Encoding } from '@/lib/base/encodings';
import { withoutPassword } from '@/lib/base/copied-connection';
import { ZooKeeperClient } from '@/lib/client/client';
import { BackupError } from '@/lib/data/backup/error';
import { BackupScope } from '@/lib/data/backup/scope';
import type { Content } from '@/lib/data/compare/contents';
import { openFileSide, partsWithin } from '@/lib/data/compare/file-contents';
import { notSavedText } from '@/lib/data/compare/missing-roots';
import { savedPathsOf } from '@/lib/data/compare/saved-paths';
import type { SideNode } from '@/lib/data/compare/store/records';
import { nodeKindOf } from '@/lib/protocol/owners';
import { absolutePath, relativePathIfWithin } from '@/lib/protocol/path';
import { formatZxid } from '@/lib/protocol/zxid';
import { StorageError } from '@/server/storage/errors';
import type { Credential } from './cluster-client';
import type { NodeRecord } from './compare';
import { dataLocationOf } from './data-location';
import { directoryDatabase, treeOf } from './directory-tree';
import { liveRecords } from './live-tree';

/** Reads one side of `zkData compare`: a running cluster, a data folder or a file. */

export interface SourceOptions {
  readonly credentials: readonly Credential[];
  /** The last transaction to apply from a data folder. */
  readonly upTo: bigint;
  /** For a file that is neither UTF-8 nor has a byte order mark. */
  readonly encoding?: Encoding | undefined;
  /** The encoding of this side's values. */
  readonly valueEncoding?: Encoding;
  readonly printError: (sentence: string) => void;
}

/** Its fields are complete after the last batch. */
export interface Source {
  readonly batches: AsyncIterable<Iterable<SideNode>> | Iterable<Iterable<SideNode>>;
  /** The path of its root in the cluster that it comes from. */
  root: string;
  scope: BackupScope;
  /** The znodes that could not be read. */
  readonly unread: Set<string>;
  readonly close?: () => void;
}

interface LocalSource {
  readonly name: string;
  /** The subtree's path, such as /config in `data/zk1:/config`. */
  readonly path: string;
  readonly isFolder: boolean;
}

/** Parses a local folder or file. Returns null for a running cluster. */
export function localSourceOf(given: string): LocalSource | null {
  const [, before = '', path = ''] = /^(.*?):(\/.*)$/.exec(given) ?? [];
  const exists = (name: string): boolean => isStream(name) || fs.existsSync(name);
  const isWhole = exists(given);
  const name = isWhole ? given : before;
  if (!isWhole && !exists(before)) return null;
  // A zoo.cfg refers to its data folder.
  const isFolder = name.endsWith('.cfg') || (!isStream(name) && fs.statSync(name).isDirectory());
  return { name, path: isWhole ? '/' : path, isFolder };
}

/** Passes the side with a file that can be read again in place of a stream. */
export function withSide<Result>(
  given: string,
  use: (side: string, named: InputFile['named']) => Promise<Result>,
): Promise<Result> {
  const local = localSourceOf(given);
  if (local === null) return use(given, (text) => text);
  return withInput(local.name, ({ path, named }) => use(path + given.slice(local.name.length), named));
}

function kindOf({ ephemeralOwner: owner }: NodeRecord, isFolder: boolean): Pick<Content, 'kind' | 'ttlMs'> {
  if (owner === null || owner === 0n) return { kind: isFolder ? 'persistent' : null };
  return nodeKindOf(owner);
}

const contentOf = (record: NodeRecord, path: string, isFolder: boolean): Content => ({
  path,
  data: record.data && Buffer.from(record.data),
  acl: record.acl,
  ...kindOf(record, isFolder),
});

async function folderSource(
  { name: folder, path: root }: LocalSource,
  options: SourceOptions,
): Promise<Source> {
  const tree = treeOf(await directoryDatabase(dataLocationOf(folder), options.upTo, options.printError));
  function* contents(): Iterable<Content> {
    for (const record of tree.records()) {
      const path = relativePathIfWithin(root, record.path);
      if (path !== null) yield contentOf(record, path, true);
    }
  }
  return { batches: [contents()], root, scope: BackupScope.whole, unread: new Set() };
}

function fileSource({ name, path }: LocalSource, options: SourceOptions): Source {
  const { printError, encoding, valueEncoding = 'utf-8' } = options;
  const source: Source = { batches: contents(), root: path, scope: BackupScope.whole, unread: new Set() };
  async function* contents(): AsyncGenerator<readonly Content[]> {
    try {
      const { root, hasAcls, holdsText, parts, scope } = await openFileSide(name, name, {
        encoding,
        encodingOption: '--encoding',
      });
      if (holdsText && valueEncoding !== 'utf-8')
        throw new StorageError(
          `${name} is a file of text, so its --value-encoding is utf-8, not ${valueEncoding}. The encoding of the file itself is --encoding.`,
        );
      if (!hasAcls) printError(`${name} has no ACLs, so these are not compared.`);
      for await (const part of partsWithin(parts, path)) {
        for (const one of part.unread) source.unread.add(one);
        for (const one of part.contents) if (one.isUnknown === true) source.unread.add(one.path);
        yield part.contents;
      }
      source.root = absolutePath(root ?? '/', path);
      source.scope = scope().within(path);
    } catch (error) {
      if (!(error instanceof BackupError)) throw error;
      const where = error.line === undefined ? '' : ` in line ${error.line}`;
      throw new StorageError(`${name} cannot be compared${where}: ${error.message}.`);
    }
    if (savedPathsOf(source.scope)?.length === 0)
      throw new StorageError(notSavedText(name, source.root, source.scope.facts.paths));
  }
  return source;
}

function liveSource(given: string, options: SourceOptions): Source {
  const connection = parseConnectionString(given);
  if (typeof connection === 'string') throw new StorageError(`${withoutPassword(given)}: ${connection}.`);
  const client = new ZooKeeperClient({
    connection,
    sessionTimeoutMs: 30_000,
    requestTimeoutMs: 30_000,
    credentials: options.credentials,
    readOnly: true,
  });
  client.connect();
  const unread = new Set<string>();
  async function* contents(): AsyncGenerator<readonly SideNode[]> {
    for await (const record of liveRecords(client, (path) => void unread.add(path))) {
      const { czxid, dataVersion, aclVersion } = record;
      const versions = { czxid: formatZxid(czxid), version: dataVersion, aversion: aclVersion };
      yield [{ ...contentOf(record, record.path, false), acl: record.shownAcl, versions }];
    }
  }
  const root = connection.chroot || '/';
  return { batches: contents(), root, scope: BackupScope.whole, unread, close: () => void client.close() };
}

export function openSource(given: string, options: SourceOptions): Source | Promise<Source> {
  const local = localSourceOf(given);
  if (local === null) return liveSource(given, options);
  return local.isFolder ? folderSource(local, options) : fileSource(local, options);
}
