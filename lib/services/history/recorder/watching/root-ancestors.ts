import 'server-only';
import type { ZooKeeperClient } from '@/lib/client/client';
import type { ChangeDraft } from '@/lib/data/history/changes';
import type { Stat } from '@/lib/protocol/data';
import { isKeeperError } from '@/lib/protocol/errors';
import { ancestorPaths } from '@/lib/protocol/path';
import type { Reported } from './reported';
import type { Roots } from './roots';

/**
 * A watched znode can come and go between its one-time watch's event and the next read. Nothing lists its parent, so the
 * Stats of its ancestors must rule that out.
 */

interface Turnover {
  readonly creations: number;
  readonly deletions: number;
}

/** From `/` to the parent. Null for a znode that does not exist, and undefined if an ACL hides it. */
type Ancestors = readonly (Stat | null | undefined)[];

const noTurnover: Turnover = { creations: 0, deletions: 0 };

function readAncestors(client: ZooKeeperClient, path: string): Promise<Ancestors> {
  const statOf = (one: string) =>
    client.exists(one).then(
      ({ value }) => value,
      (error: unknown) => (isKeeperError(error, 'NOAUTH') ? undefined : Promise.reject(error as Error)),
    );
  return Promise.all(ancestorPaths(path).map(statOf));
}

/** Whether a child can have been created and deleted, beyond the changes that are known. */
function hasRoom(before: Stat | null, after: Stat, known: Turnover): boolean {
  const changes = after.cversion - (before?.cversion ?? 0);
  const growth = after.numChildren - (before?.numChildren ?? 0);
  return (changes + growth) / 2 > known.creations && (changes - growth) / 2 > known.deletions;
}

/** Whether the znode can have had more creations and deletions than those that were `shown`. */
function mayHaveMissed(before: Ancestors, after: Ancestors, shown: Turnover): boolean {
  let known = shown;
  for (let level = after.length - 1; level >= 0; level -= 1) {
    const was = before[level];
    const is = after[level];
    if (was === undefined || is === undefined) return false;
    if (was !== null && was.czxid !== is?.czxid) return true;
    if (is === null ? known.creations > 0 : hasRoom(was, is, known)) return true;
    if (was !== null) return false;
    known = { creations: Number(is !== null), deletions: 0 };
  }
  return false;
}

export class RootAncestors {
  private readonly known = new Map<string, { readonly ancestors: Ancestors; readonly shown: Turnover }>();

  constructor(
    private readonly roots: Roots,
    /** Whether the znode has an event that no read has answered. */
    private readonly isWaiting: (path: string) => boolean,
  ) {}

  reset(): void {
    this.known.clear();
  }

  dropUnused(): void {
    for (const path of this.known.keys()) if (!this.isNeeded(path)) this.known.delete(path);
  }

  private isNeeded(path: string): boolean {
    return (
      !this.roots.hasRecursiveWatch(path) && this.roots.covering(path).some((root) => root.path === path)
    );
  }

  /**
   * Reads the Stats again, so that earlier changes of siblings cause no gap. It must not overlap with a read of the
   * znode. Returns the last change of the children of its nearest ancestor.
   */
  async renew(client: ZooKeeperClient, path: string): Promise<bigint> {
    if (!this.isNeeded(path)) return 0n;
    const ancestors = await readAncestors(client, path);
    if (!this.isWaiting(path) || !this.known.has(path))
      this.known.set(path, { ancestors, shown: noTurnover });
    return ancestors.findLast(Boolean)?.pzxid ?? 0n;
  }

  /** Returns whether the znode can have come and gone before this read, beyond the changes that it has found. */
  async onRead(
    client: ZooKeeperClient,
    path: string,
    exists: boolean,
    changes: readonly ChangeDraft[],
    reported: Reported | null,
  ): Promise<boolean> {
    const known = this.known.get(path);
    const [creation, deletion] = ['create', 'delete'].map((kind) => changes.find((one) => one.kind === kind));
    if (known === undefined || (exists && creation === undefined)) return false;
    const shown = {
      creations: known.shown.creations + Number(creation !== undefined) + Number(deletion?.before === null),
      deletions: known.shown.deletions + Number(deletion !== undefined),
    };
    const ancestors = await readAncestors(client, path);
    if (!this.isNeeded(path)) this.known.delete(path);
    else this.known.set(path, this.isWaiting(path) ? { ...known, shown } : { ancestors, shown: noTurnover });
    // Nothing was created or deleted there after the transaction of the event.
    const isLast = reported !== null && reported.firstZxid === ancestors.at(-1)?.pzxid;
    return !isLast && mayHaveMissed(known.ancestors, ancestors, shown);
  }
}
