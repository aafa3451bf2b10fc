import type { Substitution } from '@/lib/api/comparisons';
import type { MisreadField } from '@/lib/api/text-writing';
import type { Lack } from '@/lib/data/values/encode-text';
import { aclView } from '@/lib/protocol/acl';
import type { Content, DifferencePart } from './contents';
import type { PlannedLine } from './plan-file';
import type { CompareRules, ValueRules } from './rules';
import { syncedValue, type SyncedValue, type SyncRefusal } from './synced-value';

/** Plans the changes that sync one znode from left to right, conditional on the compared versions. Pure. */

export interface Versions {
  readonly czxid: string;
  readonly version: number;
  readonly aversion: number;
}

/** Why a difference remains: the znode is not known, belongs to a session, has another kind or TTL, or its value cannot be synced. */
export type NotSyncedReason = 'unreadable' | 'ephemeral' | 'kind' | SyncRefusal;

export interface ZnodeSyncPlan {
  readonly lines: readonly PlannedLine[];
  readonly stays: NotSyncedReason | null;
  readonly lack?: Lack;
  /** The substitutions in the value that is written. */
  readonly substitutions?: readonly Substitution[];
  readonly misread?: MisreadField;
}

const stays = (why: NotSyncedReason): ZnodeSyncPlan => ({ lines: [], stays: why });

function valueFor(
  left: Buffer | null,
  right: Buffer | null,
  rules: ValueRules,
): SyncedValue | Pick<ZnodeSyncPlan, 'stays' | 'lack'> {
  let lack: Lack | undefined;
  const value = syncedValue(left, right, rules, (found) => (lack = found));
  return typeof value === 'string' ? { stays: value, ...(lack && { lack }) } : value;
}

/** The line has the source's ACL, if there is one. `NewAcls` decides which it gets. */
function planCreate(
  { path, data, acl, kind, ttlMs, isUnknown }: Content,
  rules: CompareRules,
): ZnodeSyncPlan {
  if (isUnknown === true) return stays('unreadable');
  if (kind === 'ephemeral') return stays('ephemeral');
  const value = valueFor(data, null, rules.forValue(path));
  if ('stays' in value) return { lines: [], ...value };
  const { data: written, ...notes } = value;
  const line: PlannedLine = {
    op: 'create',
    path,
    data: written,
    ...(acl !== null && { acl: aclView(acl) }),
    ...(kind === 'ttl' && ttlMs !== undefined && { ttlMs }),
    ...(kind === 'container' && { container: true as const }),
  };
  return { lines: [line], stays: null, ...notes };
}

export function planZnodeSync(
  left: Content | null,
  right: (Content & { readonly versions: Versions }) | null,
  parts: readonly DifferencePart[],
  rules: CompareRules,
): ZnodeSyncPlan {
  if (right === null) return left === null ? stays('unreadable') : planCreate(left, rules);
  const { path } = right;
  const { czxid, version, aversion } = right.versions;
  if (left === null) return { lines: [{ op: 'delete', path, version, aversion, czxid }], stays: null };
  if (right.kind === 'ephemeral' || left.kind === 'ephemeral') return stays('ephemeral');
  const aclLines: PlannedLine[] =
    parts.includes('acl') && left.acl !== null
      ? [{ op: 'acl', path, acl: aclView(left.acl), version: aversion, czxid }]
      : [];
  const why = parts.includes('kind') ? 'kind' : null;
  if (!parts.includes('value')) return { lines: aclLines, stays: why };
  const value = valueFor(left.data, right.data, rules.forValue(path));
  if ('stays' in value) return { lines: aclLines, ...value };
  const { data, ...notes } = value;
  return { lines: [{ op: 'set', path, data, version, czxid }, ...aclLines], stays: why, ...notes };
}
