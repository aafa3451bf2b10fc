import 'server-only';
import type { z } from 'zod';
import { currentPermissions } from '@/lib/services/core/access/decide';
import { currentAuditContext } from '@/lib/services/core/audit/context';

const jsonCache = new WeakMap<object, string>();

/** A member's newest zxid would reveal to a user with partial access when others write. */
function withoutZxid(this: { readonly source?: unknown }, key: string, value: unknown): unknown {
  if (key === 'zxid' && this.source === 'recorder') return null;
  return key === 'provenance' && typeof value === 'object' && value !== null
    ? { ...value, zxid: '0x0' }
    : value;
}

function seesZxids(): boolean {
  const { cluster } = currentAuditContext();
  return cluster === null || currentPermissions(cluster).hasAll('read');
}

/** Validates and serializes a reply for the caller. A shared reply is serialized only once. */
export function replyText(schema: z.ZodType, reply: unknown, isShared: boolean): string {
  if (!isShared || typeof reply !== 'object' || reply === null)
    return JSON.stringify(schema.parse(reply), seesZxids() ? undefined : withoutZxid);
  return jsonCache.getOrInsertComputed(reply, () => JSON.stringify(schema.parse(reply)));
}
