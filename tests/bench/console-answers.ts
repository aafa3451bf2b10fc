import path from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { metricRanges } from '@/lib/api/metrics';
import { apiUrl } from '@/lib/queries/api';
import { connectDatabase } from '@/lib/store/sqlite/driver';
import { startChild } from '../support/child';
import type { RunningConsole } from '../support/console';
import { root, type Member } from '../support/member';
import { until } from '../support/wait';
import { setAtPace } from './console-feed';
import type { Line } from './console-line';
import { LoadConnection } from './load-connection';
import { percentile } from './median';
import { createTemplate, pathDigits, plainCreate } from './requests';
import { sendAll } from './throughput';

/** Measures the console's response time while 100 browsers watch a subtree, and while 20 open seven-day charts. */

const browsers = 100;
const watchesEach = 20;
const znodes = 5_000;
const changesPerSecond = 10_000;
const charts = 20;
const phaseMs = 10_000;
const askEveryMs = 50;
const waitMaxMs = 1_000;
const minuteMs = 60_000;

/** Polls the health endpoint until `during` settles. Returns the duration of each request. */
async function waits(console: RunningConsole, during: Promise<unknown>): Promise<number[]> {
  const took: number[] = [];
  let isOver = false;
  const end = during.finally(() => (isOver = true));
  do {
    const startedAt = performance.now();
    await (await fetch(`${console.url}/api/health`)).arrayBuffer();
    took.push(performance.now() - startedAt);
    await sleep(askEveryMs);
  } while (!isOver);
  await end;
  return took;
}

function lineOf(what: string, took: readonly number[]): Line {
  const longest = Math.max(...took);
  return {
    what: `the console's longest answer while ${what}`,
    value: `${longest.toFixed(0)} ms (p50 ${percentile(took, 0.5).toFixed(0)} ms)`,
    limit: `${waitMaxMs} ms`,
    good: longest <= waitMaxMs,
  };
}

/** Inserts a week of metric rows in the console's own format. */
function fillWeek(console: RunningConsole, cluster: string, member: string): void {
  const db = connectDatabase(path.join(console.dataDir, 'console', 'metrics.db'), { timeout: 10_000 });
  const insert = db.prepare(
    `INSERT OR IGNORE INTO minutes (period, source, member, at, fields)
     SELECT CAST(?3 AS INTEGER) / ${minuteMs}, id, ?2, ?3, ?4 FROM sources WHERE cluster = ?1`,
  );
  const now = Math.floor(Date.now() / minuteMs) * minuteMs;
  db.prepare('INSERT OR IGNORE INTO sources (cluster, first) VALUES (?, 0)').run(cluster);
  db.transaction(() => {
    for (let at = now - metricRanges['7d']; at < now; at += minuteMs) {
      const fields = { latencyAvg: 0.5, latencyMax: 9, znodes: 5, packetsSent: at / 100, countedAt: at };
      insert.run(cluster, member, at, JSON.stringify(fields));
    }
  })();
  db.close();
}

export async function benchAnswers(
  console: RunningConsole,
  cluster: string,
  member: Member,
): Promise<Line[]> {
  const connection = await LoadConnection.open(member.port);
  await sendAll(connection, plainCreate('/burst'), 1);
  await sendAll(connection, createTemplate('/burst/n', Buffer.from('x')), znodes);
  const watched = Array.from({ length: watchesEach - 1 }, (_, index) => {
    return `/burst/n${String(index).padStart(pathDigits, '0')}`;
  });
  const script = path.join(root, 'tests/bench/many-browsers.ts');
  const each = ['/burst/*', ...watched].join(',');
  const many = startChild(process.execPath, [
    script,
    console.url,
    cluster,
    ...new Array<string>(browsers).fill(each),
  ]);
  try {
    await until('all streams stand', () => (many.output().includes('ready') ? true : undefined), 60_000);
    const quiet = await waits(console, sleep(phaseMs));
    const pace = { prefix: '/burst/n', paths: znodes, perSecond: changesPerSecond };
    const burst = await waits(console, setAtPace(connection, AbortSignal.timeout(phaseMs), pace));
    fillWeek(console, cluster, member.address);
    const open = async () => {
      const answer = await fetch(
        `${console.url}${apiUrl('GET clusters/[cluster]/metrics', { cluster, query: { range: '7d' } })}`,
      );
      if (!answer.ok) throw new Error(`a chart: ${answer.status} ${await answer.text()}`);
      await answer.arrayBuffer();
    };
    const charted = await waits(console, Promise.all(Array.from({ length: charts }, open)));
    return [
      lineOf(`${browsers} browsers watch ${watchesEach} paths each`, quiet),
      lineOf(`${changesPerSecond.toLocaleString('en')} changes a second are made below them`, burst),
      lineOf(`${charts} more browsers open charts of seven days`, charted),
    ];
  } finally {
    connection.close();
    await many.stop(10_000);
    globalThis.console.error(`what the browsers got: ${/\{.*\}/.exec(many.output())?.[0] ?? 'nothing'}`);
  }
}
