import { createReadStream } from 'node:fs';
import path from 'node:path';
import type { SourceNote } from '@/lib/api/snapshots';
import { highHalf, highInt, lowHalf } from '@/lib/base/ints';
import { sequenceNumberOf } from '@/lib/base/sequence-numbers';
import { BackupError } from '@/lib/data/backup/error';
import {
  backupHead,
  backupNode,
  backupUnread,
  type BackupHead,
  type BackupNode,
} from '@/lib/data/backup/format';
import { openBackup } from '@/lib/data/backup/read';
import { isGzip, readLineBatches } from '@/lib/data/backup/text-lines';
import { aclOf } from '@/lib/protocol/acl';
import { containerOwner, isTtlMs, ttlOwner } from '@/lib/protocol/owners';
import { absolutePath, ancestorPaths, parentPath, pathError } from '@/lib/protocol/path';
import { limitsPath, statsPath } from '@/lib/protocol/quota';
import { formatZxid, parseZxid } from '@/lib/protocol/zxid';
import { gunzipUntilDamage } from '@/server/storage/snapshot-compression';
import { closedAcl, openAclId } from '@/server/tree/acl-cache';
import { column, noSlot } from '@/server/tree/node-store';
import { requireRoom } from './base-tree';
import { headOf } from './find';
import {
  factsOf,
  knownTime,
  newDatabase,
  shortened,
  SourceError,
  timeText,
  type LoadedSource,
  type LoadOptions,
} from './source';

/** Loads one of the console's backups, at the paths where its znodes were. Stats that it lacks are 0. */

/** The facts go to every page of the snapshot. A subtree that they omit only counts as partly known. */
const wholeSubtreesMax = 500;

class BackupTree {
  readonly database = newDatabase(false);
  count = 0;
  lastPath = '/';
  private hasStats = false;
  private unknownAcls = 0;
  private readonly counters = new Map<string, number>();
  private ephemerals = 0n;
  private unread: { readonly path: string; count: number } | null = null;

  constructor(
    private readonly file: string,
    readonly head: BackupHead,
  ) {
    if (pathError(head.root) !== null)
      throw new SourceError(`${file} is damaged: its root is not a valid path.`);
  }

  private fullPath(relative: string): string {
    return absolutePath(this.head.root, relative);
  }

  /** Creates missing ancestors, such as those of the backup's root, without a value. */
  private slotOf(znode: string): number {
    const { nodes } = this.database.tree;
    const missing: string[] = [];
    let slot = nodes.find(znode);
    for (let at = znode; slot === noSlot; slot = nodes.find(at)) {
      missing.push(at);
      at = parentPath(at);
    }
    for (const one of missing.reverse()) {
      requireRoom(this.file, nodes.size);
      slot = nodes.add(one, slot);
      nodes.set(slot, column.aclId, openAclId);
    }
    return slot;
  }

  private ownerOf({ ephemeral, container, ttlMs }: BackupNode): bigint {
    if (ttlMs !== undefined && isTtlMs(BigInt(ttlMs))) return ttlOwner(BigInt(ttlMs));
    if (container === true) return containerOwner;
    // A backup names no owners. One id for all would say that they belong to one client. No server assigns such small ids.
    return ephemeral === true ? (this.ephemerals += 1n) : 0n;
  }

  /** Without a parent's Stat, only the names of its children show how far its counter was. */
  private noteNumber(child: string): void {
    const number = sequenceNumberOf(child);
    if (number === null) return;
    const { nodes } = this.database.tree;
    const parent = parentPath(child);
    if (nodes.get(nodes.find(parent), column.cversion) !== 0) return;
    this.counters.set(parent, Math.max(this.counters.get(parent) ?? 0, number + 1));
  }

  add(node: BackupNode): void {
    const { tree } = this.database;
    const { nodes } = tree;
    const slot = this.slotOf((this.lastPath = this.fullPath(node.path)));
    const { version = 0, cversion = 0, mtime = 0 } = node;
    nodes.setData(slot, node.data === null ? null : Buffer.from(node.data, 'base64'));
    nodes.set(slot, column.aclId, tree.acls.retain(node.acl === null ? closedAcl : aclOf(node.acl)));
    nodes.set(slot, column.version, version);
    nodes.set(slot, column.cversion, cversion);
    nodes.set(slot, column.mtime, highInt(mtime));
    nodes.set(slot, column.mtime + 1, mtime | 0);
    const owner = this.ownerOf(node);
    if (owner !== 0n) {
      nodes.set(slot, column.ephemeralOwner, highHalf(owner));
      nodes.set(slot, column.ephemeralOwner + 1, lowHalf(owner));
    }
    tree.adopt(slot);
    this.noteNumber(this.lastPath);
    if (node.quota !== undefined && this.lastPath !== '/') this.addQuota(this.lastPath, node.quota);
    this.count += 1;
    this.hasStats ||= node.mtime !== undefined;
    if (node.acl === null) this.unknownAcls += 1;
  }

  private addQuota(owner: string, limits: string): void {
    const { tree } = this.database;
    const slot = this.slotOf(limitsPath(owner));
    tree.nodes.setData(slot, Buffer.from(limits));
    tree.adopt(slot);
    this.slotOf(statsPath(owner));
  }

  addUnread(relative: string): void {
    (this.unread ??= { path: shortened(this.fullPath(relative)), count: 0 }).count += 1;
  }

  /** `whole` has the subtrees of which the file lacks nothing. */
  finish(damage: readonly SourceNote[], whole: readonly string[]): LoadedSource {
    const { database, head, unread, unknownAcls } = this;
    const { nodes } = database.tree;
    // The tree counts creates, and the cversion that clients see counts deletes too.
    for (let slot = nodes.size - 2; slot >= 0; slot -= 1) {
      const children = nodes.get(slot, column.numChildren);
      const creates = Math.ceil((nodes.get(slot, column.cversion) + children) / 2);
      nodes.set(slot, column.cversion, nodes.get(slot, column.cversion) === 0 ? children : creates);
    }
    for (const [parent, next] of this.counters) {
      const slot = nodes.find(parent);
      nodes.set(slot, column.cversion, Math.max(nodes.get(slot, column.cversion), next));
    }
    database.tree.quotas.recountAll();
    const named = parseZxid(head.zxid ?? '');
    const zxid = named !== null && named > 0n ? named : null;
    database.tree.setLastZxid(zxid ?? 0n);
    const notes: SourceNote[] = [...damage, { kind: this.hasStats ? 'someStats' : 'noStats' }];
    if (unread !== null) notes.push({ kind: 'unread', ...unread });
    if (head.missing?.includes('ttls') ?? true) notes.push({ kind: 'noKinds' });
    if (head.missing?.includes('quotas') ?? true) notes.push({ kind: 'noQuotas' });
    if (unknownAcls > 0) notes.push({ kind: 'unknownAcls', count: unknownAcls });
    const known = { file: path.basename(this.file), at: knownTime(Date.parse(head.at)), sessions: null };
    const facts = factsOf(
      database,
      { kind: 'backup', ...known, zxid: zxid === null ? null : formatZxid(zxid) },
      notes,
    );
    const partly = whole.includes('/') ? {} : { wholeSubtrees: whole.slice(0, wholeSubtreesMax) };
    return { database, facts: { ...facts, ...partly }, newestZxid: zxid ?? 0n };
  }
}

async function readWhole(file: string, { onProgress }: LoadOptions): Promise<LoadedSource> {
  const { head, batches, scope, unlistedUnread } = await openBackup(createReadStream(file));
  const tree = new BackupTree(file, head);
  const withGaps = new Set<string>();
  for await (const { nodes, unread } of batches) {
    for (const { node } of nodes) tree.add(node);
    for (const relative of unread) {
      tree.addUnread(relative);
      const gap = absolutePath(head.root, relative);
      for (const one of [...ancestorPaths(gap), gap]) withGaps.add(one);
    }
    onProgress?.(file, tree.count, 0);
  }
  const isKnown = unlistedUnread() === 0 && head.exclude === undefined;
  return tree.finish([], isKnown ? scope().facts.paths.filter((one) => !withGaps.has(one)) : []);
}

async function* readableRecords(file: string): AsyncGenerator<unknown> {
  const bytes = createReadStream(file);
  try {
    for await (const lines of readLineBatches(isGzip(headOf(file)) ? gunzipUntilDamage(bytes) : bytes))
      for (const line of lines) if (line.trim() !== '') yield JSON.parse(line);
  } catch (error) {
    if (!(error instanceof BackupError || error instanceof SyntaxError)) throw error;
  }
}

/** The ordinary reader rejects a whole batch of lines if one is wrong, so this reads line by line. */
async function salvage(file: string, error: BackupError): Promise<LoadedSource> {
  let tree: BackupTree | null = null;
  for await (const record of readableRecords(file)) {
    if (tree === null) {
      const head = backupHead.safeParse(record).data;
      if (head === undefined) break;
      tree = new BackupTree(file, head);
      continue;
    }
    const line = backupNode.safeParse(record).data ?? backupUnread.safeParse(record).data;
    if (line === undefined || (line.path !== '' && pathError(line.path) !== null)) break;
    if ('unread' in line) tree.addUnread(line.path);
    else tree.add(line);
  }
  const detail = shortened(error.line === undefined ? error.message : `line ${error.line}: ${error.message}`);
  if (tree === null || tree.count === 0) throw new SourceError(`${file} has no readable znode: ${detail}.`);
  const place = { file: path.basename(file), path: shortened(tree.lastPath), count: tree.count };
  return tree.finish([{ kind: 'fileDamaged', ...place, detail }], []);
}

export async function loadBackup(file: string, options: LoadOptions): Promise<LoadedSource> {
  const loaded = await readWhole(file, options).catch((error: unknown) => {
    if (error instanceof BackupError) return salvage(file, error);
    throw error;
  });
  const { at } = options;
  const { zxid, at: timeMs } = loaded.facts;
  if (at === undefined || ('zxid' in at ? formatZxid(at.zxid) === zxid : at.timeMs === timeMs)) return loaded;
  throw new SourceError(`${file} is a backup, so it has only the state at ${timeText(timeMs ?? 0)}.`);
}
