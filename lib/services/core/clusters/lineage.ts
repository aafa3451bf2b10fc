import 'server-only';
import type { ZxidRegression } from '@/lib/api/overview';
import { ApiError } from '@/lib/api/errors';
import { memberName, type Member } from '@/lib/base/connection-string';
import type { ZooKeeperClient } from '@/lib/client/client';
import { roundTrip } from '@/lib/client/presence';
import { clock } from '@/lib/config/clock';
import { consoleHost } from '@/lib/config/host';
import { perCluster } from '@/lib/config/per-cluster';
import { isInFuture } from '@/lib/base/clock-history';
import { futureFrom } from '@/lib/config/retention-clock';
import { formatZxid, parseZxid } from '@/lib/protocol/zxid';
import { metricsDatabase } from '../databases/database';
import { EventStore } from '../databases/events';
import { quorumAddressesIn } from '../assignment/evidence';
import { Landmarks } from './landmarks';
import { awaitsItsRows } from '../databases/ensembles';
import { journalDatabase } from '../databases/journal-database';
import { writeLater } from '../databases/write-batch';
import { journalMigrations } from '@/lib/store/schemas/journal-schema';
import { openDatabase } from '@/lib/store/sqlite/open';
import type { Db } from '@/lib/store/sqlite/driver';

/**
 * Detects that a cluster was replaced or rolled back. An ensemble has no name, but its zxids only grow. A leader behind
 * a previously seen zxid belongs to another ensemble or runs on older data, so earlier history and plans do not apply
 * to it. A replacement with higher zxids is recognised by its oldest znodes (`landmarks.ts`).
 *
 * A session that moves between unrelated addresses of one connection string sees the same. That voids plans too, but
 * no data was lost.
 */

/** Where a session was opened. */
export interface Origin {
  readonly member: string;
  /** All addresses of the connection string. */
  readonly members: string;
  /** The text of the configuration znode. It is empty on a standalone server, and null if it was not read. */
  readonly config: string | null;
}

const listOf = (members: readonly Member[]): string => members.map(memberName).sort().join(',');

const peersOf = ({ config }: Origin): string[] => quorumAddressesIn(config ?? '');

function isSameEnsemble(before: Origin, after: Origin): boolean {
  if (before.member === after.member) return true;
  if (before.config === null && after.config === null) return before.members === after.members;
  return peersOf(before).some((peer) => peersOf(after).includes(peer));
}

async function originOf(client: ZooKeeperClient, members: readonly Member[]): Promise<Origin> {
  const origin = { member: client.status.member ?? '', members: listOf(members), config: null };
  if (members.length === 1) return origin;
  return client.getConfig().then(
    ({ value }) => ({ ...origin, config: value.data?.toString('utf8') ?? '' }),
    () => origin,
  );
}

interface Row {
  readonly newest: string;
  readonly setBackAt: number | null;
  readonly setBackFrom: string | null;
  readonly setBackTo: string | null;
  readonly member: string | null;
  readonly members: string | null;
  readonly config: string | null;
  readonly lostIn: string | null;
}

export class Lineage {
  private newest = 0n;
  private stored = 0n;
  private last: ZxidRegression | null = null;
  private origin: Origin | null = null;
  /** The connection string's addresses at the last rollback, if the same members went back. */
  private lostIn: string | null = null;
  private checking: Promise<void> = Promise.resolve();
  private readonly landmarks: Landmarks;

  constructor(
    private readonly db: Db,
    private readonly cluster: string,
    private readonly onRollback: (setBack: ZxidRegression, isLoss: boolean) => void,
  ) {
    this.landmarks = new Landmarks(db, cluster);
    const row = db.prepare<Row>('SELECT * FROM lineages WHERE cluster = ?').get(cluster);
    if (row === undefined) return;
    this.newest = this.stored = parseZxid(row.newest) ?? 0n;
    const { setBackAt: at, setBackFrom: from, setBackTo: to } = row;
    if (at !== null && from !== null && to !== null) this.last = { at, from, to };
    const { member, members, config } = row;
    if (member !== null && members !== null) this.origin = { member, members, config };
    this.lostIn = row.lostIn;
  }

  get newestZxid(): bigint {
    return this.newest;
  }

  /** The text of the configuration znode when the last session opened. It survives restarts of the console. */
  get lastConfig(): string | null {
    return this.origin?.config ?? null;
  }

  /** The last detected rollback or replacement, or null. */
  get setBack(): ZxidRegression | null {
    return this.last;
  }

  /** The last rollback, if the same members went back and the connection string still has these addresses. */
  lossIn(members: readonly Member[]): ZxidRegression | null {
    return this.lostIn !== null && this.lostIn === listOf(members) ? this.last : null;
  }

  observe(zxid: bigint): void {
    if (zxid > this.newest) this.newest = zxid;
  }

  /** Stores the newest zxid for the console's next start. */
  keep(): void {
    if (this.stored !== this.newest) this.write();
  }

  /** Like `keep`, but in a transaction that all clusters share. */
  keepLater(): void {
    if (this.stored !== this.newest) writeLater(this.db, `lineage ${this.cluster}`, () => this.keep());
  }

  /** Checks the leader's zxid and the landmarks. Called for each new session. */
  check(client: ZooKeeperClient, members: readonly Member[]): Promise<void> {
    // After the sync, the member has what was seen before it. Other sessions may see newer writes in the meantime.
    const seen = this.newest;
    this.checking = client
      .sync('/')
      .then(() => Promise.all([originOf(client, members), roundTrip(client)]))
      .then(async ([origin, zxid]) => {
        const lostIn = this.lossAt(origin);
        const isBehind = this.checkZxid(zxid, clock.now(), origin, seen);
        const isReplaced = await this.landmarks.wereReplaced(client);
        if (isReplaced && !isBehind) this.markReplaced(zxid, clock.now(), lostIn);
      })
      // The session was lost again. The next session repeats the check.
      .catch(() => undefined);
    return this.checking;
  }

  /** Whether the cluster was replaced or rolled back after `at`. Waits for a running check. */
  async wasReplacedSince(at: number): Promise<boolean> {
    await this.checking;
    return this.rollbackAfter(at) !== null;
  }

  /** Like `wasReplacedSince`, but does not wait. */
  isKnownReplacedSince(at: number): boolean {
    return this.rollbackAfter(at) !== null;
  }

  private rollbackAfter(at: number): ZxidRegression | null {
    // Found while the clock was ahead, it would block backups and undo until that date.
    if (this.last !== null && isInFuture(this.last.at, clock.now()) && this.last.at > futureFrom()) {
      this.last = { ...this.last, at: clock.now() };
      this.write();
    }
    return this.last !== null && at < this.last.at ? this.last : null;
  }

  /** Throws CLUSTER_REPLACED if the cluster is known to have been replaced since `what` was created at `at`. */
  requireSame(at: number, what: string): void {
    const other = this.rollbackAfter(at);
    if (other === null) return;
    throw new ApiError(
      'CLUSTER_REPLACED',
      `${what} dates from before ${new Date(other.at).toISOString()}, when another cluster or older data was found at the address ` +
        `of ${this.cluster}: its zxid went from ${other.from} to ${other.to}.`,
      { ...other },
    );
  }

  /** Like `requireSame`, but waits for a running check. */
  async requireSameSince(at: number, what: string): Promise<void> {
    await this.checking;
    this.requireSame(at, what);
  }

  /** Records the zxid, and returns true if it is behind the newest one `seen` before it was requested. */
  checkZxid(zxid: bigint, now: number, origin: Origin, seen = this.newest): boolean {
    const lostIn = this.lossAt(origin);
    this.origin = origin;
    // Another session may have reported the same rollback, which lowers `newest`.
    if (zxid < seen && zxid < this.newest) this.markReplaced(zxid, now, lostIn);
    else {
      this.observe(zxid);
      return false;
    }
    return true;
  }

  private lossAt(origin: Origin): string | null {
    return this.origin !== null && isSameEnsemble(this.origin, origin) ? origin.members : null;
  }

  private markReplaced(zxid: bigint, now: number, lostIn: string | null): void {
    this.lostIn = lostIn;
    this.last = { at: now, from: formatZxid(this.newest), to: formatZxid(zxid) };
    this.newest = zxid;
    this.write();
    this.onRollback(this.last, lostIn !== null);
  }

  /** If the write fails (a full disk), the state remains in memory. */
  private write(): void {
    this.stored = this.newest;
    const { at = null, from = null, to = null } = this.last ?? {};
    const { member = null, members = null, config = null } = this.origin ?? {};
    try {
      this.db
        .prepare('INSERT OR REPLACE INTO lineages VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?)')
        .run(this.cluster, formatZxid(this.newest), at, from, to, member, members, config, this.lostIn);
    } catch (error) {
      // The next `keep` tries again.
      this.stored = -1n;
      const fields = { event: 'lineageNotKept', cluster: this.cluster, err: error };
      consoleHost().log.error(fields, 'the newest zxid could not be stored');
    }
  }
}

/** A substitute while the stored lineage is under another id. It must neither replace that one nor vouch for the past. */
class PausedLineage extends Lineage {
  constructor(private readonly id: string) {
    super(openDatabase(':memory:', journalMigrations), id, () => undefined);
  }

  override requireSame(_at: number, what: string): void {
    throw new ApiError(
      'DISK_FULL',
      `${what} cannot be used until the stored data of ${this.id} has moved to this id. That needs room on the console's disk.`,
    );
  }
}

/** The lineage is stored in the journal's database, so it is lost with the journal. */
export const lineageOf = perCluster(
  'lineages',
  (cluster: string): Lineage => {
    const db = journalDatabase();
    if (awaitsItsRows(cluster)) return new PausedLineage(cluster);
    return new Lineage(db, cluster, ({ at, from, to }, isLoss) => {
      consoleHost().log.warn(
        { event: 'clusterSetBack', cluster, from, to },
        'the zxid of a cluster went back',
      );
      if (isLoss)
        new EventStore(metricsDatabase()).add(cluster, { at, kind: 'setBack', member: null, from, to });
    });
  },
  'forget',
);
