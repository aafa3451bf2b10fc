import { randomUUID } from 'node:crypto';
import fs from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { BackupError } from '@/lib/data/backup/error';
import { ScratchFile } from '@/lib/data/backup/scratch-file';
import { parseConnectionString } from '@/lib/base/connection-string';
import { withoutPassword } from '@/lib/base/copied-connection';
import { ZooKeeperClient } from '@/lib/client/client';
import {
  differenceOf,
  hasValues,
  isRuntimeState,
  isSameKind,
  looksSequential,
  type Content,
  type ContentDifference,
} from '@/lib/data/compare/contents';
import { openFileSide, partsWithin } from '@/lib/data/compare/file-contents';
import type { CompareRules } from '@/lib/data/compare/rules';
import type { Versions } from '@/lib/data/compare/plan';
import type { StoredNode } from '@/lib/data/compare/store/records';
import { pairsOf, SortedSide, type Pair } from '@/lib/data/compare/store/sorted-side';
import { differsInLayout } from '@/lib/data/compare/value-relation';
import { nodeKindOf } from '@/lib/protocol/owners';
import { relativePathIfWithin } from '@/lib/protocol/path';
import { formatZxid } from '@/lib/protocol/zxid';
import { StorageError } from '@/server/storage/errors';
import type { NodeRecord } from './compare';
import type { Credential } from './cluster-client';
import { directoryDatabase, treeOf } from './directory-tree';
import { liveRecords } from './live-tree';
import type { LineOutput } from './output';
import { dataLocationOf } from './data-location';
import { isUnread } from './run-compare';

/** `zkData compare` for subtrees: compares contents, but not who wrote them or when. */

/** Larger sides are sorted in a temporary file. */
const memoryBytes = 64 * 1_048_576;

export interface ContentsOptions {
  readonly isJson: boolean;
  /** Whether to include ephemeral znodes, sequential names and /zookeeper. */
  readonly hasAll: boolean;
  readonly hasAcls: boolean;
  /** Whether to include values that differ only in comments, layout or the order of keys. */
  readonly hasLayout: boolean;
  readonly rules: CompareRules;
  readonly credentials: readonly Credential[];
  /** The last transaction to apply from a data folder. */
  readonly upTo: bigint;
  readonly printError: (sentence: string) => void;
  /** Called for each path of either side, including those that are not compared. */
  readonly onPair?: (pair: Pair) => void;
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
  readonly batches: AsyncIterable<Iterable<SideContent>> | Iterable<Iterable<SideContent>>;
  readonly close: () => void;
  /** After the last batch: whether a running server lacks the root. Other sources throw instead. */
  readonly isMissing?: () => boolean;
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
  const tree = treeOf(await directoryDatabase(dataLocationOf(folder), options.upTo, options.printError));
  if (tree.find(root) === null) throw new StorageError(`${folder} has no znode ${root}.`);
  function* contents(): Iterable<Content> {
    for (const record of tree.records()) {
      const path = relativePathIfWithin(root, record.path);
      if (path !== null) yield contentOf(record, path, true);
    }
  }
  return { batches: [contents()], close: () => undefined };
}

async function* fileContents(
  { name, path: root }: LocalSource,
  { printError }: ContentsOptions,
  refused: (path: string) => void,
): AsyncGenerator<readonly Content[]> {
  let count = 0;
  try {
    const { hasAcls, parts } = await openFileSide(name);
    if (!hasAcls) printError(`${name} has no ACLs, so these are not compared.`);
    for await (const { contents, unread } of partsWithin(parts, root)) {
      unread.forEach(refused);
      for (const one of contents) if (one.isUnknown === true) refused(one.path);
      count += contents.length;
      yield contents;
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
  let hasRoot = false;
  const closed = (path: string): void => {
    hasRoot = true;
    refused(path);
  };
  async function* contents(): AsyncGenerator<readonly SideContent[]> {
    for await (const record of liveRecords(client, closed)) {
      hasRoot = true;
      const { czxid, dataVersion, aclVersion } = record;
      const versions = { czxid: formatZxid(czxid), version: dataVersion, aversion: aclVersion };
      yield [{ ...contentOf(record, record.path, false), versions }];
    }
  }
  return { batches: contents(), isMissing: () => !hasRoot, close: () => void client.close() };
}

function sideOf(
  given: string,
  options: ContentsOptions,
  refused: (path: string) => void,
): Side | Promise<Side> {
  const source = localSourceOf(given);
  if (source?.isFolder) return folderSide(source, options);
  if (source !== null) return { batches: fileContents(source, options, refused), close: () => undefined };
  return liveSide(given, options, refused);
}

const missingText = (name: string): string => `The znode ${withoutPassword(name)} does not exist.`;

const heads = { left: 'only left ', right: 'only right', different: 'different ' } as const;

function lineOf({ path, is, in: parts }: ContentDifference): string {
  const named = parts.filter((part) => part !== 'value' || !parts.includes('layout'));
  return `${heads[is]}  ${path}${parts.length === 0 ? '' : `: ${named.join(', ')}`}`;
}

export interface ContentsResult {
  readonly differences: number;
  /** A side could be read only partially. */
  readonly isPartial: boolean;
}

/**
 * Reads both sides, and visits their znodes in the order of the paths. Only the right root may be missing, as before a
 * first sync. A mistyped left one would plan the deletion of the whole right side.
 */
async function forEachPair(
  names: readonly [string, string],
  options: ContentsOptions,
  refused: (path: string) => void,
  visit: (pair: Pair, isRightMissing: boolean) => void,
): Promise<{ readonly isRightMissing: boolean }> {
  const file = new ScratchFile(join(tmpdir(), `zkData-compare-${randomUUID()}`), {
    memoryBytes,
    isUnlinked: true,
  });
  const sorted = [new SortedSide(file), new SortedSide(file)] as const;
  const sides: Side[] = [];
  try {
    for (const name of names) sides.push(await sideOf(name, options, refused));
    for (const [index, into] of sorted.entries()) {
      for await (const batch of sides[index]!.batches) await into.add(batch);
      await into.finish();
      if (sides[0]!.isMissing?.()) throw new StorageError(missingText(names[0]));
    }
    const isRightMissing = sides[1]!.isMissing?.() === true;
    for (const batch of pairsOf(...sorted)) for (const pair of batch) visit(pair, isRightMissing);
    return { isRightMissing };
  } catch (error) {
    const { code = '', syscall } = error as NodeJS.ErrnoException;
    if (!['ENOSPC', 'EDQUOT', 'EROFS'].includes(code) && syscall !== 'mkdir') throw error;
    throw new StorageError(
      `Large sides are sorted in ${tmpdir()}, which is full or read-only. Set TMPDIR to another folder.`,
    );
  } finally {
    for (const side of sides) side.close();
    file.close();
  }
}

const sideContentOf = (node: StoredNode | null): SideContent | null =>
  node && { ...node.content(), versions: node.versions ?? undefined };

function differenceIn({ path, left, right }: Pair, rules: CompareRules): ContentDifference | null {
  if (left === null || right === null) return { path, is: left === null ? 'right' : 'left', in: [] };
  const hasSameData = left.hasSameData(right);
  const hasSameAcl = left.hasIdenticalAcl(right);
  if (hasSameData && hasSameAcl && isSameKind(left, right)) return null;
  // The parts that are known to be equal are not decoded.
  const partsOf = (node: StoredNode) => {
    const { kind, ttlMs, isUnknown, isImplied } = node;
    return {
      path,
      kind,
      ttlMs,
      isUnknown,
      isImplied,
      data: hasSameData ? null : node.data,
      acl: hasSameAcl ? null : node.acl,
    };
  };
  return differenceOf(partsOf(left), partsOf(right), rules);
}

/** Counts the differences in ACLs and layout, and keeps those that the options include. */
function includedDifference(
  pair: Pair,
  { rules, hasAcls, hasLayout }: ContentsOptions,
  counts: { acls: number; layout: number },
): ContentDifference | null {
  const found = differenceIn(pair, rules);
  const { path, left, right } = pair;
  if (left === null || right === null) return found;
  const parts = found?.in.filter((part) => part !== 'acl' || hasAcls) ?? [];
  if (found?.in.includes('acl')) counts.acls += 1;
  const mayDiffer = !parts.includes('value') && hasValues(left, right) && !left.hasSameData(right);
  if (mayDiffer && differsInLayout(left.data, right.data, rules.forValue(path))) {
    counts.layout += 1;
    if (hasLayout) return { path, is: 'different', in: ['value', ...parts, 'layout'] };
  }
  return parts.length === 0 ? null : { path, is: 'different', in: parts };
}

export async function compareContents(
  names: readonly [string, string],
  options: ContentsOptions,
  out: LineOutput,
): Promise<ContentsResult> {
  const { rules, hasAll, isJson, printError, onDifference } = options;
  const unread = new Set<string>();
  const counts = { left: 0, right: 0, different: 0, equal: 0 };
  const optional = { acls: 0, layout: 0 };
  let sequential = 0;
  const counted = (path: string, node: StoredNode | null): StoredNode | null =>
    node === null || (!hasAll && isRuntimeState({ path, kind: node.kind })) ? null : node;
  const visit = ({ path, left, right }: Pair, isRightMissing: boolean): void => {
    options.onPair?.({ path, left, right });
    const pair = { path, left: counted(path, left), right: counted(path, right) };
    if ((pair.left === null && pair.right === null) || rules.ignores(path)) return;
    if (!hasAll && looksSequential(path)) {
      sequential += 1;
      return;
    }
    const difference = includedDifference(pair, options, optional);
    if (difference === null) counts.equal += 1;
    // A file may list only the znodes below its root, so only a server's missing root is a difference.
    if (difference === null || (difference.is !== 'different' && path === '/' && !isRightMissing)) return;
    if (unread.size > 0 && isUnread(path, unread)) return;
    counts[difference.is] += 1;
    out.line(isJson ? JSON.stringify(difference) : lineOf(difference));
    onDifference?.(difference, sideContentOf(pair.left), sideContentOf(pair.right));
  };
  const { isRightMissing } = await forEachPair(names, options, (path) => void unread.add(path), visit);
  if (isRightMissing) printError(missingText(names[1]));
  for (const path of unread) printError(`${path} and its descendants could not be read on one side.`);
  if (sequential > 0)
    printError(`Znodes with sequential names were not compared: ${sequential}. Add --all to include them.`);
  if (!options.hasAcls && optional.acls > 0)
    printError(`ACLs that differ, and are not listed: ${optional.acls}. Add --acls to include them.`);
  if (!options.hasLayout && optional.layout > 0)
    printError(
      `Values that differ only in comments, layout or the order of keys: ${optional.layout}. Add --layout to include them.`,
    );
  if (isJson)
    out.line(JSON.stringify({ end: true, ...counts, unread: unread.size, sequential, ...optional }));
  else
    out.line(
      `only left ${counts.left}, only right ${counts.right}, different ${counts.different}, equal ${counts.equal}`,
    );
  return {
    differences: Math.max(counts.left + counts.right + counts.different, Number(isRightMissing)),
    isPartial: unread.size > 0,
  };
}
