import { numberOf } from './state';
import { recordOf } from './text';

/** Reads and writes below a top-level znode since the member started, from `mntr` or AdminServer's `monitor`. */

export interface ReadSum {
  readonly count: number;
  /** The total size of the paths, values and child lists. */
  readonly bytes: number;
  /** The size of the largest read. */
  readonly most: number;
}

/** By the name of the top-level znode. The root itself is not counted. */
export type NamespaceReads = ReadonlyMap<string, ReadSum>;

const fields = { cnt: 'count', count: 'count', sum: 'bytes', max: 'most' } as const;
const mntrKey = /^(sum|cnt|max)_(.+)_read_per_namespace$/;
/** PrometheusMetricsProvider reports no maximum. */
const prometheusKey = /^read_per_namespace_(sum|count)\{key="(.*?)",?\}$/;

function collect(figures: Iterable<readonly [string, string]>): NamespaceReads {
  const found = new Map<string, { count: number; bytes: number; most: number }>();
  for (const [key, value] of figures) {
    const [, field, name] = mntrKey.exec(key) ?? prometheusKey.exec(key) ?? [];
    const number = numberOf(value);
    if (field === undefined || name === undefined || number === null) continue;
    const sum = found.getOrInsert(name, { count: 0, bytes: 0, most: 0 });
    sum[fields[field as keyof typeof fields]] = number;
  }
  return found;
}

export const parseNamespaceReads = (text: string): NamespaceReads =>
  collect(
    [...text.matchAll(/^zk_(.*read_per_namespace.*)\t(.*)$/gm)].map(([, key, value]) => [key!, value!]),
  );

export const namespaceReadsFromJson = (reply: unknown): NamespaceReads =>
  collect(Object.entries(recordOf(reply)).map(([key, value]) => [key, String(value)]));

/** The numbers of requests, by the name of the top-level znode. */
export type NamespaceCounts = Readonly<Record<'reads' | 'writes', ReadonlyMap<string, number>>>;

const mntrCount = /^cnt_(?<name>.+)_(?<kind>read|write)_per_namespace$/;
const prometheusCount = /^(?<kind>read|write)_per_namespace_count\{key="(?<name>.*?)",?\}$/;

/** `keys` are those of mntr without `zk_`. */
export function namespaceCounts(keys: ReadonlyMap<string, string>): NamespaceCounts {
  const counts = { reads: new Map<string, number>(), writes: new Map<string, number>() };
  for (const [key, value] of keys) {
    const { name, kind } = (mntrCount.exec(key) ?? prometheusCount.exec(key))?.groups ?? {};
    const count = name === undefined ? null : numberOf(value);
    // A substring would keep the whole reply in memory.
    if (count !== null) counts[kind === 'read' ? 'reads' : 'writes'].set(name!.split('').join(''), count);
  }
  return counts;
}
