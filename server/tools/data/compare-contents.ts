import fs from 'node:fs';
import { BackupError } from '@/lib/data/backup/error';
import { pathBelow } from '@/lib/data/backup/write';
import { parseConnectionString } from '@/lib/base/connection-string';
import { withoutPassword } from '@/lib/base/copied-connection';
import { ZooKeeperClient } from '@/lib/client/client';
import {
  differenceOf,
  isRuntimeState,
  looksSequential,
  type Content,
  type ContentDifference,
} from '@/lib/data/compare/contents';
import { openFileSide, partsWithin } from '@/lib/data/compare/file-contents';
import type { CompareRules } from '@/lib/data/compare/rules';
import type { Versions } from '@/lib/data/compare/plan';
import { nodeKindOf } from '@/lib/protocol/owners';
import { formatZxid } from '@/lib/protocol/zxid';
import { isBelow } from '@/lib/data/subtree/roots';
import { StorageError } from '@/server/storage/errors';
import type { NodeRecord } from './compare';
import type { Credential } from './cluster-client';
import { directoryDatabase, treeOf } from './directory-tree';
import { liveRecords } from './live-tree';
import type { LineOutput } from './output';
import { dataLocationOf } from './data-location';
import { isUnread } from './run-compare';

/** `zkData compare` for subtrees: compares contents, but not who wrote them or when. */

export interface ContentsOptions {
  readonly isJson: boolean;
  /** Whether to include ephemeral znodes, sequential names and /zookeeper. */
  readonly hasAll: boolean;
  readonly rules: CompareRules;
  readonly credentials: readonly Credential[];
  /** The last transaction to apply from a data folder. */
  readonly upTo: bigint;
  readonly complain: (sentence: string) => void;
  /** Called for each znode of the right side, including those that are not compared. */
  readonly onRight?: (path: string) => void;
  /** Called with each difference and both znodes, to build a plan. */
  readonly onDifference?: (
    difference: ContentDifference,
    left: SideContent | null,
    right: SideContent | null,
  ) => void;
}

export interface SideContent extends Content {
  /** Set only for a running cluster. */
  readonly versions?: Versions;
}

interface Side {
  readonly contents: AsyncIterable<SideContent> | Iterable<SideContent>;
  readonly close: () => void;
}

interface LocalSource {
  readonly name: string;
  /** The subtree's path, such as /config in `data/zk1:/config`. */
  readonly path: string;
  readonly isFolder: boolean;
}

/** Parses a local folder or file. Returns null for a running cluster. */
function localSourceOf(given: string): LocalSource | null {
  const [, before = '', path = ''] = /^(.*?):(\/.*)$/.exec(given) ?? [];
  const isWhole = fs.existsSync(given);
  const name = isWhole ? given : before;
  if (!isWhole && (before === '' || !fs.existsSync(before))) return null;
  // A zoo.cfg refers to its data folder.
  const isFolder = fs.statSync(name).isDirectory() || name.endsWith('.cfg');
  return { name, path: isWhole ? '/' : path, isFolder };
}

/** Whether a side is a subtree or a file, rather than a whole member. */
export function isPart(given: string): boolean {
  const source = localSourceOf(given);
  return source === null ? /^[^/]*:\d+\/./.test(given) : !source.isFolder || source.path !== '/';
}

function kindOf({ ephemeralOwner: owner }: NodeRecord, isFolder: boolean): Pick<Content, 'kind' | 'ttlMs'> {
  if (owner === null || owner === 0n) return { kind: isFolder ? 'persistent' : null };
  return nodeKindOf(owner);
}

const below = (path: string, root: string): string | null =>
  path === root || isBelow(path, root) ? pathBelow(path, root) || '/' : null;

const contentOf = (record: NodeRecord, path: string, isFolder: boolean): Content => ({
  path,
  data: record.data && Buffer.from(record.data),
  acl: record.acl,
  ...kindOf(record, isFolder),
});

async function folderSide(
  { name: folder, path: root }: LocalSource,
  options: ContentsOptions,
): Promise<Side> {
  const tree = treeOf(await directoryDatabase(dataLocationOf(folder), options.upTo, options.complain));
  if (tree.find(root) === null) throw new StorageError(`${folder} has no znode ${root}.`);
  function* contents(): Iterable<Content> {
    for (const record of tree.records()) {
      const path = below(record.path, root);
      if (path !== null) yield contentOf(record, path, true);
    }
  }
  return { contents: contents(), close: () => undefined };
}

async function* fileContents(
  { name, path: root }: LocalSource,
  { complain }: ContentsOptions,
  refused: (path: string) => void,
): AsyncGenerator<Content> {
  let count = 0;
  try {
    const { hasAcls, parts } = await openFileSide(name);
    if (!hasAcls) complain(`${name} has no ACLs, so these are not compared.`);
    for await (const { contents, unread } of partsWithin(parts, root)) {
      unread.forEach(refused);
      for (const one of contents) if (one.isUnknown === true) refused(one.path);
      count += contents.length;
      yield* contents;
    }
  } catch (error) {
    if (!(error instanceof BackupError)) throw error;
    const where = error.line === undefined ? '' : ` in line ${error.line}`;
    throw new StorageError(`${name} cannot be compared${where}: ${error.message}.`);
  }
  if (count === 0) throw new StorageError(`${name} has no znode ${root}.`);
}

function liveSide(given: string, options: ContentsOptions, refused: (path: string) => void): Side {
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
  async function* contents(): AsyncGenerator<SideContent> {
    for await (const record of liveRecords(client, refused)) {
      const { czxid, dataVersion, aclVersion } = record;
      const versions = { czxid: formatZxid(czxid), version: dataVersion, aversion: aclVersion };
      yield { ...contentOf(record, record.path, false), versions };
    }
  }
  return { contents: contents(), close: () => client.close() };
}

function sideOf(
  given: string,
  options: ContentsOptions,
  refused: (path: string) => void,
): Side | Promise<Side> {
  const source = localSourceOf(given);
  if (source?.isFolder) return folderSide(source, options);
  if (source !== null) return { contents: fileContents(source, options, refused), close: () => undefined };
  return liveSide(given, options, refused);
}

const heads = { left: 'only left ', right: 'only right', different: 'different ' } as const;

function lineOf({ path, is, in: parts }: ContentDifference): string {
  return `${heads[is]}  ${path}${parts.length === 0 ? '' : `: ${parts.join(', ')}`}`;
}

export interface ContentsResult {
  readonly differences: number;
  /** A side could be read only partially. */
  readonly isPartial: boolean;
}

export async function compareContents(
  names: readonly [string, string],
  options: ContentsOptions,
  out: LineOutput,
): Promise<ContentsResult> {
  const { rules, hasAll, isJson, complain, onDifference } = options;
  const unread = new Set<string>();
  const counts = { left: 0, right: 0, different: 0, equal: 0 };
  const reportDifference = (
    difference: ContentDifference,
    left: SideContent | null,
    right: SideContent | null,
  ): void => {
    // A file may list only the znodes below its root, so a missing root is not a difference.
    if (isUnread(difference.path, unread) || (difference.is !== 'different' && difference.path === '/'))
      return;
    counts[difference.is] += 1;
    out.line(isJson ? JSON.stringify(difference) : lineOf(difference));
    onDifference?.(difference, left, right);
  };
  const sequential = new Set<string>();
  const isCompared = (content: Content): boolean => {
    if (rules.ignores(content.path) || (!hasAll && isRuntimeState(content))) return false;
    if (hasAll || !looksSequential(content.path)) return true;
    sequential.add(content.path);
    return false;
  };
  const sides: Side[] = [];
  try {
    for (const name of names) sides.push(await sideOf(name, options, (path) => void unread.add(path)));
    const left = new Map<string, SideContent>();
    for await (const content of sides[0]!.contents) if (isCompared(content)) left.set(content.path, content);
    for await (const content of sides[1]!.contents) {
      options.onRight?.(content.path);
      if (!isCompared(content)) continue;
      const other = left.get(content.path);
      left.delete(content.path);
      if (other === undefined) {
        reportDifference({ path: content.path, is: 'right', in: [] }, null, content);
        continue;
      }
      const difference = differenceOf(other, content, rules);
      if (difference === null) counts.equal += 1;
      else reportDifference(difference, other, content);
    }
    for (const [path, content] of left) reportDifference({ path, is: 'left', in: [] }, content, null);
  } finally {
    for (const side of sides) side.close();
  }
  for (const path of unread) complain(`${path} and its descendants could not be read on one side.`);
  if (sequential.size > 0)
    complain(
      `Znodes with sequential names were not compared: ${sequential.size}. Add --all to include them.`,
    );
  if (isJson)
    out.line(JSON.stringify({ end: true, ...counts, unread: unread.size, sequential: sequential.size }));
  else
    out.line(
      `only left ${counts.left}, only right ${counts.right}, different ${counts.different}, equal ${counts.equal}`,
    );
  return { differences: counts.left + counts.right + counts.different, isPartial: unread.size > 0 };
}
