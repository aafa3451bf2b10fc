import 'server-only';
import { permissionLetters } from '@/lib/api/acl-rules';
import type { ChangePreview, ChangeRow, NodeImage, PreviewsResponse } from '@/lib/api/changes';
import type { ClusterSettings } from '@/lib/config/settings';
import { makerOf } from '@/lib/data/history/change-ids';
import type { ReadChange } from '@/lib/data/history/reader';
import { TimeSlice } from '@/lib/data/subtree/time-slice';
import { valuePreview } from '@/lib/data/values/change-preview';
import { changedLimits } from '@/lib/protocol/quota';
import { withApiErrors } from '@/lib/services/core/clusters/failures';
import { clusterSession } from '@/lib/services/core/clusters/sessions';
import { hasLargeImage, journalRow, soleChangeOf } from '@/lib/services/core/journal/change-facts';
import { journal } from '@/lib/services/core/journal/journal';
import type { JournalEntry } from '@/lib/services/core/journal/journal-store';
import { recordedHistoryOf } from '@/lib/services/core/journal/recorded-history';
import { visibleChange } from '@/lib/services/core/journal/visible-changes';
import { ValueGate } from '@/lib/services/core/redaction/gate';
import { laterAcls } from '@/lib/services/core/redaction/recorded-acls';
import { keptChangeOf, rowOf } from '../recorder/recorded-rows';
import { isRecorded } from './undo';

/** Returns old → new for the rows that a list shows. Large values are not loaded. */

/** About the size from which the journal compresses a value. */
const valueBytesMax = 48_000;

type Preview = Omit<ChangePreview, 'id'>;

interface Found {
  readonly row: ChangeRow | null;
  readonly isLarge: boolean;
  readonly load: () => JournalEntry | null;
}

/** Finds changes in descending order of ids, and reads the head of each block once. */
function finder(cluster: ClusterSettings): (id: number) => Found | null {
  let block: readonly ReadChange[] = [];
  return (id) => {
    if (makerOf(id) === 'console') {
      const listed = journalRow(cluster.id, id);
      if (listed === null) return null;
      const row = soleChangeOf(listed) ?? listed;
      return { row, isLarge: hasLargeImage(row.id), load: () => journal().get(cluster.id, row.id) };
    }
    if (!block.some((one) => one.id === id))
      [block = []] = recordedHistoryOf(cluster).find({ before: id + 1 });
    const change = block.find((one) => one.id === id);
    if (change === undefined) return null;
    const isLarge = [change.before, change.after].some(
      (side) => (side?.stat.dataLength ?? 0) > valueBytesMax,
    );
    return { row: rowOf(cluster, change), isLarge, load: () => keptChangeOf(cluster, change) };
  };
}

const aclLines = ({ acl }: NodeImage): string[] =>
  (acl ?? []).map(({ scheme, id, permissions }) => `${permissionLetters(permissions)} ${scheme}:${id}`);

/** Shows the first removed and the first added entry. */
function aclPreview(before: NodeImage, after: NodeImage): Preview {
  if (before.acl === null || after.acl === null) return { omitted: 'noAuth' };
  const [old, now] = [aclLines(before), aclLines(after)];
  const [removed, added] = [old.filter((one) => !now.includes(one)), now.filter((one) => !old.includes(one))];
  const more = Math.max(removed.length, added.length) - 1;
  // Entries whose digests are hidden look equal, although they may differ.
  if (more < 0) return before.aclHash === null ? { omitted: 'noAuth' } : { omitted: 'same' };
  const [from, to] = [removed, added].map(([line]) =>
    line === undefined ? undefined : Buffer.from(line.replace(/^(\S+ digest:[^:]*):.*/, '$1')),
  );
  return { ...valuePreview(from, to), ...(more > 0 && { more }) };
}

const bytesOf = (image: NodeImage | null): Buffer | null | undefined =>
  image === null ? undefined : image.data === null ? null : Buffer.from(image.data, 'base64');

function previewOf({ kind }: ChangeRow, before: NodeImage | null, after: NodeImage | null): Preview | null {
  if (kind === 'acl') return before && after && aclPreview(before, after);
  const omitted = before?.dataOmitted ?? after?.dataOmitted ?? null;
  if (omitted !== null) return { omitted };
  const textOf = (image: NodeImage | null) => image && String(bytesOf(image));
  const [limit, ...others] = kind === 'quota' ? changedLimits(textOf(before), textOf(after)) : [];
  if (limit !== undefined) return { ...limit, ...(others.length > 0 && { more: others.length }) };
  if (before === null || after === null)
    return ((before ?? after)?.dataLength ?? 0) === 0 ? null : valuePreview(bytesOf(before), bytesOf(after));
  return before.data === after.data ? { omitted: 'same' } : valuePreview(bytesOf(before), bytesOf(after));
}

async function gatedPreview(
  cluster: ClusterSettings,
  gate: ValueGate,
  found: Found,
): Promise<Preview | null> {
  const row = found.row && visibleChange(cluster.id, found.row);
  if (row === null || (row.outcome !== 'done' && row.recorded?.uncertain !== true)) return null;
  if (found.isLarge) return row.kind === 'acl' ? null : { omitted: 'tooLarge' };
  const entry = found.load();
  if (entry === null) return null;
  const origin = isRecorded(entry)
    ? { isRecorded: true, acls: await laterAcls(cluster, row.path) }
    : { isRecorded: false };
  const before = await gate.image(row.path, entry.before, origin);
  return previewOf(row, before, await gate.image(row.path, entry.after, origin));
}

export function readPreviews(cluster: ClusterSettings, ids: readonly number[]): Promise<PreviewsResponse> {
  return withApiErrors(clusterSession(cluster), '/', async () => {
    const gate = new ValueGate(cluster);
    const find = finder(cluster);
    const slice = new TimeSlice();
    const previews: ChangePreview[] = [];
    for (const id of [...new Set(ids)].sort((one, other) => other - one)) {
      await slice.yieldIfDue();
      const found = find(id);
      const preview = found && (await gatedPreview(cluster, gate, found));
      if (preview !== null) previews.push({ id, ...preview });
    }
    return { previews };
  });
}
