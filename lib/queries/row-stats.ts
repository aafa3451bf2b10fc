import type { AclEntry, StatView } from '@/lib/api/common';
import type { ChildSummary, NodeResponse } from '@/lib/api/znodes';
import { Store } from '@/lib/base/store';
import { joinPath, nodeName, parentPath } from '@/lib/protocol/path';
import { api } from './api';
import { statsPageMax } from '@/lib/api/limits';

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
}

const letsEveryoneChange = ({ scheme, id, permissions }: AclEntry): boolean =>
  (scheme === 'world' || (scheme === 'ip' && id.endsWith('/0'))) &&
  permissions.some((name) => name !== 'READ');

export class RowStats {
  private readonly rows = new Map<string, RowStat>();
  /** The Stats with which znodes were found to be protected. */
  private readonly protectedAt = new Map<string, StatView>();
  private readonly stale = new Set<string>();
  private readonly inFlight = new Set<string>();
  private readonly revision = new Store(0);
  /** Counts how often all rows were expired. Data that belongs to the rows is then read again too. */
  refreshes = 0;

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

  /** Loads the Stats of the paths that are missing or stale. */
  async load(paths: readonly string[]): Promise<void> {
    const byParent = new Map<string, string[]>();
    for (const path of paths) {
      if (path === '/' || this.inFlight.has(path)) continue;
      if (this.rows.has(path) && !this.stale.has(path)) continue;
      const parent = parentPath(path);
      byParent.set(parent, [...(byParent.get(parent) ?? []), nodeName(path)]);
    }
    await Promise.all([...byParent].map(([parent, names]) => this.read(parent, names)));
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

  /** Marks rows as stale, by default all of them. */
  expire(paths?: Iterable<string>): void {
    if (paths === undefined) this.refreshes += 1;
    for (const path of paths ?? this.rows.keys()) this.stale.add(path);
    this.notify();
  }

  private async read(parent: string, names: readonly string[]): Promise<void> {
    for (let start = 0; start < names.length; start += statsPageMax) {
      const batch = names.slice(start, start + statsPageMax);
      const paths = batch.map((name) => joinPath(parent, name));
      for (const path of paths) {
        this.inFlight.add(path);
        this.stale.delete(path);
      }
      try {
        const answer = await api('POST clusters/[cluster]/stats', {
          cluster: this.cluster,
          body: { path: parent, names: batch, at: this.at ?? undefined },
        });
        for (const child of answer.children) {
          const path = joinPath(parent, child.name);
          this.set(path, child.stat, child.fault, child);
          this.onStat(path, child.stat);
        }
        this.notify();
      } catch {
        // The rows stay without details and are requested again when they are next visible.
      } finally {
        for (const path of paths) this.inFlight.delete(path);
      }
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
    });
    if (this.rows.size > rowsMax) this.rows.delete(this.rows.keys().next().value as string);
  }

  private notify(): void {
    this.revision.set(this.revision.get() + 1);
  }
}
