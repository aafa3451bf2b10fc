import 'server-only';
import type { ChangeRow, NodeImage } from '@/lib/api/changes';
import type { ClusterSettings } from '@/lib/config/settings';
import { makerOf } from '@/lib/data/history/change-ids';
import { TimeSlice } from '@/lib/data/subtree/time-slice';
import { looksLikeInstances } from '@/lib/lenses/curator/discovery';
import { instanceOfValue } from '@/lib/lenses/value-instance';
import { nodeName, parentPath } from '@/lib/protocol/path';
import { fromChroot } from '@/lib/services/core/clusters/chroot';
import { withApiErrors } from '@/lib/services/core/clusters/failures';
import { clusterSession } from '@/lib/services/core/clusters/sessions';
import { hasLargeImage } from '@/lib/services/core/journal/change-facts';
import { journal } from '@/lib/services/core/journal/journal';
import type { JournalEntry } from '@/lib/services/core/journal/journal-store';
import { recordedHistoryOf } from '@/lib/services/core/journal/recorded-history';
import { ValueGate } from '@/lib/services/core/redaction/gate';
import { laterAclsOf } from '@/lib/services/core/redaction/recorded-acls';
import { keptChangeOf } from '../recorder/recorded-rows';
import { imageValueOf } from './decoded-values';

/** Adds the address to the rows of instances that have it only in their value, as those of Spring Cloud do. */

const valueBytesMax = 48_000;
const ofOneZnode: ReadonlySet<string> = new Set(['create', 'set', 'acl', 'delete']);

/** An instance can have any id. Locks and queues, which make most rows, are sequential. */
function mayBeInstance({ kind, path, recorded }: ChangeRow): boolean {
  if (!ofOneZnode.has(kind)) return false;
  const name = nodeName(path);
  return looksLikeInstances([name]) || (recorded?.ephemeral === true && !/\d{10}$|%3A%2F%2F/i.test(name));
}

function entryOf(cluster: ClusterSettings, id: number): JournalEntry | null {
  if (makerOf(id) === 'console') return hasLargeImage(id) ? null : journal().get(cluster.id, id);
  const change = recordedHistoryOf(cluster).get(id);
  const length = (change?.after ?? change?.before)?.stat.dataLength ?? 0;
  return length === 0 || length > valueBytesMax ? null : keptChangeOf(cluster, change!);
}

interface Described {
  readonly id: number;
  readonly path: string;
  readonly image: NodeImage;
  readonly address: string;
}

/** Returns the addresses in values that the caller may see, by the id of their change. */
async function visibleAddresses(
  cluster: ClusterSettings,
  all: readonly Described[],
): Promise<ReadonlyMap<number, string>> {
  const gate = new ValueGate(cluster);
  const paths = all.filter(({ id }) => makerOf(id) === 'recorder').map(({ path }) => path);
  const later = await laterAclsOf(cluster, paths);
  const addresses = new Map<number, string>();
  for (const { id, path, image, address } of all) {
    const origin = { isRecorded: makerOf(id) === 'recorder', acls: later.get(path) };
    if ((await gate.image(path, image, origin))?.dataOmitted === null) addresses.set(id, address);
  }
  return addresses;
}

export async function withInstances<Row extends ChangeRow>(
  cluster: ClusterSettings,
  rows: Row[],
): Promise<Row[]> {
  const slice = new TimeSlice();
  const found: Described[] = [];
  for (const { id, path } of rows.filter(mayBeInstance)) {
    await slice.yieldIfDue();
    const entry = entryOf(cluster, id);
    const image = entry?.after ?? entry?.before ?? null;
    const instance = instanceOfValue(fromChroot(cluster, path), imageValueOf(image)?.toString() ?? '');
    if (image !== null && instance?.kind === 'discovery' && instance.address !== '')
      found.push({ id, path, image, address: instance.address });
  }
  if (found.length === 0) return rows;
  const addresses = await withApiErrors(clusterSession(cluster), '/', () => visibleAddresses(cluster, found));
  return rows.map((row) => {
    const address = addresses.get(row.id);
    if (address === undefined) return row;
    return { ...row, instance: { application: nodeName(parentPath(row.path)), address } };
  });
}
