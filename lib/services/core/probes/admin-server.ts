import 'server-only';
import { LRUCache } from 'lru-cache';
import { memberName, type Member } from '@/lib/base/connection-string';
import type { Dialer } from '@/lib/client/dialer';
import type { ClusterSettings } from '@/lib/config/settings';
import { singleton } from '@/lib/config/singleton';
import { withDefaultNames } from '../command-output/monitor-keys';
import { clusterDialer } from '../clusters/dialer';
import { countWord } from '../meter/meter';
import { parseJsonExactly } from './json';
import { readUrl, type UrlLimits } from './read-url';

/** A client for a member's AdminServer. It has its own port, so a failure does not mean that the member is down. */

const adminTimeoutMs = 2_000;
const replyBytesMax = 1_048_576;

export function adminUrl(base: string | null, member: Member, command: string): string | null {
  if (base === null) return null;
  const host = memberName(member).replace(/:\d+$/, '');
  return `${base.replaceAll('{host}', host).replace(/\/$/, '')}/${command}`;
}

export interface AdminTarget {
  readonly member: Member;
  readonly adminServer: string | null;
  readonly dialer: Dialer;
  /** Whether other members have the same AdminServer URL, as happens when they share a host. */
  readonly isShared?: boolean;
}

export function adminTarget(cluster: ClusterSettings, member: Member): AdminTarget {
  const { members, adminServer } = cluster;
  const urlOf = (one: Member) => adminUrl(adminServer, one, '');
  const isShared = members.some((one) => one !== member && urlOf(one) === urlOf(member));
  return { member, adminServer, dialer: clusterDialer(cluster), isShared };
}

const portCacheTtlMs = 600_000;

const portCache = singleton(
  'adminServerPorts',
  () => new LRUCache<string, readonly string[]>({ max: 10_000, ttl: portCacheTtlMs }),
);

/** Returns the client ports of the member that owns this AdminServer URL. */
async function portsAt(target: AdminTarget, limits: UrlLimits): Promise<readonly string[]> {
  const url = adminUrl(target.adminServer, target.member, 'configuration');
  if (url === null) return [];
  let ports = portCache().get(url);
  if (ports === undefined) {
    const reply = await adminReply({ ...target, isShared: false }, 'configuration', limits);
    // Not cached, because the AdminServer may be starting.
    if (reply === null) return [];
    const fields = flatten(reply.value, '');
    ports = [fields.get('client_port'), fields.get('secure_client_port')].filter(
      (port) => port !== undefined,
    );
    portCache().set(url, ports);
  }
  return ports;
}

/** Whether the AdminServer that last answered at this member's address is another member's. */
export function hasOtherOwner({ member, adminServer }: AdminTarget): boolean {
  const ports = portCache().get(adminUrl(adminServer, member, 'configuration') ?? '');
  return ports !== undefined && !ports.includes(String(member.port));
}

/** Returns the reply's fields as strings, with dotted keys if nested. Null if AdminServer is absent or fails. */
export async function adminCommand(
  target: AdminTarget,
  command: 'monitor' | 'server_stats',
): Promise<Map<string, string> | null> {
  const reply = await adminReply(target, command, { timeoutMs: adminTimeoutMs, bytesMax: replyBytesMax });
  return reply === null ? null : withDefaultNames(flatten(reply.value, ''));
}

/**
 * Returns the parsed reply, with 64-bit integers as strings. Returns null if AdminServer is absent, reports an error,
 * or exceeds the limits, because truncated JSON cannot be parsed.
 */
export async function adminReply(
  target: AdminTarget,
  command: string,
  limits: UrlLimits,
): Promise<{ readonly value: unknown; readonly bytes: number } | null> {
  const url = adminUrl(target.adminServer, target.member, command);
  if (url === null) return null;
  if (target.isShared === true && !(await portsAt(target, limits)).includes(String(target.member.port)))
    return null;
  countWord();
  try {
    const { text, bytes } = await readUrl(new URL(url), target.dialer, limits);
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
