import 'server-only';
import { heldAuditLines } from '@/lib/services/core/audit/held-lines';
import { fullDisk } from '@/lib/services/core/disk/disk-state';
import { diskReading } from '@/lib/services/health/storage/disk-monitor';
import { lastBudget } from '../storage/budget';
import { family, type Sample } from './text-format';

/** The metrics of the console's own disk, ending with a line feed. */
export function diskMetricsText(): string {
  const { volume } = diskReading();
  const gauge = (name: string, help: string, value: number | null): string[] =>
    family(name, 'gauge', help, [[{}, value]]);
  const budget = lastBudget();
  const byKind = Object.entries(budget?.inventory.bytes ?? {}).map(([kind, bytes]): Sample => [
    { kind },
    bytes,
  ]);
  const lines = [
    ...gauge(
      'zoodeck_disk_full',
      '1 if the disk of the data folder accepts no writes.',
      Number(fullDisk() !== null),
    ),
    ...gauge('zoodeck_disk_size_bytes', 'Size of the volume of the data folder.', volume?.totalBytes ?? null),
    ...gauge(
      'zoodeck_disk_free_bytes',
      'Free space on the volume of the data folder.',
      volume?.freeBytes ?? null,
    ),
    ...gauge(
      'zoodeck_audit_unstored_lines',
      'Audit log lines that the disk has not accepted yet.',
      heldAuditLines(),
    ),
    ...gauge(
      'zoodeck_disk_budget_bytes',
      'Limit for metrics, history and recorders together.',
      budget?.bytes === Infinity ? null : (budget?.bytes ?? null),
    ),
    ...family('zoodeck_disk_used_bytes', 'gauge', 'Size of the data folder by kind.', byKind),
  ];
  return `${lines.join('\n')}\n`;
}
