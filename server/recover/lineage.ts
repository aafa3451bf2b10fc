import { isEphemeral } from '@/lib/protocol/owners';
import { isSystem } from '@/lib/protocol/path';
import type { Database } from '@/server/processors/database';
import { column, noSlot, rootSlot, type NodeStore } from '@/server/tree/node-store';

/** Decides from two trees whether one has replaced the other, or has only changed since. */

/** Fewer znodes may be an application's ordinary cleanup. */
const largeLossMin = 100;
/** Fewer znodes may be the last writes of a former leader, which were never committed. */
const partLossMin = 10;

/** The persistent znodes that clients created. */
function* lasting(nodes: NodeStore): Generator<number> {
  for (const slot of nodes.walk()) {
    if (slot === rootSlot || isEphemeral(nodes.getLong(slot, column.ephemeralOwner))) continue;
    if (!isSystem(nodes.path(slot))) yield slot;
  }
}

function topLevel(nodes: NodeStore): number[] {
  const slots: number[] = [];
  for (
    let slot = nodes.get(rootSlot, column.firstChild);
    slot !== noSlot;
    slot = nodes.get(slot, column.next)
  )
    if (!isSystem(nodes.path(slot))) slots.push(slot);
  return slots;
}

const creationKeyOf = (nodes: NodeStore, slot: number): string =>
  `${nodes.getLong(slot, column.czxid)} ${nodes.getLong(slot, column.ctime)}`;

/** Trees that have one of these in common have the same history. */
export const birthsOf = ({ tree: { nodes } }: Database): string[] =>
  topLevel(nodes).map((slot) => creationKeyOf(nodes, slot));

/** The tree has existed at least since this transaction. Returns null for an empty one. */
export function oldestZxidOf({ tree: { nodes } }: Database): bigint | null {
  return topLevel(nodes)
    .map((slot) => nodes.getLong(slot, column.czxid))
    .reduce<bigint | null>((oldest, czxid) => (oldest === null || czxid < oldest ? czxid : oldest), null);
}

export interface Comparison {
  /** No transactions can turn the first tree into the second, and the second lacks at least half of it. */
  readonly isReplaced: boolean;
  /** The second has none of the first's znodes, and far fewer. Clients may have deleted them. */
  readonly isEmptied: boolean;
  readonly isDisjoint: boolean;
}

/** `before` has the lower zxid. */
export function compareTrees(before: Database, after: Database): Comparison {
  const old = before.tree.nodes;
  const now = after.tree.nodes;
  let total = 0;
  let kept = 0;
  let wentBack = false;
  for (const slot of lasting(old)) {
    total += 1;
    const same = now.find(old.path(slot));
    if (same === noSlot || creationKeyOf(now, same) !== creationKeyOf(old, slot)) continue;
    kept += 1;
    wentBack ||= [column.mzxid, column.pzxid].some((at) => now.getLong(same, at) < old.getLong(slot, at));
  }
  // The root counts each create, and a znode from before the first tree's end must be in that tree.
  const births = new Set(birthsOf(before));
  const lastCounted = now.getLong(rootSlot, column.pzxid);
  // A fuzzy snapshot may have children that its root does not count yet.
  const added = topLevel(now).filter(
    (slot) => !births.has(creationKeyOf(now, slot)) && now.getLong(slot, column.czxid) <= lastCounted,
  );
  const creates = now.get(rootSlot, column.cversion) - old.get(rootSlot, column.cversion);
  const isImpossible =
    wentBack ||
    creates < added.length ||
    lastCounted < old.getLong(rootSlot, column.pzxid) ||
    added.some((slot) => now.getLong(slot, column.czxid) <= before.lastApplied);
  return {
    isReplaced: isImpossible && total - kept >= (kept === 0 ? 1 : Math.max(kept, partLossMin)),
    isEmptied: kept === 0 && total >= largeLossMin && 2 * now.size < old.size,
    isDisjoint: kept === 0 && total > 0,
  };
}
