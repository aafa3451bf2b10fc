import { column, noSlot, type NodeStore } from './node-store';

/** Visits parents before their children. The tree must not change meanwhile. */
export function forEachDescendant(nodes: NodeStore, top: number, visit: (slot: number) => void): void {
  const waiting = [top];
  for (let at = waiting.pop(); at !== undefined; at = waiting.pop()) {
    let child = nodes.get(at, column.firstChild);
    for (; child !== noSlot; child = nodes.get(child, column.next)) {
      visit(child);
      waiting.push(child);
    }
  }
}

/** Returns the paths below a node, children first, or null if one was created before `zxid`. */
export function descendantsSince(nodes: NodeStore, top: number, zxid: bigint): string[] | null {
  const slots: number[] = [];
  forEachDescendant(nodes, top, (slot) => slots.push(slot));
  if (slots.some((slot) => nodes.getLong(slot, column.czxid) < zxid)) return null;
  return slots.map((slot) => nodes.path(slot)).reverse();
}
