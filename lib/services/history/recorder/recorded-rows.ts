import 'server-only';
import type { ChangeKind, ChangeRow, ChangesQuery, NodeImage } from '@/lib/api/changes';
import type { ClusterSettings } from '@/lib/config/settings';
import { isFrozen } from '@/lib/config/snapshot';
import { isEphemeral } from '@/lib/protocol/owners';
import { parseSessionId, formatSessionId } from '@/lib/protocol/session-id';
import { formatZxid } from '@/lib/protocol/zxid';
import type { ZnodeImage, RecordedKind } from '@/lib/data/history/changes';
import type { HistoryQuery, ReadChange } from '@/lib/data/history/reader';
import { belowChroot, fromChroot } from '@/lib/services/core/clusters/chroot';
import { isOwnSession } from '@/lib/services/core/databases/own-sessions';
import { imageOf } from '@/lib/services/core/journal/image';
import type { JournalEntry } from '@/lib/services/core/journal/journal-store';
import { recordedHistoryOf } from '@/lib/services/core/journal/recorded-history';
import { isLostAccess } from '@/lib/services/core/redaction/recorded-acls';
import { clientOf, sessionsOf } from './session-clients';

/** Converts recorded changes to the journal's format, for lists and for undo. */

const kindOf: Readonly<Record<RecordedKind, ChangeKind>> = {
  create: 'create',
  set: 'set',
  acl: 'acl',
  delete: 'delete',
  sessionEnd: 'delete',
  gap: 'gap',
};

const known = (id: bigint, format: (id: bigint) => string): string | null => (id === 0n ? null : format(id));

const isReplacement = (cluster: ClusterSettings, { kind, atMs }: ReadChange): boolean =>
  kind === 'gap' && recordedHistoryOf(cluster).periods('replaced', [String(atMs)]).length > 0;

const mayBeUncommitted = (cluster: ClusterSettings, { zxid }: ReadChange): boolean =>
  isFrozen(cluster) &&
  recordedHistoryOf(cluster)
    .periods('uncertain')
    .some(({ key, detail }) => BigInt(key) <= zxid && zxid <= BigInt(detail!));

/** Returns null for a change outside the cluster's chroot. A gap affects the subtree of its path. */
export function rowOf(cluster: ClusterSettings, change: ReadChange): ChangeRow | null {
  const path = change.kind === 'gap' && change.path === '/' ? '/' : belowChroot(cluster, change.path);
  if (path === null) return null;
  const session = known(change.session, formatSessionId);
  const client = session === null ? null : clientOf(cluster.id, session);
  const isUncertain = mayBeUncommitted(cluster, change);
  const owner = (change.after ?? change.before)?.stat.ephemeralOwner ?? 0n;
  return {
    id: change.id,
    at: change.atMs,
    path,
    kind: kindOf[change.kind],
    address: null,
    name: null,
    reason: null,
    outcome: isUncertain ? 'unknown' : 'done',
    code: null,
    message: null,
    job: null,
    copy: null,
    items: null,
    undoes: null,
    undoneBy: null,
    client: client?.address ?? null,
    session,
    zxid: known(change.zxid, formatZxid),
    recorded: {
      sessionEnded: change.kind === 'sessionEnd',
      ...(isEphemeral(owner) && { ephemeral: true as const }),
      thinned: change.thinned,
      since: change.sinceMs,
      user: client?.user ?? null,
      ...(change.kind !== 'sessionEnd' && isOwnSession(cluster.id, change.session) && { own: true as const }),
      ...(isReplacement(cluster, change) && { replaced: true as const }),
      ...(change.kind === 'gap' && change.before === null && { compared: true as const }),
      ...(isLostAccess(change) && { unreadable: true as const }),
      ...(isUncertain && { uncertain: true as const }),
    },
  };
}

const nodeImage = (image: ZnodeImage | null | undefined): NodeImage | null => (image ? imageOf(image) : null);

/** Also loads the images from before and after the change. */
export function keptChangeOf(cluster: ClusterSettings, change: ReadChange): JournalEntry | null {
  const row = rowOf(cluster, change);
  if (row === null) return null;
  const { before, after } = change.images();
  return { cluster: cluster.id, row, before: nodeImage(before), after: nodeImage(after) };
}

type Filter = Pick<ChangesQuery, 'path' | 'session' | 'client' | 'from' | 'to'> & {
  readonly below: boolean;
  readonly kinds?: readonly ('create' | 'set' | 'acl' | 'delete')[];
  readonly before?: number;
};

export function historyQuery(cluster: ClusterSettings, filter: Filter): HistoryQuery {
  const { path = '/', below, session, client, from, to, kinds, before } = filter;
  const named = session === undefined ? null : (parseSessionId(session) ?? 0n);
  const ofClient =
    client === undefined ? null : sessionsOf(cluster.id, client).map((id) => parseSessionId(id) ?? 0n);
  const sessions = named === null ? ofClient : ofClient?.includes(named) === false ? [] : [named];
  const all = kinds?.flatMap((kind): RecordedKind[] =>
    kind === 'delete' ? ['delete', 'sessionEnd'] : [kind],
  );
  return {
    path: fromChroot(cluster, path),
    scope: below ? 'below' : 'own',
    ...(sessions !== null && { sessions }),
    ...(all !== undefined && { kinds: all }),
    ...(from !== undefined && { fromMs: from }),
    ...(to !== undefined && { untilMs: to }),
    ...(before !== undefined && { before }),
  };
}
