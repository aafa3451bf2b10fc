import type { AclEntry, StatView } from '@/lib/api/common';
import { statsPageMax } from '@/lib/api/limits';
import type { ChildRow, ChildSummary, NodeResponse } from '@/lib/api/znodes';
import { Store } from '@/lib/base/store';
import { joinPath, nodeName, parentPath } from '@/lib/protocol/path';
import { api } from './api';
import { isFolder } from './folder-placeholder';
import { RowDetails } from './row-details';
import { nodeDiffers, noOlder } from './stat-compare';

/** Caches the Stats of visible rows, and reads them in batches. When full, it evicts the least recently updated row. */

const rowsMax = 20_000;

export interface RowStat {
  readonly stat: StatView | null;
  readonly fault: ChildSummary['fault'];
  /** Whether this is one of the members' internal znodes. */
  readonly system: boolean;
  /** Only set at a point in time. */
  readonly certainty?: ChildSummary['certainty'];
  /** Counts the changes seen while the row was cached. Each increment highlights the row once. */
  readonly changes: number;
  /** The store's count of `sets` when this row was set. */
  readonly setAt?: number;
}

/**
 * What a view needs besides the Stat. `details` are read once, and again when an instance changes. `current` details are
 * read after every change, which a busy znode makes expensive.
 */
export type RowNeed = 'stat' | 'details' | 'current';

/** The state of the store when a request was sent. */
export interface RowsMark {
  readonly sets: number;
  readonly refreshes: number;
}

const letsEveryoneChange = ({ scheme, id, permissions }: AclEntry): boolean =>
  (scheme === 'world' || (scheme === 'ip' && id.endsWith('/0'))) &&
  permissions.some((name) => name !== 'READ');

const isBehind = (stat: StatView, known: StatView): boolean =>
  !noOlder(stat, known) || (stat.czxid === known.czxid && stat.aversion < known.aversion);

export const withPaths = (parent: string, rows: readonly ChildRow[]) =>
  rows.map((row) => ({ ...row, path: joinPath(parent, row.name) }));

export class RowStats {
  private readonly rows = new Map<string, RowStat>();
  /** The znodes that not everyone may change, each with its Stat at the time. A new `aversion` invalidates the entry. */
  private readonly protectedAt = new Map<string, StatView>();
  private readonly stale = new Set<string>();
  private readonly inFlight = new Set<string>();
  private readonly revision = new Store(0);
  /** Counts how often all rows were expired. Data that belongs to the rows is then read again too. */
  refreshes = 0;
  private sets = 0;
  readonly details = new RowDetails();

  constructor(
    private readonly cluster: string,
    /** Receives every Stat that is read (null if there is none), so that other views can compare it with theirs. */
    private readonly onStat: (path: string, stat: StatView | null) => void,
    /** The point in time to read. Null for the live tree. */
    private readonly at: number | null = null,
  ) {}

  get(path: string): RowStat | undefined {
    return this.rows.get(path);
  }

  /** False also if the ACL was never read, or has changed since. */
  isProtected(path: string): boolean {
    const known = this.protectedAt.get(path);
    const stat = this.rows.get(path)?.stat ?? known;
    return known !== undefined && stat?.czxid === known.czxid && stat.aversion === known.aversion;
  }

  /** Whether the row is a folder whose value is only a placeholder. False if the value has changed since it was read. */
  hasPlaceholder(path: string): boolean {
    const detail = this.details.get(path);
    const stat = this.rows.get(path)?.stat;
    if (detail?.isPlaceholder !== true || !stat) return false;
    return detail.stat?.mzxid === stat.mzxid && isFolder(path, stat.numChildren);
  }

  /** Takes the ACL from a znode that was read for another purpose. */
  noteAcl({ path, stat, acl, dataOmitted }: NodeResponse): void {
    const { protectedAt } = this;
    const before = this.isProtected(path);
    protectedAt.delete(path);
    if (acl === null ? dataOmitted === 'noAuth' : !acl.some(letsEveryoneChange)) protectedAt.set(path, stat);
    if (protectedAt.size > rowsMax) protectedAt.delete(protectedAt.keys().next().value!);
    if (this.isProtected(path) !== before) this.notify();
  }

  readonly getRevision = this.revision.get;
  readonly subscribe = this.revision.subscribe;

  isReading(path: string): boolean {
    return this.inFlight.has(path);
  }

  /** Loads the rows that are missing or stale. */
  async load(paths: readonly string[], need: RowNeed = 'stat'): Promise<void> {
    const byParent = new Map<string, { names: string[]; details: boolean }>();
    for (const path of paths) {
      if (path === '/' || this.inFlight.has(path)) continue;
      const details = this.lacksDetails(path, need);
      if (!details && this.rows.has(path) && !this.stale.has(path)) continue;
      const request = byParent.get(parentPath(path)) ?? { names: [], details };
      request.names.push(nodeName(path));
      byParent.set(parentPath(path), { names: request.names, details: request.details || details });
    }
    await Promise.all([...byParent].map(([parent, { names, details }]) => this.read(parent, names, details)));
  }

  private lacksDetails(path: string, need: RowNeed): boolean {
    if (need === 'stat') return false;
    const detail = this.details.get(path);
    const row = this.rows.get(path);
    if (row === undefined || detail?.refreshes !== this.refreshes) return true;
    if (row.stat === null) return false;
    if (detail.stat?.czxid !== row.stat.czxid) return true;
    // A registration may be created empty, and get its value afterwards.
    const follows = need === 'current' || detail.instance !== null || detail.stat.dataLength === 0;
    return follows && nodeDiffers(detail.stat, row.stat);
  }

  /** Call it before a request whose rows go to `accept`. */
  mark(): RowsMark {
    return { sets: this.sets, refreshes: this.refreshes };
  }

  /** Stores rows from a reply. An event or another reply may have brought a newer Stat in the meantime, which stays. */
  accept(rows: readonly (ChildRow & { readonly path: string })[], mark: RowsMark): void {
    for (const row of rows) {
      const { path, stat } = row;
      if (row.node !== undefined) this.details.put(path, row, mark.refreshes);
      const { stat: known = null, setAt = 0 } = this.rows.get(path) ?? {};
      const isOvertaken = known !== null && setAt > mark.sets;
      if (isOvertaken && stat !== null && isBehind(stat, known)) continue;
      // A reply of "missing" has no zxid to compare with the Stat that arrived meanwhile, so the row is read again.
      if (isOvertaken && stat === null) this.stale.add(path);
      else this.set(path, stat, row.fault, row);
      this.onStat(path, stat);
    }
    this.notify();
  }

  /** Compares the row with the other views again, because one of them has only now been loaded. */
  recheck(path: string): void {
    const stat = this.rows.get(path)?.stat;
    if (stat) this.onStat(path, stat);
  }

  /** Stores a Stat from another source, such as an event. */
  put(path: string, stat: StatView): void {
    this.set(path, stat, null);
    this.stale.delete(path);
    this.notify();
  }

  forget(path: string): void {
    if (this.rows.delete(path)) this.notify();
  }

  /** Makes rows that are named by a UUID and have no label load their details again when they are next visible. */
  expireLabels(): void {
    this.details.forgetUnlabelledIds();
    this.notify();
  }

  /** Removes the values, and what is derived from them, until they are read again. */
  readonly forgetValues = (): void => {
    this.details.clear();
    this.expire();
  };

  /** Marks rows as stale, by default all of them. */
  expire(paths?: Iterable<string>): void {
    if (paths === undefined) this.refreshes += 1;
    for (const path of paths ?? this.rows.keys()) this.stale.add(path);
    this.notify();
  }

  private async read(parent: string, names: readonly string[], details: boolean): Promise<void> {
    const pathsOf = (some: readonly string[]) => some.map((name) => joinPath(parent, name));
    for (const path of pathsOf(names)) this.inFlight.add(path);
    for (let start = 0; start < names.length; start += statsPageMax) {
      const batch = names.slice(start, start + statsPageMax);
      for (const path of pathsOf(batch)) this.stale.delete(path);
      const mark = this.mark();
      const body = { path: parent, names: batch, details: details || undefined, at: this.at ?? undefined };
      // After an error, the rows stay without details and are requested again when they are next visible.
      const answer = await api('POST clusters/[cluster]/stats', { cluster: this.cluster, body }).catch(
        () => null,
      );
      for (const path of pathsOf(batch)) this.inFlight.delete(path);
      if (answer !== null) this.accept(withPaths(parent, answer.children), mark);
    }
  }

  private set(path: string, stat: StatView | null, fault: ChildSummary['fault'], more?: ChildSummary): void {
    const before = this.rows.get(path);
    this.rows.delete(path);
    const differs =
      before !== undefined &&
      (before.stat?.mzxid !== stat?.mzxid ||
        before.stat?.pzxid !== stat?.pzxid ||
        before.stat?.cversion !== stat?.cversion ||
        before.stat?.aversion !== stat?.aversion ||
        before.stat?.czxid !== stat?.czxid);
    this.rows.set(path, {
      stat,
      fault,
      system: more?.system ?? before?.system ?? false,
      ...(more?.certainty !== undefined && { certainty: more.certainty }),
      changes: (before?.changes ?? 0) + (differs ? 1 : 0),
      setAt: (this.sets += 1),
    });
    if (this.rows.size > rowsMax) this.rows.delete(this.rows.keys().next().value as string);
  }

  private notify(): void {
    this.revision.set(this.revision.get() + 1);
  }
}
