import { createHash } from 'node:crypto';
import { absolutePath } from '@/lib/protocol/path';
import { BackupError } from './error';
import {
  backupEnd,
  backupHead,
  backupNode,
  backupUnread,
  backupVersion,
  creationTimeOf,
  type BackupHead,
  type BackupNode,
} from './format';
import { CommonNodes } from './common-nodes';
import { requireLinePath } from './line-path';
import { ScopeFinder, type BackupScope } from './scope';
import { readLineBatches, type Chunks } from './text-lines';

/** Backups are read as a stream, so the end of a file can still show that the whole file is invalid. */

export interface BackupBatch {
  /** In file order, with line numbers. */
  readonly nodes: readonly { readonly node: BackupNode; readonly line: number }[];
  /** The roots of subtrees that the backup could not read, or excluded (`isExcludedIn`). */
  readonly unread: readonly string[];
}

export interface Backup {
  readonly head: BackupHead;
  /** Must be read to the end, which can throw a BackupError too. */
  readonly batches: AsyncIterable<BackupBatch>;
  /** Valid after reading everything. The number of unreadable znodes that a version 1 file does not list. */
  readonly unlistedUnread: () => number;
  /** Valid after reading everything. */
  readonly scope: () => BackupScope;
}

function jsonOf(text: string, line: number): object {
  let json: unknown = null;
  try {
    json = JSON.parse(text);
  } catch {
    // Reported below.
  }
  if (typeof json !== 'object' || json === null) throw new BackupError('it is not a JSON object', line);
  return json;
}

function nodeOf(json: object, line: number): BackupNode {
  const node = backupNode.safeParse(json);
  if (node.success) {
    requireLinePath(node.data.path, line);
    return node.data;
  }
  const [issue] = node.error.issues;
  throw new BackupError(`${issue?.path.join('.') || 'it'} is not valid for a znode: ${issue?.message}`, line);
}

function headOf(json: { format?: unknown; version?: unknown }, line: number): BackupHead {
  const head = backupHead.safeParse(json);
  if (head.success) return head.data;
  if (json.format === 'zoodeck' && typeof json.version === 'number' && json.version > backupVersion)
    throw new BackupError(
      `it has version ${json.version}, and this console reads up to ${backupVersion}; update the console`,
      line,
    );
  throw new BackupError('it is not a Zoodeck backup', line);
}

class BackupParser {
  private readonly hash = createHash('sha256');
  /** Lines are hashed together, because each call has a fixed cost. */
  private unhashed: string[] = [];
  private readonly common = new CommonNodes();
  private nodes = 0;
  private unread = 0;
  private line = 0;
  head: BackupHead | null = null;
  hasEnded = false;
  unlistedUnread = 0;

  add(lines: readonly string[]): BackupBatch {
    const nodes: { node: BackupNode; line: number }[] = [];
    const unread: string[] = [];
    for (const text of lines) {
      this.line += 1;
      if (!text.startsWith('{') && text.trim() === '') continue;
      if (this.hasEnded) throw new BackupError('there is unexpected text after the end', this.line);
      const node = this.common.nodeOfLine(text);
      if (node !== null) {
        this.unhashed.push(text);
        nodes.push({ node, line: this.line });
        this.nodes += 1;
        continue;
      }
      const json = jsonOf(text, this.line);
      if (this.head !== null && 'end' in json) {
        unread.push(...this.end(json));
        continue;
      }
      this.unhashed.push(text);
      if (this.head === null) this.head = headOf(json, this.line);
      else if ('unread' in json && backupUnread.safeParse(json).success) {
        unread.push(requireLinePath((json as { path?: string }).path!, this.line));
        this.unread += 1;
      } else {
        nodes.push({ node: this.common.nodeOf(json) ?? nodeOf(json, this.line), line: this.line });
        this.nodes += 1;
      }
    }
    this.updateHash();
    return { nodes, unread };
  }

  private updateHash(): void {
    if (this.unhashed.length > 0) this.hash.update(this.unhashed.join('\n')).update('\n');
    this.unhashed = [];
  }

  /** Validates the last line. Returns the unreadable paths that a version 1 file lists there. */
  private end(json: object): readonly string[] {
    const end = backupEnd.safeParse(json);
    if (!end.success) throw new BackupError('its last line is damaged', this.line);
    this.hasEnded = true;
    this.updateHash();
    const { data } = end;
    if (!data.end) throw new BackupError(`it was cut off after ${data.nodes} znodes: ${data.why}`);
    if (data.nodes !== this.nodes || data.unread !== this.unread) {
      const expected = data.nodes + data.unread;
      throw new BackupError(`it has ${this.nodes + this.unread} znodes, and its last line says ${expected}`);
    }
    if (this.head?.version === 1) {
      const named = data.unreadablePaths ?? [];
      this.unlistedUnread = Math.max(0, (data.unreadable ?? 0) - named.length);
      return named.map((path) => requireLinePath(path, this.line));
    }
    if (data.sha256 !== undefined && data.sha256 !== this.hash.digest('hex'))
      throw new BackupError(
        'its checksum differs, so it was damaged or changed; if you changed it, remove "sha256" from its last line',
      );
    return [];
  }
}

export async function openBackup(file: Chunks): Promise<Backup> {
  const lines = readLineBatches(file);
  const parser = new BackupParser();
  let first: BackupBatch = { nodes: [], unread: [] };
  try {
    while (parser.head === null) {
      const { done, value } = await lines.next();
      if (done === true) throw new BackupError('it is empty');
      first = parser.add(value);
    }
  } catch (error) {
    await lines.return(undefined);
    throw error;
  }
  const finder = new ScopeFinder(parser.head);
  function noted(batch: BackupBatch): BackupBatch {
    for (const { node } of batch.nodes) if (node.partial !== true) finder.add(node.path);
    for (const path of batch.unread) finder.add(path);
    return batch;
  }
  async function* batches(): AsyncGenerator<BackupBatch> {
    try {
      yield noted(first);
      for await (const batch of lines) yield noted(parser.add(batch));
      if (!parser.hasEnded) throw new BackupError('its end is missing: it was cut off');
    } finally {
      await lines.return(undefined);
    }
  }
  return {
    head: parser.head,
    batches: batches(),
    unlistedUnread: () => parser.unlistedUnread,
    scope: () => finder.scope,
  };
}

/** Returns the JSON object in the first line of a file, or null. The rest of the file may be missing. */
async function firstObjectOf(file: Chunks): Promise<object | null> {
  const lines = readLineBatches(file);
  try {
    for await (const batch of lines) {
      const first = batch.find((line) => line.trim() !== '');
      if (first !== undefined) return jsonOf(first, 1);
    }
  } catch {
    // The file has another format.
  }
  return null;
}

/** Whether the first line marks the file as a backup of any version. */
export async function isBackup(file: Chunks): Promise<boolean> {
  const first = (await firstObjectOf(file)) as { format?: unknown } | null;
  return first?.format === 'zoodeck';
}

/** Returns the header of a backup, or null for any other file. */
export async function backupHeadOf(file: Chunks): Promise<BackupHead | null> {
  return backupHead.safeParse(await firstObjectOf(file)).data ?? null;
}

export interface FirstZnode {
  readonly path: string;
  readonly ctime: number;
}

/** Returns the first znode below ZooKeeper's root that was saved with its time. The rest of the file may be missing. */
export async function firstZnodeOf(file: Chunks): Promise<FirstZnode | null> {
  let root: string | undefined;
  try {
    for await (const batch of readLineBatches(file))
      for (const text of batch.filter((line) => line.trim() !== '')) {
        const json = jsonOf(text, 1);
        const node = root === undefined ? undefined : backupNode.safeParse(json).data;
        root ??= backupHead.parse(json).root;
        const path = absolutePath(root, node?.path ?? '');
        const ctime = node && creationTimeOf(node);
        if (ctime !== undefined && path !== '/') return { path, ctime };
      }
  } catch {
    // The file has another format, or its first value is longer than this part of it.
  }
  return null;
}
