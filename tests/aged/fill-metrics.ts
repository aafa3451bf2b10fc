import { dayMs, hourMs, minuteMs } from '@/lib/base/duration';
import type { Problem } from '@/lib/api/problems';
import { UsageFold } from '@/lib/data/subtree/usage/fold';
import { keptTimes, summaryAgeMaxMs } from '@/lib/data/subtree/usage/growth';
import { packSummary } from '@/lib/services/bulk/usage/summary-format';
import { eventRetentionMs } from '@/lib/services/core/databases/events';
import { termRetentionMs, termsKeptMax } from '@/lib/services/core/databases/terms';
import type { StoredImpact } from '@/lib/services/core/probes/impact/record';
import type { ElectionRecord } from '@/lib/services/ensemble/elections/election-record';
import { foldersKeptMs } from '@/lib/services/ensemble/folders/folder-store';
import { keyPointsKeptMs, storedKeysMax } from '@/lib/services/ensemble/metrics/key-store';
import {
  coarseKeptMs,
  coarseMs,
  minutesKeptMs,
  samplesKeptMs,
} from '@/lib/services/ensemble/metrics/sample-store';
import { storedFields } from '@/lib/services/ensemble/metrics/stored-sample';
import { entriesMax, type loadSummary } from '@/lib/services/health/load/periods';
import { problemsKeptMax, problemsKeptMs } from '@/lib/services/health/periods/period-store';
import { noLayout } from '@/lib/services/health/recovery/layout';
import { noRecord } from '@/lib/services/health/recovery/record';
import type { Db } from '@/lib/store/sqlite/driver';
import type { z } from 'zod';
import { nodeOf } from './fill-history';
import { formatSessionId } from '@/lib/protocol/session-id';
import { firstSession, insertPerCluster, insertRows, json, oneOf, scaled, spread, type Age } from './rows';

/** Fills `metrics.db`. A smaller scale keeps the oldest rows, so that pruning still has work. */

function fillSamples(db: Db, age: Age): void {
  const members = age.clusters.flat();
  insertPerCluster(db, age, 'sources', 1, () => ({ first: age.now - 365 * dayMs }));
  db.exec('CREATE TEMP TABLE names (number INTEGER PRIMARY KEY, name TEXT)');
  insertRows(db, 'names', members.length, { number: 'n', name: `${json(members)} ->> n` });
  const fill = (table: string, periodMs: number, everyMs: number, fromMs: number, toMs: number): void => {
    const first = Math.floor((age.now - fromMs) / coarseMs) * coarseMs;
    const at = `(${first} + n / ${members.length} * ${everyMs})`;
    const fields = storedFields.map((field, index) =>
      field === 'countedAt'
        ? '%d'
        : field === 'switchedAt' || field === 'stallMs' || field === 'writesPerSecond'
          ? 'null'
          : String(index % 3 === 0 ? 1_000 + index : index),
    );
    insertRows(db, table, scaled(age, (fromMs - toMs) / everyMs) * members.length, {
      period: `${at} / ${periodMs}`,
      source: `n % ${members.length} / 3 + 1`,
      at,
      member: `(SELECT name FROM names WHERE number = n % ${members.length})`,
      fields: `printf('[${fields.join(',')}]', ${at})`,
    });
  };
  fill('samples', 10_000, 10_000, samplesKeptMs, 0);
  fill('minutes', minuteMs, coarseMs, coarseKeptMs, minutesKeptMs);
  // The last minutes are not rolled up yet.
  fill('minutes', minuteMs, minuteMs, minutesKeptMs, coarseMs);
}

function fillKeys(db: Db, age: Age): void {
  const keys = Math.min(storedKeysMax.cluster, Math.floor(storedKeysMax.all / age.clusters.length));
  insertPerCluster(db, age, 'chartedKeys', keys, () => ({
    name: "CASE n WHEN 0 THEN 'zk_packets_received' ELSE 'zk_key_' || n END",
    // Some are about to expire.
    viewed: `${age.now} - n * ${9 * dayMs}`,
  }));
  const points = scaled(age, keyPointsKeptMs / minuteMs);
  for (let key = 0; key < keys * age.clusters.length; key += 1) {
    const readings = age.clusters[Math.floor(key / keys)]!.map((member) => [member, 123_456, 12, 86_400_000]);
    insertRows(db, 'keyPoints', points, {
      chart: key + 1,
      at: spread(age, points, keyPointsKeptMs),
      readings: json(readings),
    });
  }
}

function fillIncidents(db: Db, age: Age): void {
  // Events have no limit but their age: a member of each cluster restarts every ten minutes.
  const events = scaled(age, eventRetentionMs / (5 * minuteMs));
  insertPerCluster(db, age, 'events', events, (_, members) => ({
    at: spread(age, events, eventRetentionMs),
    kind: oneOf(['memberDown', 'memberUp']),
    member: oneOf(members, 'n / 2'),
    after: "CASE n % 2 WHEN 1 THEN 'follower' END",
  }));
  const terms = scaled(age, termsKeptMax);
  const started = (number: string): string => spread(age, terms, termRetentionMs, number);
  insertPerCluster(db, age, 'terms', terms, (_, members) => ({
    leader: oneOf(members),
    epoch: 'n + 1',
    started: started('n'),
    startedExact: 1,
    ended: started('n + 1'),
    seen: started('n + 1'),
    gap: 200,
    gapExact: 1,
  }));
  const problems = scaled(age, problemsKeptMax);
  const began = spread(age, problems, problemsKeptMs);
  insertPerCluster(db, age, 'problems', problems, (_, [member = '']) => {
    const problem: Problem = {
      kind: 'memberDown',
      tone: 'danger',
      member,
      since: 0,
      value: 60_000,
      against: null,
      isCertain: true,
    };
    return {
      began,
      kind: "'memberDown'",
      member: `'${member}'`,
      seen: `${began} + 60000`,
      ended: `${began} + 60000`,
      problem: `json_set(${json(problem)}, '$.since', ${began})`,
    };
  });
  const record: ElectionRecord = {
    zxid: null,
    seenAt: age.now,
    leader: null,
    configVersion: null,
    counters: {},
    changes: [],
    recent: [],
  };
  insertPerCluster(db, age, 'electionRecords', 1, () => ({ record: json(record) }));
  insertPerCluster(db, age, 'harmRecords', 1, () => ({ record: json(impactOf(age)) }));
  insertPerCluster(db, age, 'recoveryStates', 1, () => ({
    state: json({ layout: noLayout, record: noRecord }),
  }));
}

/** A week in which writes have stalled twice a minute. */
function impactOf({ now }: Age): StoredImpact {
  const summedTo = Math.floor(now / hourMs) * hourMs;
  return {
    summedTo,
    observed: [{ from: now - hourMs, to: now }],
    hours: Array.from({ length: 192 }, (_, index) => [summedTo - (192 - index) * hourMs, hourMs, hourMs / 5]),
    episodes: Array.from({ length: 100 }, (_, index) => {
      const from = now - hourMs + index * 30_000;
      return { kind: 'stall', member: null, from, to: from + 6_000 };
    }),
    lows: [],
  };
}

function fillLoad(db: Db, age: Age): void {
  const entries = Array.from({ length: entriesMax }, (_, index) => ({
    name: `10.0.0.${index}`,
    count: 100,
    sessions: [[formatSessionId(firstSession + BigInt(index)), 100]] as [string, number][],
  }));
  for (const kind of ['clients', 'paths'])
    for (const [index] of age.clusters.entries()) {
      // The periods of a busy cluster are joined only up to a minute.
      const [isBusy, everyMs] = index === 0 ? [true, minuteMs] : [false, 10 * minuteMs];
      const summary: z.input<typeof loadSummary> = {
        isBusy,
        knownMs: everyMs,
        total: 1_000,
        named: 1_000,
        own: 9,
        entries,
        gaps: [],
      };
      const began = `${age.now - 7 * dayMs} + n * ${everyMs}`;
      insertRows(db, 'loadPeriods', scaled(age, (7 * dayMs) / everyMs), {
        cluster: `'c${index}'`,
        kind: `'${kind}'`,
        began,
        ended: `${began} + ${everyMs}`,
        summary: json(summary),
      });
    }
}

function fillSizes(db: Db, age: Age): void {
  const readings = scaled(age, foldersKeptMs / (10 * minuteMs));
  const at = spread(age, readings, foldersKeptMs, 'n / 3');
  insertPerCluster(db, age, 'folderSizes', readings * 3, (_, members) => ({
    at,
    seen: at,
    member: oneOf(members),
    dataDirSize: '1000000 + n % 90',
    dataLogSize: '67108864 + n % 90',
    isShared: 0,
  }));
  const fold = new UsageFold('/', age.now);
  fold.add(['/', ...Array.from({ length: 300 }, (_, index) => `/service-${index}`)].map(nodeOf));
  const summary = `x'${packSummary(fold.finish()).toString('hex')}'`;
  const hours = Array.from({ length: summaryAgeMaxMs / hourMs }, (_, hour) => age.now - hour * hourMs);
  const times = [...keptTimes(hours, age.now)];
  insertPerCluster(db, age, 'usageSummaries', times.length * scaled(age, 11), () => ({
    path: `CASE n / ${times.length} WHEN 0 THEN '/' ELSE '/service-' || (n / ${times.length}) END`,
    at: `${json(times)} ->> (n % ${times.length})`,
    source: "'recorder'",
    zxid: "'0x1'",
    summary,
  }));
}

export function fillMetrics(db: Db, age: Age): void {
  for (const fill of [fillSamples, fillKeys, fillIncidents, fillLoad, fillSizes]) fill(db, age);
}
