import 'server-only';
import type { Member } from '@/lib/base/connection-string';
import type { Dialer } from '@/lib/client/dialer';
import { withDefaultNames } from '../command-output/monitor-keys';
import { adminUrl } from './admin-server';
import { readUrl } from './read-url';

/**
 * Reads a member's own metrics endpoint (metricsProvider.className and metricsProvider.httpPort in its zoo.cfg), which
 * tells nearly what mntr does under nearly the same names. It tells neither role nor version nor zxid.
 */

const timeoutMs = 2_000;
const bytesMax = 1_048_576;

const samplePattern = /^([a-zA-Z_:][\w:]*(?:\{[^}]*\})?) (\S+)$/;

/** The samples of the text format under mntr's keys without `zk_`. What is no number is left out. */
export function monitorOf(text: string): Map<string, string> {
  const values = new Map<string, string>();
  for (const line of text.split('\n')) {
    const match = samplePattern.exec(line.trim());
    if (match !== null && !line.startsWith('#') && Number.isFinite(Number(match[2])))
      values.set(match[1]!, match[2]!);
  }
  return withDefaultNames(values);
}

interface MetricsTarget {
  readonly member: Member;
  /** URL with `{host}`, or null when it is not to be asked. */
  readonly metricsProvider: string | null;
  readonly dialer: Dialer;
}

/** Null where nothing answers, or something that is no ZooKeeper. */
export async function prometheusMonitor(target: MetricsTarget): Promise<Map<string, string> | null> {
  const url = adminUrl(target.metricsProvider, target.member, '')?.replace(/\/$/, '');
  if (url === undefined) return null;
  try {
    const { text } = await readUrl(new URL(url), target.dialer, { timeoutMs, bytesMax });
    const values = monitorOf(text);
    return values.has('num_alive_connections') || values.has('znode_count') ? values : null;
  } catch {
    return null;
  }
}
