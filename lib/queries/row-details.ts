import type { StatView } from '@/lib/api/common';
import type { Instance } from '@/lib/api/instances';
import type { ChildRow, ListedValue } from '@/lib/api/znodes';
import { isPlaceholderValue } from './folder-placeholder';

/** Caches what comes with a row's Stat: its label, its instance and its short value. */

const detailsMax = 20_000;
const valuesMax = 1_000;
const uuid = /\/[\da-f]{8}(-[\da-f]{4}){3}-[\da-f]{12}$/i;

export interface RowDetail {
  /** The Stat of the znode that was read, which can be older than the row's. */
  readonly stat: StatView | null;
  readonly instance: Instance | null;
  readonly label: string | null;
  /** Why the value was not read, in which case it is unknown whether the znode is a service instance. */
  readonly unread: 'masked' | 'noAuth' | 'tooLarge' | 'unknown' | null;
  /** The value means nothing if the znode is a folder. */
  readonly isPlaceholder: boolean;
  readonly refreshes: number;
}

export interface CachedValue {
  readonly value: ListedValue;
  /** The row's Stat when the value was requested. */
  readonly stat: StatView;
  readonly refreshes: number;
  /** By `performance.now()`. */
  readonly readAt: number;
}

/** Evicts the entry that was set first. */
function setBounded<Value>(map: Map<string, Value>, key: string, value: Value, max: number): void {
  map.delete(key);
  map.set(key, value);
  if (map.size > max) map.delete(map.keys().next().value!);
}

export class RowDetails {
  /** A deleted znode keeps its entry, because its row is shown for a moment longer. */
  private readonly details = new Map<string, RowDetail>();
  private readonly values = new Map<string, CachedValue>();
  private labelsByPath: Readonly<Record<string, string>> | null = null;

  get(path: string): RowDetail | undefined {
    return this.details.get(path);
  }

  value(path: string): CachedValue | undefined {
    return this.values.get(path);
  }

  /** Returns the same object until a label changes. */
  readonly labels = (): Readonly<Record<string, string>> =>
    (this.labelsByPath ??= Object.fromEntries(
      [...this.details].flatMap(([path, { label }]) => (label === null ? [] : [[path, label]])),
    ));

  put(path: string, row: ChildRow, refreshes: number): void {
    const { stat, fault, node = null, instance = null, label = null } = row;
    if (label !== (this.details.get(path)?.label ?? null)) this.labelsByPath = null;
    const unread = node === null ? (fault?.code === 'NO_AUTH' ? 'noAuth' : 'unknown') : node.dataOmitted;
    const isPlaceholder = node !== null && isPlaceholderValue(path, node.data, node.stat.dataLength);
    setBounded(this.details, path, { stat, instance, label, unread, isPlaceholder, refreshes }, detailsMax);
    if (node !== null) this.putValue({ path, node, fault: null }, node.stat, refreshes);
  }

  clear(): void {
    this.details.clear();
    this.values.clear();
    this.labelsByPath = null;
  }

  /** Drops the details of znodes that are named by a UUID and have no label, so that they are read again. */
  forgetUnlabelledIds(): void {
    for (const [path, { label }] of this.details)
      if (label === null && uuid.test(path)) this.details.delete(path);
  }

  putValue(value: ListedValue, stat: StatView, refreshes: number): void {
    setBounded(this.values, value.path, { value, stat, refreshes, readAt: performance.now() }, valuesMax);
  }
}
