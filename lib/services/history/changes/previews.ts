import 'server-only';
import { allPermissions, diffAcl, permissionLetters, withSameHashesHidden } from '@/lib/api/acl-rules';
import type { ChangePreview, ChangeRow, NodeImage, PreviewsResponse } from '@/lib/api/changes';
import type { AclEntry, PermissionName } from '@/lib/api/common';
import { excerpts } from '@/lib/base/text-changes';
import type { ClusterSettings } from '@/lib/config/settings';
import { makerOf } from '@/lib/data/history/change-ids';
import type { ReadChange } from '@/lib/data/history/reader';
import { TimeSlice } from '@/lib/data/subtree/time-slice';
import { changedLimits } from '@/lib/protocol/quota';
import { withApiErrors } from '@/lib/services/core/clusters/failures';
import { clusterSession } from '@/lib/services/core/clusters/sessions';
import { hasLargeImage, journalRow, soleChangeOf } from '@/lib/services/core/journal/change-facts';
import { journal } from '@/lib/services/core/journal/journal';
import type { JournalEntry } from '@/lib/services/core/journal/journal-store';
import { recordedHistoryOf } from '@/lib/services/core/journal/recorded-history';
import { visibleChange } from '@/lib/services/core/journal/visible-changes';
import { ValueGate } from '@/lib/services/core/redaction/gate';
import type { KnownAcl } from '@/lib/services/core/redaction/hidden-images';
import { laterAclsOf } from '@/lib/services/core/redaction/recorded-acls';
import { keptChangeOf, rowOf } from '../recorder/recorded-rows';
import { imageValueOf, decodedPreview, type PreviewOptions } from './decoded-values';
import { deletionsBefore } from './recreations';
import { isRecorded } from './undo';

/** Returns old → new for the rows that a list shows. Large values are not loaded. */

/** About the size from which the journal compresses a value. */
const valueBytesMax = 48_000;
const identitiesMax = 4;
const idLengthMax = 200;

type Preview = Omit<ChangePreview, 'id'>;

interface Found {
  readonly row: ChangeRow | null;
  readonly isLarge: boolean;
  /** What is known to be missing without loading the images. */
  readonly missing?: Pick<Preview, 'unknown'>;
  readonly load: () => JournalEntry | null;
}

/** Finds changes in descending order of ids, and reads the head of each block once. */
function finder(
  cluster: ClusterSettings,
  known: ReadonlyMap<number, ReadChange>,
): (id: number) => Found | null {
  let block: readonly ReadChange[] = [];
  return (id) => {
    if (makerOf(id) === 'console') {
      const listed = journalRow(cluster.id, id);
      if (listed === null) return null;
      const row = soleChangeOf(listed) ?? listed;
      return { row, isLarge: hasLargeImage(row.id), load: () => journal().get(cluster.id, row.id) };
    }
    if (!known.has(id) && !block.some((one) => one.id === id))
      [block = []] = recordedHistoryOf(cluster).find({ before: id + 1 });
    const change = known.get(id) ?? block.find((one) => one.id === id) ?? recordedHistoryOf(cluster).get(id);
    if (change === null) return null;
    const isLarge = [change.before, change.after].some(
      (side) => (side?.stat.dataLength ?? 0) > valueBytesMax,
    );
    const row = rowOf(cluster, change);
    const missing = row === null ? {} : unknownOf(row.kind, change.before, change.after);
    return { row, isLarge, missing, load: () => keptChangeOf(cluster, change) };
  };
}

const aclLines = ({ acl }: NodeImage): string[] =>
  (acl ?? []).map(({ scheme, id, permissions }) => `${permissionLetters(permissions)} ${scheme}:${id}`);

const without = (names: readonly PermissionName[], except: readonly PermissionName[]): PermissionName[] =>
  allPermissions.filter((name) => names.includes(name) && !except.includes(name));

function permissionChanges(before: AclEntry[], after: AclEntry[]): Preview['acl'] {
  const all = diffAcl(...withSameHashesHidden(before, after));
  const changed = all.filter(({ kind }) => kind !== 'same');
  if (changed.length === 0) return undefined;
  const changes = changed.slice(0, identitiesMax).map(({ scheme, id, before: old, after: now }) => {
    const name = scheme === 'digest' ? id.replace(/:.*/s, '') : id;
    const shown = name.length > idLengthMax ? `${name.slice(0, idLengthMax)}…` : name;
    return { scheme, id: shown, lost: without(old, now), gained: without(now, old) };
  });
  const open = without(all.find(({ scheme }) => scheme === 'world')?.after ?? [], []);
  return { changes, more: changed.length - changes.length, open };
}

/** `before` and `after` are the first removed and the first added entry. */
function aclPreview(before: NodeImage, after: NodeImage): Preview {
  if (before.acl === null || after.acl === null) return { omitted: 'noAuth' };
  const old = aclLines(before);
  const now = aclLines(after);
  const removed = old.filter((one) => !now.includes(one));
  const added = now.filter((one) => !old.includes(one));
  const more = Math.max(removed.length, added.length) - 1;
  // Entries whose digests are hidden look equal, although they may differ.
  if (more < 0) return before.aclHash === null ? { omitted: 'noAuth' } : { omitted: 'same' };
  const [from, to] = [removed, added].map(([line]) => line?.replace(/^(\S+ digest:[^:]*):.*/, '$1'));
  const acl = permissionChanges(before.acl, after.acl);
  return { ...excerpts(from, to), ...(more > 0 && { more }), ...(acl && { acl }) };
}

/** A missing image means that there was no znode, except on a side where this kind of change requires one. */
function unknownOf(kind: ChangeRow['kind'], before: unknown, after: unknown): Pick<Preview, 'unknown'> {
  const isWrite = kind === 'set' || kind === 'acl';
  if ((isWrite || kind === 'create') && !after) return { unknown: 'both' };
  return (isWrite || kind === 'delete') && !before ? { unknown: 'old' } : {};
}

/** Takes images that have passed the gate. */
export async function previewOf(
  cluster: ClusterSettings,
  { kind, path }: ChangeRow,
  before: NodeImage | null,
  after: NodeImage | null,
  options?: PreviewOptions,
): Promise<Preview | null> {
  const values = async (old: NodeImage | null): Promise<Preview> =>
    (await decodedPreview(cluster, path, imageValueOf(old), imageValueOf(after), options)) ?? {
      omitted: 'tooLarge',
    };
  const { unknown } = unknownOf(kind, before, after);
  if (unknown !== undefined) {
    if (kind !== 'set' || after === null) return { unknown };
    const omitted = after.dataOmitted;
    return { unknown, ...(omitted === null ? await values(null) : { omitted }) };
  }
  if (kind === 'acl') return before && after && aclPreview(before, after);
  const omitted = before?.dataOmitted ?? after?.dataOmitted ?? null;
  if (omitted !== null) return { omitted };
  const textOf = (image: NodeImage | null) => image && String(imageValueOf(image));
  const [limit, ...others] = kind === 'quota' ? changedLimits(textOf(before), textOf(after)) : [];
  if (limit !== undefined) return { ...limit, ...(others.length > 0 && { more: others.length }) };
  if (before === null || after === null)
    return ((before ?? after)?.dataLength ?? 0) === 0 ? null : values(before);
  return before.data === after.data ? { omitted: 'same' } : values(before);
}

async function gatedPreview(
  cluster: ClusterSettings,
  gate: ValueGate,
  found: Found,
  later: ReadonlyMap<string, readonly KnownAcl[]>,
  deletion: ReadChange | undefined,
): Promise<Preview | null> {
  const row = found.row && visibleChange(cluster.id, found.row);
  if (row === null || row.kind === 'gap' || (row.outcome !== 'done' && row.recorded?.uncertain !== true))
    return null;
  if (row.recorded?.unreadable === true) return { omitted: 'noAuth' };
  if (found.isLarge) return row.kind === 'acl' ? null : { omitted: 'tooLarge', ...found.missing };
  const entry = found.load();
  if (entry === null) return null;
  const origin = { isRecorded: isRecorded(entry), acls: later.get(row.path) };
  const before = await gate.image(row.path, entry.before, origin);
  const after = await gate.image(row.path, entry.after, origin);
  const preview = await previewOf(cluster, row, before, after);
  if (preview === null || preview.omitted !== undefined || deletion === undefined) return preview;
  const deleted = await gate.image(row.path, keptChangeOf(cluster, deletion)?.before ?? null, origin);
  const recreated = deleted && (await previewOf(cluster, { ...row, kind: 'set' }, deleted, after));
  return recreated?.field === undefined ? preview : { ...preview, recreated };
}

/** `known` has the recorded changes that the caller has already found. */
export function readPreviews(
  cluster: ClusterSettings,
  ids: readonly number[],
  known: ReadonlyMap<number, ReadChange> = new Map(),
): Promise<PreviewsResponse> {
  return withApiErrors(clusterSession(cluster), '/', async () => {
    const gate = new ValueGate(cluster);
    const find = finder(cluster, known);
    const slice = new TimeSlice();
    const all = new Map<number, Found | null>();
    for (const id of [...new Set(ids)].sort((one, other) => other - one)) {
      await slice.yieldIfDue();
      all.set(id, find(id));
    }
    const paths = [...all.values()].flatMap((found) =>
      found?.row?.recorded && found.row.kind !== 'gap' ? found.row.path : [],
    );
    const later = await laterAclsOf(cluster, paths);
    const rows = [...all.values()].flatMap((found) => found?.row ?? []);
    const deletions = await deletionsBefore(cluster, rows, valueBytesMax);
    const previews: ChangePreview[] = [];
    for (const [id, found] of all) {
      await slice.yieldIfDue();
      const preview = found && (await gatedPreview(cluster, gate, found, later, deletions.get(id)));
      if (preview !== null) previews.push({ id, ...preview });
    }
    return { previews };
  });
}
