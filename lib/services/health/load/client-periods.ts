import 'server-only';
import type { LoadGapReason } from '@/lib/api/load';
import type { ReadingSource } from '@/lib/api/reading';
import { minuteMs } from '@/lib/base/duration';
import { connectionsBytes, ownReadBytesMax } from '@/lib/api/member-facts/reading-costs';
import type { ClusterSettings } from '@/lib/config/settings';
import { isKeeper } from '@/lib/services/core/clusters/member-versions';
import { isOwnSession } from '@/lib/services/core/databases/own-sessions';
import { isProbeSession } from '@/lib/services/core/latency/own-probes';
import type { MemberRow } from '@/lib/services/core/probes/readings/member-row';
import { clusterConnections } from '@/lib/services/ensemble/sessions/session-reading';
import { countsOf, requestsByClient, type ConnectionCounts, type ConnectionList } from './attribution';
import { OpenPeriod, type RequestInterval, type Waits, type WordBudget } from './pace';
import { entriesMax, sumOf, type LoadPeriod, type MemberGap } from './periods';

/** Ends each period of a cluster's clients with a reading of all connections. */

/** Long lists are read less often. */
const bytesPerMs = { busy: 50, rest: 5 };
/** A member logs each word that it refuses. */
const retryMs = 5 * minuteMs;

function gapReasonOf(cluster: string, { member, enableWith }: ReadingSource): LoadGapReason {
  if (enableWith === null) return 'unanswered';
  return isKeeper(cluster, member) ? 'keeperRefused' : 'refused';
}

interface Lists {
  readonly lists: ReadonlyMap<string, ConnectionList>;
  readonly gaps: readonly MemberGap[];
}

export class ClientPeriods {
  open: OpenPeriod | null = null;
  private counts = new Map<string, ConnectionCounts>();
  private gaps: readonly MemberGap[] = [];
  private refusedAt = -Infinity;
  /** Requests that the last lists had, but that the total of a member with a late probe did not have yet. */
  private ahead = 0;

  constructor(
    private readonly cluster: ClusterSettings,
    private readonly budget: WordBudget,
  ) {}

  /** Returns the period that this step has ended, if any. */
  async advance(step: RequestInterval, rows: readonly MemberRow[], waits: Waits): Promise<LoadPeriod[]> {
    const { open, cluster } = this;
    open?.add(step);
    const bytes = connectionsBytes(rows.map(({ reading }) => reading?.connections ?? null));
    const pacedBytes = Math.min(bytes, ownReadBytesMax);
    const busyMs = Math.max(waits.busyMs, pacedBytes / bytesPerMs.busy);
    const restMs = Math.max(waits.restMs, pacedBytes / bytesPerMs.rest);
    if (open?.isDue({ busyMs, restMs }) === false) return [];
    const read = await this.read(step.at, rows, bytes);
    if (read === null) return [];
    const { lists } = read;
    const isOwn = (id: bigint) => isOwnSession(cluster.id, id) || isProbeSession(cluster, id);
    const entries = requestsByClient(this.counts, lists, isOwn);
    const gaps = [...new Map([...this.gaps, ...read.gaps]).entries()];
    this.counts = new Map([...lists].map(([member, list]) => [member, countsOf(list)]));
    this.gaps = read.gaps;
    this.open = new OpenPeriod(step.at, open?.isBusy ?? false);
    if (open === null) return [];
    const { from, isBusy, own, calm } = open;
    const named = sumOf(entries, ({ count }) => count);
    const knownMs = open.isKnown || named > 0 ? step.at - from : 0;
    const counted = open.requests - this.ahead;
    const isLate = rows.some(
      ({ reading }) => reading?.up === true && step.at - reading.at > waits.busyMs / 2,
    );
    this.ahead = isLate ? Math.max(0, named - counted) : 0;
    const figures = { knownMs, total: Math.max(named, counted), named, own };
    return [{ from, to: step.at, isBusy, ...figures, entries: entries.slice(0, entriesMax), gaps, calm }];
  }

  /** Returns null if the reading has to wait. */
  private async read(now: number, rows: readonly MemberRow[], bytes: number): Promise<Lists | null> {
    const { cluster } = this;
    const lists = new Map<string, ConnectionList>();
    if (bytes > ownReadBytesMax) return { lists, gaps: rows.map(({ name }) => [name, 'tooMany']) };
    if (Math.abs(now - this.refusedAt) < retryMs) return { lists, gaps: this.gaps };
    if (rows.every(({ reading }) => reading?.up !== true))
      return { lists, gaps: rows.map(({ name }) => [name, 'unanswered']) };
    if (!this.budget.take(rows.length, now)) return null;
    // An older list would move the requests since then into the next period.
    const { members } = await clusterConnections(cluster).renew(now);
    const gaps: MemberGap[] = [];
    for (const { source, answer } of members) {
      if (answer === null) gaps.push([source.member, gapReasonOf(cluster.id, source)]);
      else lists.set(source.member, { connections: answer, isWhole: !source.truncated });
      if (source.truncated) gaps.push([source.member, 'truncated']);
    }
    if (members.every(({ source }) => source.enableWith !== null)) this.refusedAt = now;
    return { lists, gaps };
  }
}
