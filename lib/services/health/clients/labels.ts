import 'server-only';
import { clientLabelsMax, type ClientLabel, type ClientLabelInput } from '@/lib/api/clients';
import { ApiError } from '@/lib/api/errors';
import { formatIpRange, narrowestMatch, parseIpRange, type IpRange } from '@/lib/base/ip-range';
import { clock } from '@/lib/config/clock';
import { perCluster } from '@/lib/config/per-cluster';
import type { ClusterSettings } from '@/lib/config/settings';
import { currentActor } from '@/lib/services/core/access/actor';
import { requirePermission } from '@/lib/services/core/access/decide';
import { recordAuditEvent } from '@/lib/services/core/audit/note';
import { journalDatabase } from '@/lib/services/core/databases/journal-database';

/** The labels that users gave to addresses and ranges. */

export function listLabels(cluster: string): ClientLabel[] {
  const rows = journalDatabase()
    .prepare<{ network: string; label: string; at: number; author: string | null }>(
      'SELECT network, label, at, author FROM clientLabels WHERE cluster = ? ORDER BY label, network',
    )
    .all(cluster);
  return rows.map(({ network, label, at, author }) => ({ range: network, label, at, by: author }));
}

const matchers = perCluster(
  'clientLabels',
  (cluster: string) =>
    narrowestMatch(listLabels(cluster).map((label) => [parseIpRange(label.range)!, label] as const)),
  'forget',
);

export const labelOf = (cluster: string, address: IpRange): ClientLabel | null => matchers(cluster)(address);

export function setLabel(cluster: ClusterSettings, input: ClientLabelInput): ClientLabel[] {
  // The response lists all labels.
  requirePermission(cluster, 'clients', 'everywhere');
  const parsed = parseIpRange(input.range);
  if (parsed === null)
    throw new ApiError(
      'BAD_REQUEST',
      `"${input.range}" is not an IP address such as 10.0.0.7, or a range such as 10.0.0.0/24.`,
    );
  const range = formatIpRange(parsed);
  const { label } = input;
  const labels = listLabels(cluster.id);
  const before = labels.find((one) => one.range === range)?.label ?? null;
  const db = journalDatabase();
  if (label === null) {
    db.prepare('DELETE FROM clientLabels WHERE cluster = ? AND network = ?').run(cluster.id, range);
  } else {
    if (before === null && labels.length >= clientLabelsMax)
      throw new ApiError('BAD_REQUEST', `A cluster can have ${clientLabelsMax} labels. Delete one first.`);
    db.prepare(
      'INSERT OR REPLACE INTO clientLabels (cluster, network, label, at, author) VALUES (?, ?, ?, ?, ?)',
    ).run(cluster.id, range, label, clock.now(), currentActor().name);
  }
  matchers.forget(cluster.id);
  recordAuditEvent({
    act: label === null ? 'unlabelClient' : 'labelClient',
    cluster: cluster.id,
    details: { range, ...(label !== null && { label }), ...(before !== null && { before }) },
  });
  return listLabels(cluster.id);
}
