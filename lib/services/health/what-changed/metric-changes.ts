import 'server-only';
import type { z } from 'zod';
import { counters, gauges } from '@/lib/api/measures';
import type { MetricChangesResponse } from '@/lib/api/metric-changes';
import { windowOf, type metricsQuery } from '@/lib/api/metrics';
import { memberName } from '@/lib/base/connection-string';
import { dayMs, minuteMs } from '@/lib/base/duration';
import { clock } from '@/lib/config/clock';
import type { ClusterSettings } from '@/lib/config/settings';
import { currentPermissions } from '@/lib/services/core/access/decide';
import { jvmTotal } from '@/lib/services/core/command-output/jvm-keys';
import { metricsDatabase } from '@/lib/services/core/databases/database';
import type { Sample, SampleRow } from '@/lib/services/ensemble/metrics/fields';
import type { KeyReading } from '@/lib/services/ensemble/metrics/key-history';
import { viewKeyHistory } from '@/lib/services/ensemble/metrics/keys';
import { SampleStore, samplesKeptMs } from '@/lib/services/ensemble/metrics/sample-store';
import { compareMembers } from './compare';
import { lacksSamplesAfter } from '@/lib/services/ensemble/metrics/oldest-samples';
import { TimeSlice } from '@/lib/data/subtree/time-slice';

/** Answers "What changed?" from the stored samples, and from the mntr keys in memory as far as they reach back. */

/** The baseline is as long as the range, within these limits. */
const baselineMs = { least: 15 * minuteMs, most: dayMs };
/** For longer periods, one row per minute is enough. */
const sampledMaxMs = 120 * minuteMs;

/** The JVM's totals are not keys of mntr, and a heap rises and falls all the time. */
const storedKeys = Object.entries({ ...gauges, ...counters, probeMs: { mntr: 'probe_time' } }).filter(
  ([, { mntr }]) => !jvmTotal.test(mntr),
);
const indexes = new Map(storedKeys.map(([, { mntr }], index) => [mntr, index]));

const readingOf = ({ at, sample }: SampleRow): KeyReading => ({
  at: sample.countedAt ?? at,
  indexes,
  values: storedKeys.map(([field]) => sample[field as keyof Sample]),
});

export async function metricChanges(
  cluster: ClusterSettings,
  query: z.output<typeof metricsQuery>,
): Promise<MetricChangesResponse> {
  const history = await viewKeyHistory(cluster);
  const now = clock.now();
  const range = windowOf(query, now);
  const { from, to } = range;
  const start = from - Math.min(baselineMs.most, Math.max(baselineMs.least, to - from));
  const hasSamples = start >= now - samplesKeptMs && !lacksSamplesAfter(metricsDatabase(), start);
  const table = to - start <= sampledMaxMs && hasSamples ? 'samples' : 'minutes';
  const rows = Map.groupBy(
    await new SampleStore(metricsDatabase()).read(table, cluster.id, start, to),
    ({ member }) => member,
  );
  const members = cluster.members.map(memberName).map((member) => ({
    member,
    // The stored samples come first, because they are closer together and survive a restart of the console.
    sources: [(rows.get(member) ?? []).map(readingOf), history.readings(member, start, to)],
  }));
  // Members name the top-level znodes of the whole tree, which a chroot hides.
  const showsZnodes = cluster.chroot === '' && currentPermissions(cluster.id).hasAll('read');
  const comparing = compareMembers(members, range, showsZnodes);
  const slice = new TimeSlice();
  for (let step = comparing.next(); ; step = comparing.next()) {
    if (step.done === true) return { ...range, ...step.value };
    await slice.yieldIfDue();
  }
}
