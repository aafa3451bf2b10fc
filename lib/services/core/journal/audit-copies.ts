import 'server-only';
import type { AuditLineView } from '@/lib/api/audit';
import { journalRow } from './change-facts';
import { visibleChange } from './visible-changes';

/** Adds the endpoints of a copy or move from the history. A line stores only one, because a reader may not see both. */
export function withCopy(line: AuditLineView): AuditLineView {
  const { act, cluster, path, details } = line;
  const id = details?.['change'];
  if ((act !== 'copyTree' && act !== 'moveTree') || cluster === null || typeof id !== 'number') return line;
  const row = journalRow(cluster, id);
  const copy = row?.kind === act && row.path === path ? visibleChange(cluster, row)?.copy : null;
  return copy ? { ...line, copy } : line;
}
