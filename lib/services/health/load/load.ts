import 'server-only';
import type { z } from 'zod';
import type { ClientLoad, LoadGap, LoadRate, LoadResponse, LoadSpan, PathLoad } from '@/lib/api/load';
import { windowOf, type metricsQuery } from '@/lib/api/metrics';
import { clock } from '@/lib/config/clock';
import type { ClusterSettings } from '@/lib/config/settings';
import { TimeSlice } from '@/lib/data/subtree/time-slice';
import { currentPermissions } from '@/lib/services/core/access/decide';
import { currentVisibility } from '@/lib/services/core/access/visibility';
import { belowChroot } from '@/lib/services/core/clusters/chroot';
import { keeperRefusal, whitelistLine } from '@/lib/services/core/command-output/refusals';
import { metricsDatabase } from '@/lib/services/core/databases/database';
import { flushWrites } from '@/lib/services/core/databases/write-batch';
import { ClientDirectory } from '../clients/names';
import { wantLoadUntil } from './collector';
import { LoadStore, type LoadKind } from './load-store';
import { hasDeepChroot } from './path-periods';
import {
  entriesMax,
  loadWithin,
  mergeEntries,
  mergePeriods,
  slackOf,
  sumOf,
  type LoadPeriod,
  type TimeRange,
} from './periods';
import { recordedWrites } from './recorded-writes';

/** Answers "Who causes the load?" from the stored summaries and the recorder, as the caller may see them. */

const nothing: LoadPeriod = {
  from: 0,
  to: 0,
  isBusy: false,
  knownMs: 0,
  total: 0,
  named: 0,
  own: 0,
  entries: [],
  gaps: [],
};

const mergedAtOnce = 500;
/** Only the periods at the ends of a range may count in part. */
const endPeriods = 2;

/** A busy week has 10,000 periods, so the inner ones are added up in steps. */
async function summaryOf(cluster: string, kind: LoadKind, range: TimeRange): Promise<LoadPeriod> {
  const periods = await new LoadStore(metricsDatabase()).list(cluster, kind, range);
  const slice = new TimeSlice();
  for (let at = endPeriods; at + mergedAtOnce + endPeriods <= periods.length; at += 1) {
    periods.splice(at, mergedAtOnce, mergePeriods(periods.slice(at, at + mergedAtOnce)));
    await slice.yieldIfDue();
  }
  return loadWithin(periods, range) ?? nothing;
}

const spanOf = ({ from, to, knownMs }: LoadPeriod): LoadSpan | null =>
  knownMs === 0 ? null : { from, to, knownMs };

const perSecond = ({ knownMs }: LoadPeriod, count: number): number => (count * 1_000) / (knownMs || 1);

const rateOf = (summary: LoadPeriod, count: number, total = summary.total): LoadRate => ({
  perSecond: perSecond(summary, count),
  share: count / (total || 1),
});

function gapsOf({ gaps }: LoadPeriod): LoadGap[] {
  return [...Map.groupBy(gaps, ([, reason]) => reason)].map(([reason, own]) => {
    const members = own.map(([member]) => member);
    if (reason === 'keeperRefused')
      return { reason, members, enableWith: keeperRefusal(members[0]!, ['cons']).enableWith };
    return { reason, members, enableWith: reason === 'refused' ? whitelistLine() : null };
  });
}

function clientLoad(cluster: ClusterSettings, summary: LoadPeriod): ClientLoad {
  const isFiltered = !currentPermissions(cluster.id).hasAll('clients');
  let { entries } = summary;
  if (isFiltered) {
    const directory = new ClientDirectory(cluster, 'en');
    const sees = (id: bigint) =>
      directory.reading?.sessions.has(id) === true || directory.stored(id) !== null;
    // The same host may have sessions that the caller may not see.
    entries = mergeEntries(
      entries.map(({ name, sessions: all = [] }) => {
        const sessions = all.filter(([id]) => sees(BigInt(id)));
        return { name, sessions, count: sumOf(sessions, ([, count]) => count) };
      }),
    );
  }
  const top = entries.slice(0, entriesMax);
  return {
    period: spanOf(summary),
    top: top.map(({ name, count, sessions }) => {
      const [id, sent] = sessions![0]!;
      return {
        address: name,
        session: { id, perSecond: perSecond(summary, sent) },
        ...rateOf(summary, count),
      };
    }),
    others: isFiltered ? null : rateOf(summary, summary.named - sumOf(top, ({ count }) => count)),
    unattributed: isFiltered ? null : rateOf(summary, Math.max(0, summary.total - summary.named)),
    consolePerSecond: perSecond(summary, summary.own),
    isFiltered,
    gaps: gapsOf(summary),
  };
}

function pathLoad(cluster: ClusterSettings, summary: LoadPeriod): PathLoad {
  const { isWhole, seesBelow } = currentVisibility(cluster.id);
  // A count includes all descendants, so the caller must be allowed to read them all.
  const visible = summary.entries.flatMap(({ name, count, writes = 0 }) => {
    const path = belowChroot(cluster, `/${name}`);
    return path !== null && seesBelow(path) ? [{ path, count, writes }] : [];
  });
  const total = isWhole ? summary.total : sumOf(visible, ({ count }) => count);
  const top = visible.slice(0, entriesMax);
  return {
    period: spanOf(summary),
    top: top.map(({ path, count, writes }) => ({
      path,
      readsPerSecond: perSecond(summary, count - writes),
      writesPerSecond: perSecond(summary, writes),
      ...rateOf(summary, count, total),
    })),
    others: isWhole ? rateOf(summary, total - sumOf(top, ({ count }) => count)) : null,
    isFiltered: !isWhole,
    gaps: hasDeepChroot(cluster) ? [{ reason: 'chroot', members: [], enableWith: null }] : gapsOf(summary),
  };
}

export async function readLoad(
  cluster: ClusterSettings,
  query: z.output<typeof metricsQuery>,
): Promise<LoadResponse> {
  const range = windowOf(query, clock.now());
  const isPending = wantLoadUntil(cluster.id, range.to - slackOf(range));
  flushWrites(metricsDatabase());
  const seesClients = currentPermissions(cluster.id).has('clients');
  return {
    ...range,
    isPending,
    clients: seesClients ? clientLoad(cluster, await summaryOf(cluster.id, 'clients', range)) : null,
    paths: pathLoad(cluster, await summaryOf(cluster.id, 'paths', range)),
    writes: await recordedWrites(cluster, range),
  };
}

/** Returns the busiest client and top-level znode of a time range. */
export async function topLoadOf(
  cluster: ClusterSettings,
  range: TimeRange,
): Promise<{ client: ClientLoad['top'][number] | undefined; path: PathLoad['top'][number] | undefined }> {
  wantLoadUntil(cluster.id, range.to);
  flushWrites(metricsDatabase());
  return {
    client: clientLoad(cluster, await summaryOf(cluster.id, 'clients', range)).top[0],
    path: pathLoad(cluster, await summaryOf(cluster.id, 'paths', range)).top[0],
  };
}
