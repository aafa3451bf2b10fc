import 'server-only';
import type { Dialer } from '@/lib/client/dialer';
import { withDefaultNames } from '@/lib/services/core/command-output/monitor-keys';
import { readUrl } from './read-url';

/**
 * Reads a member's metrics endpoint (metricsProvider.className and metricsProvider.httpPort in its zoo.cfg). It has
 * nearly the same metrics and names as mntr, but no role, version or zxid.
 */

const timeoutMs = 2_000;
const bytesMax = 1_048_576;

const samplePattern = /^([a-zA-Z_:][\w:]*(?:\{[^}]*\})?) (\S+)$/;

/** Parses the Prometheus text format into mntr's keys without `zk_`. Skips values that are not numbers. */
export function monitorOf(text: string): Map<string, string> {
  const values = new Map<string, string>();
  for (const line of text.split('\n')) {
    const match = samplePattern.exec(line.trim());
    if (match !== null && !line.startsWith('#') && Number.isFinite(Number(match[2])))
      values.set(match[1]!, match[2]!);
  }
  return withDefaultNames(values);
}

/** Returns null if there is no reply, or if it does not come from ZooKeeper. Use it only through an `EndpointProof`. */
export async function unprovenMetrics(url: string, dialer: Dialer): Promise<Map<string, string> | null> {
  try {
    const { text } = await readUrl(new URL(url), dialer, { timeoutMs, bytesMax });
    const values = monitorOf(text);
    return values.has('num_alive_connections') || values.has('znode_count') ? values : null;
  } catch {
    return null;
  }
}
