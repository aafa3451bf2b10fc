import path from 'node:path';
import type { SourceNote } from '@/lib/api/snapshots';
import { formatZxid } from '@/lib/protocol/zxid';
import { shortened, timeText, type LoadedSource, type Point } from '@/server/source/source';
import { statOf } from '@/server/storage/blocking';
import type { DataTree } from '@/server/tree/data-tree';
import { column, noSlot, type NodeStore } from '@/server/tree/node-store';
import { damageText, doubtText, otherMemberText } from './state';
import type { Survey } from './survey';

export interface BuildWarning {
  readonly kind: string;
  readonly message: string;
  /** The tree may differ from the ensemble's at the point. */
  readonly isUncertain: boolean;
}

export const warning = (kind: string, message: string): BuildWarning => ({
  kind,
  message,
  isUncertain: false,
});
const doubt = (kind: string, message: string): BuildWarning => ({ kind, message, isUncertain: true });

const perKindMax = 5;
const juteMaxBufferDefault = 0xf_ffff;
/** A reply also has a header and a Stat. */
const replyOverheadBytes = 88;

function noteWarning(note: SourceNote, { facts, newestZxid }: LoadedSource, found: Survey): BuildWarning[] {
  const { kind, count } = note;
  switch (kind) {
    case 'snapshotSkipped':
      return [warning(kind, `${damageText(note)} The build uses older files.`)];
    case 'logCutOff':
      return [
        warning(kind, `${damageText(note)} A crash or a full disk leaves such an entry. It is dropped.`),
      ];
    case 'logDamaged':
      return [warning(kind, damageText(note))];
    case 'digestMismatch':
      return [
        doubt(kind, "The tree's digest differs from the recorded one. Prefer another member's folder."),
      ];
    case 'uncertain':
      return [doubt(kind, `${doubtText(note)} ${otherMemberText}`)];
    case 'dropped':
      return [warning(kind, doubtText(note))];
    case 'leaderChange':
      return [
        doubt(
          kind,
          `The leader changed around that time, and the new one may already have had writes that the source lacks. ${otherMemberText}`,
        ),
      ];
    case 'unknownAcls':
      return [
        doubt(kind, `The snapshot lacks the ACL of ${count} znodes. Only the super user can access them.`),
      ];
    case 'fuzzy': {
      const parts =
        newestZxid > BigInt(facts.zxid!)
          ? `has only parts of the transactions after ${facts.zxid}, up to ${formatZxid(newestZxid)}`
          : 'may have only parts of the transactions that ran while it was written';
      return [doubt(kind, `${facts.file} ${parts}. A data folder with its logs gives an exact state.`)];
    }
    case 'noLogs': {
      const remedy = found.omitsLogs
        ? 'Its folder has later logs: name the folder as the source to include them.'
        : 'If the member has a separate dataLogDir, add --log-dir.';
      return [
        warning(
          kind,
          `The source has no transaction logs, so all writes after the snapshot are lost. ${remedy}`,
        ),
      ];
    }
    default:
      return [];
  }
}

function pointWarnings({ database, facts }: LoadedSource, found: Survey, point?: Point): BuildWarning[] {
  const zxid = database.lastApplied;
  if (point === undefined) return [];
  if ('zxid' in point) {
    const message = `No transaction has the zxid ${formatZxid(point.zxid)}. The last one before it is ${facts.zxid}.`;
    const isDropped = facts.notes.some(({ kind }) => kind === 'dropped');
    return point.zxid === zxid || isDropped ? [] : [warning('unusedZxid', message)];
  }
  const asked = timeText(point.timeMs);
  const warnings: BuildWarning[] = [];
  if (zxid >= found.endZxid && point.timeMs > (facts.at ?? 0))
    warnings.push(
      warning('endsEarlier', `The source ends before ${asked}. It has no writes from in between.`),
    );
  const snapshot = found.files.snapshots.find((file) => path.basename(file.path) === facts.file);
  const isDated = facts.replayed > 0 || found.files.logs.some((log) => log.zxid <= zxid);
  if (!isDated && snapshot !== undefined && statOf(snapshot.path).mtimeMs > point.timeMs)
    warnings.push(doubt('undated', `${facts.file} may include deletions and ACL changes after ${asked}.`));
  return warnings;
}

/** ZooKeeper 3.5.3 stored a TTL in a form that later releases read as the id of a session. */
function oldTtlWarnings({ tree, sessions }: LoadedSource['database']): BuildWarning[] {
  const owners = [...tree.ephemeralOwners()];
  const [, paths] = owners.find(([owner]) => owner < 0n && sessions.get(owner) === undefined) ?? [];
  const [first] = paths ?? [];
  if (first === undefined) return [];
  const message = `Ephemerals without a session, such as ${shortened(first)}, may be TTL znodes of ZooKeeper 3.5.3. They are removed too.`;
  return [doubt('oldTtl', message)];
}

export function sourceWarnings(loaded: LoadedSource, found: Survey, point?: Point): BuildWarning[] {
  const all = [
    ...loaded.facts.notes.flatMap((note) => noteWarning(note, loaded, found)),
    ...found.emptyLogs.map((log) => warning('emptyLog', `${log.path} has no transaction, and is ignored.`)),
    ...found.headerlessLogs.map((log) =>
      warning('logHeader', `${log.path} has no header. Its entries were found by their checksums.`),
    ),
    ...(loaded.unverifiedSkips ?? []).map((zxid) =>
      doubt(
        'skippedZxid',
        `The logs skip the zxid after ${formatZxid(zxid)}. One transaction may be missing.`,
      ),
    ),
    ...pointWarnings(loaded, found, point),
    ...oldTtlWarnings(loaded.database),
  ];
  const counts = new Map<string, number>();
  return all.filter(({ kind }) => counts.set(kind, (counts.get(kind) ?? 0) + 1).get(kind)! <= perKindMax);
}

function childListBytes(nodes: NodeStore, slot: number, lengthOf: (text: string) => number): number {
  const prefix = lengthOf(nodes.path(slot)) + 1;
  let bytes = 0;
  for (
    let child = nodes.get(slot, column.firstChild);
    child !== noSlot;
    child = nodes.get(child, column.next)
  )
    bytes += 4 + lengthOf(nodes.path(child)) - prefix;
  return bytes;
}

const characters = (text: string): number => text.length;
const utf8Bytes = (text: string): number => Buffer.byteLength(text);

class Oversized {
  private count = 0;
  private largest = { path: '', bytes: 0 };

  add(nodes: NodeStore, slot: number, bytes: number): void {
    if (bytes + replyOverheadBytes <= juteMaxBufferDefault) return;
    this.count += 1;
    if (bytes > this.largest.bytes) this.largest = { path: shortened(nodes.path(slot) || '/'), bytes };
  }

  warnings(kind: string, what: string, where: string): BuildWarning[] {
    const { count, largest } = this;
    const needed = (Math.floor((largest.bytes + 1_024) / 2 ** 20) + 1) * 2 ** 20;
    const others = count > 1 ? `, and ${count - 1} more are above it` : '';
    const message = `The ${what} of ${largest.path} has ${largest.bytes} bytes. That is too large for the default jute.maxbuffer${others}. Set -Djute.maxbuffer=${needed} on ${where}.`;
    return count === 0 ? [] : [warning(kind, message)];
  }
}

/** Lists the settings that the new members and their clients need for this tree. */
export function treeWarnings({ nodes, ttls }: DataTree): BuildWarning[] {
  const values = new Oversized();
  const lists = new Oversized();
  for (let slot = 0; slot < nodes.slotCount; slot += 1) {
    if (!nodes.isUsed(slot)) continue;
    values.add(nodes, slot, nodes.get(slot, column.dataLength));
    // Encoding names is slow, and a character has at most three bytes.
    if (nodes.get(slot, column.numChildren) === 0) continue;
    if (childListBytes(nodes, slot, characters) * 3 > juteMaxBufferDefault)
      lists.add(nodes, slot, childListBytes(nodes, slot, utf8Bytes));
  }
  const ttl = `The tree has TTL znodes (${ttls.size}). Start every member with -Dzookeeper.extendedTypesEnabled=true. Those whose time has passed then expire.`;
  return [
    ...values.warnings('largeValue', 'value', 'every member, and on clients that read it'),
    ...lists.warnings('largeChildList', 'list of children', 'clients that read it'),
    ...(ttls.size > 0 ? [warning('ttl', ttl)] : []),
  ];
}
