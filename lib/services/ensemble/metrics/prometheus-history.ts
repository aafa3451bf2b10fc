import 'server-only';
import pMap from 'p-map';
import { LRUCache } from 'lru-cache';
import { listOf, recordOf } from '@/lib/services/core/command-output/text';
import { memberName } from '@/lib/base/connection-string';
import type { ClusterSettings, PrometheusSettings } from '@/lib/config/settings';
import { singleton } from '@/lib/config/singleton';
import { prometheusDialer } from '@/lib/services/core/clusters/dialer';
import { readUrl, UrlReadError } from '@/lib/services/core/probes/sources/read-url';
import { queries, queryOf, valuesOf } from './prometheus-queries';
import type { Grid } from './series';
import { type SeriesName } from '@/lib/api/measures';

/**
 * Reads history older than the console's own samples from the cluster's configured Prometheus server. It sends one
 * query per series for all members, a few at a time, and caches the result for a minute.
 */

const timeoutMs = 10_000;
const bytesMax = 8 * 1_048_576;
const concurrency = 4;
const cacheTtlMs = 60_000;
const cacheEntriesMax = 32;

type Series = Partial<Record<SeriesName, (number | null)[]>>;
export interface History {
  /** By member name. */
  readonly series: ReadonlyMap<string, Series>;
  /** The server's warnings, and the members for which it has no series. */
  readonly notes: readonly string[];
}

const notesMax = 5;

/** Its message names the server and contains no secret. */
export class PrometheusHistoryError extends Error {
  override readonly name = 'PrometheusHistoryError';
}

function historyErrorOf({ url }: PrometheusSettings, error: unknown): PrometheusHistoryError {
  const { host } = new URL(url);
  const { code, name, message } = error as NodeJS.ErrnoException;
  const reason =
    error instanceof UrlReadError
      ? `${message}${reasonOf(error.body)}`
      : code === 'ETIMEDOUT' || name === 'TimeoutError' || name === 'AbortError'
        ? `did not answer within ${timeoutMs / 1000} s`
        : error instanceof SyntaxError
          ? 'did not return valid JSON'
          : `cannot be reached (${code ?? message})`;
  return new PrometheusHistoryError(`Prometheus at ${host} ${reason}.`, { cause: error });
}

/** Prometheus and compatible servers return `{"status":"error","errorType":"bad_data","error":"…"}`. */
function reasonOf(body: string): string {
  try {
    const { error } = recordOf(JSON.parse(body) as unknown);
    return typeof error === 'string' && error !== '' ? `: ${error.slice(0, 500).replace(/\.$/, '')}` : '';
  } catch {
    const line = body.trim().split('\n')[0] ?? '';
    return line === '' || line.startsWith('<') ? '' : `: ${line.slice(0, 200)}`;
  }
}

/** The `instance` label of each member. */
function instancesOf({ members }: ClusterSettings, { instance, instances }: PrometheusSettings) {
  return members.map((member) => {
    const name = memberName(member);
    const host = name.replace(/:\d+$/, '');
    return { name, instance: instances[name] ?? instance.replaceAll('{host}', host) };
  });
}

async function ask(cluster: ClusterSettings, settings: PrometheusSettings, query: string, grid: Grid) {
  const url = new URL(`${settings.url.replace(/\/$/, '')}/api/v1/query_range`);
  // A Prometheus value covers the step before its time, whereas a grid point covers the step after it.
  const first = grid.first + grid.stepMs;
  const last = grid.first + grid.count * grid.stepMs;
  const times = { start: first / 1000, end: last / 1000, step: grid.stepMs / 1000 };
  const parameters = { ...settings.parameters, query, ...times };
  for (const [name, value] of Object.entries(parameters)) url.searchParams.set(name, String(value));
  const headers: Record<string, string> = { ...settings.headers };
  if (settings.authorization !== null) headers['authorization'] = settings.authorization.reveal();
  try {
    const { text } = await readUrl(url, prometheusDialer(cluster), { timeoutMs, bytesMax }, headers);
    const reply = JSON.parse(text) as unknown;
    const values = valuesOf(reply, { ...grid, first });
    if (values === null) throw new UrlReadError('did not return a range of values');
    return { values, warnings: listOf(recordOf(reply)['warnings']).map(String) };
  } catch (error) {
    throw historyErrorOf(settings, error);
  }
}

async function read(cluster: ClusterSettings, settings: PrometheusSettings, grid: Grid): Promise<History> {
  const named = instancesOf(cluster, settings);
  const history = new Map<string, Series>(named.map(({ name }) => [name, {}]));
  const notes = new Set<string>();
  const labels = named.map(({ instance }) => instance);
  // The first failure cancels the remaining queries.
  await pMap(
    Object.entries(queries) as [SeriesName, string][],
    async ([series, query]) => {
      const asked = queryOf(query, labels, settings.labels, grid.stepMs);
      const { values, warnings } = await ask(cluster, settings, asked, grid);
      for (const warning of warnings) notes.add(warning);
      for (const { name, instance } of named) {
        const points = values.get(instance);
        if (points !== undefined) history.get(name)![series] = points;
      }
    },
    { concurrency },
  );
  const { host } = new URL(settings.url);
  const missing = named.filter(({ name }) => Object.keys(history.get(name)!).length === 0);
  if (missing.length > 0) {
    const matchers = missing.map(({ instance }) => `instance=${JSON.stringify(instance)}`).join(', ');
    const others = Object.entries(settings.labels).map(
      ([name, value]) => ` and ${name}=${JSON.stringify(value)}`,
    );
    const sentence = `Prometheus at ${host} has no series with ${matchers}${others.join('')}.`;
    if (missing.length === named.length) throw new PrometheusHistoryError(sentence);
    notes.add(sentence);
  }
  return { series: history, notes: [...notes].slice(0, notesMax) };
}

const cachedHistories = singleton(
  'prometheusHistory',
  () => new LRUCache<string, Promise<History>>({ max: cacheEntriesMax, ttl: cacheTtlMs }),
);

/** Throws `PrometheusHistoryError`. */
export function prometheusHistory(
  cluster: ClusterSettings,
  settings: PrometheusSettings,
  grid: Grid,
): Promise<History> {
  const histories = cachedHistories();
  const key = JSON.stringify([cluster.id, cluster.members, settings, grid]);
  let history = histories.get(key);
  if (history === undefined) {
    history = read(cluster, settings, grid);
    histories.set(key, history);
    // Failures are not cached.
    history.catch(() => histories.delete(key));
  }
  return history;
}
