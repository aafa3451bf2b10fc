import type { StatView } from '@/lib/api/common';
import { fromBase64 } from '@/lib/data/values/bytes';
import type { WatchReads } from '@/lib/queries/live-reads';
import { idOf, type ListState, type ValueState } from './differences';

/** Reads values and lists within limits, and remembers the latest in memory, to compare the next ones with. */

export const previewBytesMax = 65_536;
export const namesMax = 1_000;
const valuesMax = 300;

export class KnownStates {
  readonly values = new Map<string, ValueState>();
  readonly lists = new Map<string, ListState>();

  constructor(readonly reads: WatchReads) {}

  /** Returns the znode's state at `stat` or later. Null if it is missing, and undefined if it is hidden. */
  async value(path: string, stat: StatView | null): Promise<ValueState | null | undefined> {
    if (stat !== null) {
      const known = this.values.get(path);
      if (known !== undefined && idOf(known.stat) === idOf(stat) && known.stat.version === stat.version)
        return known;
      if (stat.dataLength > previewBytesMax) return { stat, value: 'tooLarge' };
    }
    const node = await this.reads.node(path);
    if (node === null || node === undefined) return node;
    if (node.stat.dataLength > previewBytesMax) return { stat: node.stat, value: 'tooLarge' };
    return {
      stat: node.stat,
      value: node.dataOmitted ?? (node.data === null ? null : fromBase64(node.data)),
    };
  }

  remember(path: string, state: ValueState): void {
    this.values.delete(path);
    if (state.value !== 'unread') this.values.set(path, state);
    if (this.values.size > valuesMax) this.values.delete(this.values.keys().next().value!);
  }

  /** The Stat comes first, because a member sends a list only as a whole, however long it is. */
  async list(path: string, given: StatView | null): Promise<ListState | null | undefined> {
    const stat = given ?? (await this.reads.stats([path]))[0];
    if (stat === null) return null;
    if (stat !== undefined && (stat.numChildren === 0 || stat.numChildren > namesMax)) {
      const children = stat.numChildren;
      return { id: idOf(stat), version: stat.cversion, children, names: children === 0 ? [] : null };
    }
    const list = await this.reads.children(path, namesMax);
    if (list === null || list === undefined) return list;
    return {
      id: list.stat === null ? '' : idOf(list.stat),
      version: list.stat?.cversion ?? 0,
      children: list.total,
      names: list.total > namesMax ? null : list.names,
    };
  }
}
