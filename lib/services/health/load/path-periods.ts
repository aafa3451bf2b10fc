import 'server-only';
import type { LoadGapReason } from '@/lib/api/load';
import { memberName } from '@/lib/base/connection-string';
import { isAtLeast, kindOfVersion } from '@/lib/client/capabilities';
import type { ClusterSettings } from '@/lib/config/settings';
import { reportedKeys } from '@/lib/services/core/command-output/monitor-keys';
import { namespaceCounts } from '@/lib/services/core/command-output/namespace-reads';
import { flatten } from '@/lib/services/core/probes/sources/admin-server';
import type { MemberRow } from '@/lib/services/core/probes/readings/member-row';
import { latestMonitors, type Monitor } from '@/lib/services/core/probes/sources/monitors';
import { queryMember, type MemberQuery } from '@/lib/services/core/probes/query-member';
import { isShared, type ProbeReading } from '@/lib/services/core/probes/readings/reading';
import { requestsByNamespace, type MemberNamespaces } from './attribution';
import { OpenPeriod, type RequestInterval, type Waits, type WordBudget } from './pace';
import { entriesMax, sumOf, type LoadPeriod, type MemberGap } from './periods';

/** Ends each period of a cluster's top-level znodes with the members' counters, which the probes have already read. */

type Keys = ReadonlyMap<string, string>;

const keysQuery: MemberQuery<Keys> = {
  words: [{ word: 'mntr', read: reportedKeys }],
  admin: { command: 'monitor', read: (reply) => flatten(reply, '') },
};

/** A probe keeps 256 KiB of a reply. */
const wholeLengthMax = 240_000;
const nameLengthMax = 200;
/** A large fleet keeps no replies, so a reading costs requests, and is rarer. */
const askedRestFactor = 4;

/** Members count by top-level znode, which says nothing about a chroot below one. */
export const hasDeepChroot = ({ chroot }: ClusterSettings): boolean => chroot.lastIndexOf('/') > 0;

/** Returns why a member's probe has no counters of top-level znodes, or null if it may have them. */
function gapOf(reading: ProbeReading | null): LoadGapReason | null {
  if (reading === null || !reading.up || reading.role === 'looking') return 'unanswered';
  if (isShared(reading)) return 'shared';
  const kind = kindOfVersion(reading.version);
  if (kind?.product === 'keeper') return 'keeper';
  if (kind !== null && !isAtLeast(kind.release!, [3, 6, 0])) return 'release';
  if (reading.source === 'mntr' || reading.source === 'adminServer') return null;
  return reading.blindSpots.some(({ what }) => what === 'mntr') ? 'refused' : 'unanswered';
}

function namespacesOf(reading: ProbeReading, keys: Keys | null): MemberNamespaces | LoadGapReason {
  if (keys === null) return 'unanswered';
  const counts = namespaceCounts(keys);
  // With PrometheusMetricsProvider, a probe keeps these counters only if they come from mntr.
  const isEmpty = counts.reads.size + counts.writes.size === 0;
  if (isEmpty && reading.source !== 'mntr' && keys.has('readlatency_count')) return 'refused';
  const isWhole = sumOf([...keys], ([key, value]) => key.length + value.length + 5) <= wholeLengthMax;
  const { at, role, uptimeMs } = reading;
  return { ...counts, isWhole, isLeader: role === 'leader', at, startedAt: at - (uptimeMs ?? Infinity) };
}

/** One round of probes. Its replies are parsed only if a period ends there. */
interface Round {
  readonly at: number;
  readonly rows: readonly MemberRow[];
  readonly monitors: ReadonlyMap<string, Monitor>;
}

const unkept = ({ rows, monitors }: Round): number =>
  rows.filter(({ name, reading }) => !monitors.has(name) && gapOf(reading) === null).length;

export class PathPeriods {
  open: OpenPeriod | null = null;
  private counts = new Map<string, MemberNamespaces>();
  private gaps: readonly MemberGap[] = [];
  private last: Round | null = null;

  constructor(
    private readonly cluster: ClusterSettings,
    private readonly budget: WordBudget,
  ) {}

  /** Returns the periods that this step has ended. */
  async advance(step: RequestInterval, rows: readonly MemberRow[], waits: Waits): Promise<LoadPeriod[]> {
    const { open, last, cluster } = this;
    if (hasDeepChroot(cluster)) return [];
    // The counters are from the probes, which began a little earlier.
    const at = Math.max(...rows.map(({ reading }) => reading?.at ?? 0));
    const round = { at, rows, monitors: new Map(latestMonitors(cluster)) };
    this.last = round;
    // A spike gets a period of its own, which begins with the round before it.
    const isOnset = step.isBusy && open?.isBusy === false && last !== null && last.at > open.from;
    const ended = isOnset && unkept(last) === 0 ? await this.end(last) : [];
    this.open?.add({ ...step, at });
    const asked = unkept(round);
    const restMs = waits.restMs * (asked > 0 ? askedRestFactor : 1);
    if (this.open?.isDue({ ...waits, restMs }) === false || !this.budget.take(asked, step.at)) return ended;
    return [...ended, ...(await this.end(round))];
  }

  private async end(round: Round): Promise<LoadPeriod[]> {
    const { open, counts: before, gaps: earlier } = this;
    const read = await Promise.all(round.rows.map((row) => this.read(row, round.monitors.get(row.name))));
    const named = read.map((one, index) => [round.rows[index]!.name, one] as const);
    this.counts = new Map(named.flatMap(([name, one]) => (typeof one === 'string' ? [] : [[name, one]])));
    this.gaps = named.flatMap(([name, one]): MemberGap[] => {
      if (typeof one === 'string') return [[name, one]];
      return one.isWhole ? [] : [[name, 'truncated']];
    });
    this.open = new OpenPeriod(round.at, open?.isBusy ?? false);
    if (open === null) return [];
    const found = requestsByNamespace(before, this.counts);
    const { chroot } = this.cluster;
    // The console's probes read /zookeeper.
    const all = (found.entries ?? []).filter(({ name }) =>
      chroot === '' ? name !== 'zookeeper' : `/${name}` === chroot,
    );
    const { from, isBusy } = open;
    const total = sumOf(all, ({ count }) => count);
    const figures = { knownMs: found.entries === null ? 0 : round.at - from, total, named: total, own: 0 };
    const entries = all.filter(({ name }) => name.length <= nameLengthMax).slice(0, entriesMax);
    const gaps = [...new Map([...earlier, ...found.gaps, ...this.gaps]).entries()];
    return [{ from, to: round.at, isBusy, ...figures, entries, gaps }];
  }

  private async read({ name, reading }: MemberRow, monitor: Monitor | undefined) {
    const gap = gapOf(reading);
    if (gap !== null) return gap;
    if (monitor !== undefined) return namespacesOf(reading!, monitor.read());
    const member = this.cluster.members.find((one) => memberName(one) === name)!;
    return namespacesOf(reading!, (await queryMember(this.cluster, member, keysQuery)).answer);
  }
}
