import 'server-only';
import { memberName, type Member } from '@/lib/base/connection-string';
import { memberUrlOf } from '@/lib/config/member-url';
import type { Dialer } from '@/lib/client/dialer';
import { perCluster } from '@/lib/config/per-cluster';
import type { ClusterSettings } from '@/lib/config/settings';
import { withDefaultNames } from '@/lib/services/core/command-output/monitor-keys';
import { clusterDialer } from '@/lib/services/core/clusters/dialer';
import { countWord } from '@/lib/services/core/meter/meter';
import { srvrReader } from './ask-srvr';
import { EndpointProof } from './endpoint-proof';
import { parseJsonExactly } from './json';
import { readUrl, type UrlLimits } from './read-url';

/** A client for a member's AdminServer. It has its own port, so a failure does not mean that the member is down. */

const monitorLimits = { timeoutMs: 2_000, bytesMax: 1_048_576 };

export interface AdminTarget {
  readonly member: Member;
  /** The URL of this member's commands, or null if the console must not ask for them. */
  readonly adminServer: string | null;
  readonly dialer: Dialer;
  /** By member and URL. Without this cache, the endpoint's owner is verified on each use. */
  readonly proofs?: Map<string, EndpointProof>;
}

const proofsOf = perCluster('endpointProofs', (_: ClusterSettings) => new Map<string, EndpointProof>());

export function adminTarget(cluster: ClusterSettings, member: Member): AdminTarget {
  const adminServer = memberUrlOf(cluster.adminServer, cluster.members, member);
  return { member, adminServer, dialer: clusterDialer(cluster), proofs: proofsOf(cluster) };
}

export function proofOf({ member, proofs }: AdminTarget, url: string): EndpointProof {
  const key = `${memberName(member)} ${url}`;
  const proof = proofs?.get(key) ?? new EndpointProof();
  proofs?.set(key, proof);
  return proof;
}

/** Returns the metrics of whichever server owns the URL. Use it only through an `EndpointProof`. */
export async function unprovenMonitor(target: AdminTarget): Promise<Map<string, string> | null> {
  const reply = await unprovenReply(target, 'monitor', monitorLimits);
  return reply === null ? null : withDefaultNames(flatten(reply.value, ''));
}

async function isOwn(target: AdminTarget, url: string): Promise<boolean> {
  const proof = proofOf(target, url);
  if (proof.isCurrent) return true;
  // Most members have no reachable AdminServer. Checking that first saves the `srvr` commands of a verification.
  if (proof.isRejected || (await unprovenMonitor(target)) === null) return false;
  const askSrvr = srvrReader(target.member, target.dialer);
  const read = async () => ({ result: await unprovenMonitor(target) });
  return typeof (await proof.read({ url, read, askSrvr }, await askSrvr())) !== 'string';
}

interface AdminReply {
  readonly value: unknown;
  readonly bytes: number;
}

/**
 * Returns the parsed reply, with 64-bit integers as strings. Returns null if AdminServer is absent, cannot be shown to be
 * the member's own, reports an error, or exceeds the limits, because truncated JSON cannot be parsed.
 */
export async function adminReply(
  target: AdminTarget,
  command: string,
  limits: UrlLimits,
): Promise<AdminReply | null> {
  const { adminServer } = target;
  return adminServer !== null && (await isOwn(target, adminServer))
    ? unprovenReply(target, command, limits)
    : null;
}

async function unprovenReply(
  { adminServer, dialer }: AdminTarget,
  command: string,
  limits: UrlLimits,
): Promise<AdminReply | null> {
  if (adminServer === null) return null;
  countWord();
  try {
    const { text, bytes } = await readUrl(new URL(`${adminServer}/${command}`), dialer, limits);
    const value = parseJsonExactly(text) as { readonly command?: unknown; readonly error?: unknown } | null;
    // Any service could return JSON on port 8080. An AdminServer echoes the command.
    if (value?.command !== command) return null;
    const failed = value.error !== undefined && value.error !== null;
    return failed ? null : { value, bytes };
  } catch {
    return null;
  }
}

/** Converts leaves to strings, and omits null leaves. */
export function flatten(value: unknown, prefix: string): Map<string, string> {
  const fields = new Map<string, string>();
  if (typeof value !== 'object' || value === null) return fields;
  for (const [name, field] of Object.entries(value)) {
    const key = prefix === '' ? name : `${prefix}.${name}`;
    if (field === null) continue;
    if (typeof field === 'object') for (const [inner, text] of flatten(field, key)) fields.set(inner, text);
    else fields.set(key, String(field));
  }
  return fields;
}
