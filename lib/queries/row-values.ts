import type { StatView } from '@/lib/api/common';
import { listedValueBytesMax, listedValuesMax } from '@/lib/api/limits';
import type { ListedValue } from '@/lib/api/znodes';
import { Store } from '@/lib/base/store';
import { pause } from './pause';
import type { RowStats } from './row-stats';

/**
 * Keeps the short values of a table's visible rows up to date. The first one comes with the row. It is read again when the
 * row's Stat is newer, so it is as live as that Stat. Only one request is in flight, and a pause follows it.
 */

const pauseFirstMs = 150;
const pauseMaxMs = 10_000;

function isNewer(one: StatView, other: StatView): boolean {
  return one.mzxid === other.mzxid ? one.aversion > other.aversion : BigInt(one.mzxid) > BigInt(other.mzxid);
}

export class RowValues {
  /** The error of the last request. */
  error: unknown = null;
  private shown: readonly string[] = [];
  private isBusy = false;
  private readonly revision = new Store(0);

  constructor(
    private readonly rows: RowStats,
    private readonly request: (paths: string[]) => Promise<readonly ListedValue[]>,
  ) {}

  get(path: string): ListedValue | undefined {
    return this.rows.details.value(path)?.value;
  }

  readonly getRevision = this.revision.get;
  readonly subscribe = this.revision.subscribe;

  /** Call it whenever the visible rows or their Stats change. */
  show(paths: readonly string[]): void {
    this.shown = paths;
    for (const path of paths) {
      const node = this.get(path)?.node;
      if (node) this.rows.noteAcl(node);
    }
    if (!this.isBusy) void this.keepUp();
  }

  private async keepUp(): Promise<void> {
    this.isBusy = true;
    for (let pauseMs = pauseFirstMs; ;) {
      const stale = this.shown.filter((path) => this.isStale(path)).slice(0, listedValuesMax);
      if (stale.length === 0) break;
      const isCurrent = await this.read(stale);
      pauseMs = isCurrent ? pauseFirstMs : Math.min(2 * pauseMs, pauseMaxMs);
      await pause(pauseMs);
    }
    this.isBusy = false;
    if (this.error !== null) this.settle(null);
  }

  private isStale(path: string): boolean {
    const { stat = null, fault = null } = this.rows.get(path) ?? {};
    if (stat === null || fault !== null || stat.dataLength > listedValueBytesMax) return false;
    if (this.rows.isReading(path)) return false;
    const entry = this.rows.details.value(path);
    return entry?.refreshes !== this.rows.refreshes || isNewer(stat, entry.value.node?.stat ?? entry.stat);
  }

  /** Returns false after an error, or if the member is behind the recorder, which reported the Stat. */
  private async read(paths: string[]): Promise<boolean> {
    const { rows } = this;
    const { refreshes } = rows;
    const stats = paths.map((path) => rows.get(path)!.stat!);
    const values = await this.request(paths).catch((error: unknown) => this.settle(error));
    if (values === undefined) return false;
    let isCurrent = true;
    for (const [index, value] of values.entries()) {
      const { path, node } = value;
      const stat = stats[index]!;
      rows.details.putValue(value, stat, refreshes);
      if (node !== null) rows.noteAcl(node);
      if (node === null || isNewer(node.stat, stat)) rows.expire([path]);
      else if (isNewer(stat, node.stat)) isCurrent = false;
    }
    this.settle(null);
    return isCurrent;
  }

  private settle(error: unknown): undefined {
    this.error = error;
    this.revision.set(this.revision.get() + 1);
  }
}
