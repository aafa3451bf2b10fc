import 'server-only';
import { memberName, type Member } from '@/lib/base/connection-string';
import { jutemaxbufferDefault } from '@/lib/client/session-client';
import { perCluster } from '@/lib/config/per-cluster';
import type { ClusterSettings } from '@/lib/config/settings';
import { setRequestLimitSource, type RequestLimit } from '../clusters/request-limit';
import { adminReply, adminTarget } from './sources/admin-server';
import { LastKnown } from './caches/last-known';
import { clusterProber } from './prober';

/**
 * Finds the request size limit: the smallest jute.maxbuffer, because each write goes to every member. It is a Java
 * system property, which only AdminServer reports (`system_properties`).
 */

const readEveryMs = 60_000;
/** The first large request waits for the answers, later ones do not. */
const firstWaitMs = 3_000;
const limits = { timeoutMs: 2_000, bytesMax: 1_048_576 };

/** Parses like Java's Integer.getInteger. Returns null if the property is missing or is not a number. */
export function javaInteger(text: unknown): number | null {
  const parts = typeof text === 'string' ? /^([+-]?)(0x|#|0(?=.))?([0-9a-f]+)$/i.exec(text) : null;
  if (parts === null) return null;
  const [, sign = '', prefix = '', digits = ''] = parts;
  const radix = prefix === '' ? 10 : prefix === '0' ? 8 : 16;
  if (![...digits.toLowerCase()].every((digit) => parseInt(digit, 16) < radix)) return null;
  const value = parseInt(digits, radix) * (sign === '-' ? -1 : 1);
  return Math.abs(value) < 2 ** 31 ? value : null;
}

/** The last reported limit by member. It is assumed to be unchanged while a member does not answer. */
const reported = perCluster('memberLimits', (_cluster: ClusterSettings) => new Map<string, number>());

async function limitOf(cluster: ClusterSettings, member: Member): Promise<number | null> {
  const key = memberName(member);
  const reply = await adminReply(adminTarget(cluster, member), 'system_properties', limits);
  if (reply !== null) {
    const property = (reply.value as Record<string, unknown>)['jute.maxbuffer'];
    reported(cluster).set(key, javaInteger(property) ?? jutemaxbufferDefault);
  }
  return reported(cluster).get(key) ?? null;
}

/** Returns null, so that the default applies, if a running member does not report its limit. */
async function read(cluster: ClusterSettings): Promise<RequestLimit | null> {
  const down = clusterProber(cluster)
    .list()
    .filter(({ reading }) => reading?.up === false)
    .map(({ name }) => name);
  let smallest: RequestLimit | null = null;
  for (const { name, bytes } of await Promise.all(
    cluster.members.map(async (member) => ({
      name: memberName(member),
      bytes: await limitOf(cluster, member),
    })),
  )) {
    if (bytes === null && down.includes(name)) continue;
    if (bytes === null) return null;
    if (smallest === null || bytes < smallest.bytes)
      smallest = { bytes, from: `jute.maxbuffer of ${name}, as its AdminServer reports it` };
  }
  return smallest;
}

export function startLearningLimits(): void {
  const known = perCluster(
    'learnedLimits',
    (_cluster: ClusterSettings) => new LastKnown<RequestLimit | null>(readEveryMs, (before) => before),
  );
  setRequestLimitSource((cluster) => known(cluster).get(cluster.id, firstWaitMs, () => read(cluster)));
}
